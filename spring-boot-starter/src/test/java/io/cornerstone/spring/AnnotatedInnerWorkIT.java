package io.cornerstone.spring;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import io.cornerstone.recipes.Coordinator;
import io.cornerstone.recipes.Hold;
import io.cornerstone.recipes.HoldLostException;
import io.cornerstone.testkit.junit.WithCluster;
import io.cornerstone.testkit.namespace.TestNamespace;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.CountDownLatch;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** An annotated method does not use up the interrupt that stops the work of its caller. */
@WithCluster
@Timeout(60)
class AnnotatedInnerWorkIT {
  private final Map<String, Boolean> isInterruptedAfter = new HashMap<>();

  static class Methods {
    @UnderLock("lock")
    public void lock(Runnable stop) throws InterruptedException {
      stopAndWait(stop);
    }

    @LeaderOnly("leader")
    public void leader(Runnable stop) throws InterruptedException {
      stopAndWait(stop);
    }

    private static void stopAndWait(Runnable stop) throws InterruptedException {
      stop.run();
      new CountDownLatch(1).await();
    }
  }

  private interface Call {
    void run(Runnable stop) throws Exception;
  }

  @Test
  void theCallerIsStillInterruptedAfterTheMethod(TestNamespace keys) {
    Contexts.on(keys)
        .withBean(Methods.class)
        .run(context -> {
          Coordinator coordinator = context.getBean(Coordinator.class);
          Methods bean = context.getBean(Methods.class);
          Contexts.until(() -> context.getBean(LeaderStatus.class).isLeader("leader"));

          callInStoppedWork(coordinator, "lock", bean::lock);
          callInStoppedWork(coordinator, "leader", bean::leader);
        });

    assertThat(isInterruptedAfter).isEqualTo(Map.of("lock", true, "leader", true));
  }

  private void callInStoppedWork(Coordinator coordinator, String name, Call call) {
    ThrowingCallable outer =
        () ->
            coordinator
                .lock("outer")
                .run(
                    Duration.ofSeconds(30),
                    hold -> {
                      var _ = catchThrowable(() -> call.run(() -> lose(coordinator, hold)));
                      isInterruptedAfter.put(name, Thread.interrupted());
                    });
    assertThat(catchThrowable(outer)).isInstanceOf(HoldLostException.class);
  }

  private static void lose(Coordinator coordinator, Hold hold) {
    coordinator.client().kv().delete(hold.key()).join();
  }
}
