package io.cornerstone.client.internal.callback;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.common.util.concurrent.MoreExecutors;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

class CallbacksTest {
  private final AtomicInteger runs = new AtomicInteger();

  @Test
  void usesItsOwnPoolHoweverTheExecutorRefuses() {
    Executor stopped =
        task -> {
          throw new IllegalStateException("stopped");
        };
    new Callbacks(stopped, MoreExecutors::newDirectExecutorService).execute(runs::incrementAndGet);
    assertThat(runs).hasValue(1);
  }

  @Test
  void doesNotRepeatATaskThatThrowsThroughTheExecutor() {
    Callbacks callbacks = new Callbacks(Runnable::run, MoreExecutors::newDirectExecutorService);
    Runnable task =
        () -> {
          throw new IllegalStateException("run " + runs.incrementAndGet());
        };
    assertThatThrownBy(() -> callbacks.execute(task)).hasMessage("run 1");
  }
}
