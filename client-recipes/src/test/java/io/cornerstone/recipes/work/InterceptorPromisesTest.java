package io.cornerstone.recipes.work;

import static org.assertj.core.api.Assertions.assertThat;

import io.cornerstone.recipes.Coordinator;
import io.cornerstone.recipes.CoordinatorOptions;
import io.cornerstone.recipes.WorkInterceptor;
import io.cornerstone.recipes.promises.Scene;
import io.cornerstone.recipes.queue.QueueOptions;
import java.io.IOException;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class InterceptorPromisesTest {
  @ParameterizedTest
  @EnumSource
  void aThrowBeforeOrAfterTheWorkFailsItsAttempt(HandlerKind kind) {
    Scene.run(scene -> {
      WorkInterceptor failing =
          work -> {
            scene.events.add("attempt " + work.attempt());
            if (work.attempt() == 2) {
              work.proceed();
            }
            throw new IOException("of the interceptor");
          };
      WorkInterceptor aroundItems =
          work -> {
            if (work.kind().matches("queue|timer")) {
              failing.intercept(work);
            } else {
              work.proceed();
            }
          };
      Coordinator wrapped =
          Coordinator.of(
              scene.anna.coordinator.client(),
              CoordinatorOptions.DEFAULT.withInterceptor(aroundItems));
      kind.add(scene.bert.coordinator, "q", "item");
      kind.handle(wrapped, "q", QueueOptions.DEFAULT.withDeliveriesMax(2), 1, scene.events::add);
      scene.pass(10);
      assertThat(scene.events).containsExactly("attempt 1", "attempt 2", "item");
      assertThat(kind.deadLetters(scene.bert.coordinator, "q")).containsOnlyKeys("item");
    });
  }
}
