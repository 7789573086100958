package io.cornerstone.spring;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import io.cornerstone.client.codec.Codec;
import io.cornerstone.recipes.Coordinator;
import io.cornerstone.recipes.WorkInterceptor;
import io.cornerstone.recipes.observe.micrometer.MicrometerInterceptor;
import io.cornerstone.testkit.junit.WithCluster;
import io.cornerstone.testkit.namespace.TestNamespace;
import io.micrometer.observation.Observation;
import io.micrometer.observation.ObservationHandler;
import io.micrometer.observation.ObservationRegistry;
import io.micrometer.observation.transport.ReceiverContext;
import io.micrometer.observation.transport.SenderContext;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.context.annotation.Bean;
import org.springframework.core.annotation.Order;

/** The interceptors and the threads that the starter gives to its coordinator. */
@WithCluster
class WorkSetupIT {
  private static final String SPAN = "00-4bf92f3577b34da6a3ce929d0e0e4736-00f067aa0ba902b7-01";

  /** Propagates one span, as the handlers of a tracer do. */
  private static final class Recorder implements ObservationHandler<Observation.Context> {
    private final List<String> seen = new CopyOnWriteArrayList<>();

    @Override
    public boolean supportsContext(Observation.Context context) {
      return true;
    }

    @Override
    public void onStart(Observation.Context context) {
      if (context instanceof SenderContext<?> sender) {
        inject(sender);
      } else if (context instanceof ReceiverContext<?> receiver) {
        seen.add(context.getContextualName() + " after " + extract(receiver));
      }
    }

    private static <C> void inject(SenderContext<C> sender) {
      sender.getSetter().set(sender.getCarrier(), "traceparent", SPAN);
    }

    private static <C> String extract(ReceiverContext<C> receiver) {
      return String.valueOf(
          receiver.getGetter().get(requireNonNull(receiver.getCarrier()), "traceparent"));
    }
  }

  static class Mailer {
    private final CompletableFuture<Thread> thread = new CompletableFuture<>();

    @QueueListener("mails")
    public void send(String mail) {
      thread.complete(Thread.currentThread());
    }
  }

  /** The registry and an interceptor need the coordinator that they serve. */
  static class Observed {
    private final Recorder recorder = new Recorder();

    @Bean
    ObservationRegistry registry(Coordinator coordinator) {
      ObservationRegistry registry = ObservationRegistry.create();
      registry.observationConfig().observationHandler(recorder);
      return registry;
    }

    @Bean
    @Order(2)
    WorkInterceptor inner(Coordinator coordinator) {
      return noting("inner");
    }

    @Bean
    @Order(1)
    WorkInterceptor outer() {
      return noting("outer");
    }

    private WorkInterceptor noting(String name) {
      return work -> {
        recorder.seen.add(name);
        work.proceed();
      };
    }
  }

  static class OwnAdapter {
    @Bean
    @Order(0)
    WorkInterceptor adapter(ObservationRegistry registry) {
      return new MicrometerInterceptor(registry);
    }
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void aListenerRunsInOneObservationAndInTheInterceptorsOfTheApplication(
      boolean hasOwnAdapter, TestNamespace keys) {
    Contexts.on(keys)
        .withUserConfiguration(Observed.class, Mailer.class)
        .withUserConfiguration(hasOwnAdapter ? OwnAdapter.class : Mailer.class)
        .run(context -> {
          context.getBean(Coordinator.class).queue("mails", Codec.UTF8).put("\"7\"");
          context.getBean(Mailer.class).thread.get(30, TimeUnit.SECONDS);

          assertThat(context.getBean(Observed.class).recorder.seen)
              .containsExactly("process mails after " + SPAN, "outer", "inner");
        });
  }

  static class Early {
    Early(Coordinator coordinator) throws InterruptedException {
      coordinator.once("setup", hold -> {});
    }
  }

  @Test
  void workDuringTheStartRunsInTheInterceptorsOfTheApplication(TestNamespace keys) {
    Contexts.on(keys)
        .withUserConfiguration(Early.class, Observed.class)
        .run(context ->
            assertThat(context.getBean(Observed.class).recorder.seen)
                .containsExactly("outer", "inner"));
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void threadsAreVirtualIfTheApplicationEnablesThem(boolean isEnabled, TestNamespace keys) {
    Contexts.on(keys)
        .withPropertyValues("spring.threads.virtual.enabled=" + isEnabled)
        .withUserConfiguration(Mailer.class)
        .run(context -> {
          String id = context.getBean(Coordinator.class).queue("mails", Codec.UTF8).put("\"7\"");
          Thread thread = context.getBean(Mailer.class).thread.get(30, TimeUnit.SECONDS);

          assertThat(thread.isVirtual()).isEqualTo(isEnabled);
          assertThat(id).as("the id of an item without a trace").matches(".*-p[0-9a-f]+");
        });
  }
}
