package io.cornerstone.recipes.schedule;

import static org.assertj.core.api.Assertions.assertThat;

import io.cornerstone.client.Client;
import io.cornerstone.recipes.CoordinatedJob;
import io.cornerstone.recipes.Coordinator;
import io.cornerstone.recipes.JobOptions;
import io.cornerstone.recipes.JobRecord;
import io.cornerstone.recipes.JobRun;
import io.cornerstone.testkit.junit.WithCluster;
import java.time.Duration;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** A simulation ends at an uncaught error, so this takes real threads and 20 seconds. */
@WithCluster
@Tag("long")
@Timeout(120)
class JobErrorIT {
  private static final class Indescribable extends Exception {
    private static final long serialVersionUID = 1;

    @Override
    public String getMessage() {
      throw new OutOfMemoryError("planted");
    }
  }

  @Test
  void anErrorWhileARunEndsDoesNotBlockTheJob(Client client) throws InterruptedException {
    try (Coordinator coordinator = Coordinator.of(client)) {
      CountDownLatch retried = new CountDownLatch(1);
      CoordinatedJob job =
          coordinator.schedule(
              Stage.JOB,
              Stage.cron("0 0 29 2 *"),
              JobOptions.DEFAULT.withRetries(1, Duration.ZERO),
              run -> {
                if (run.attempt() == 1) {
                  throw new Indescribable();
                }
                retried.countDown();
              });
      job.runNow();
      retried.await();

      assertThat(job.history())
          .last()
          .extracting(JobRecord::outcome)
          .isEqualTo(JobRecord.Outcome.FAILED);
    }
  }

  @Test
  @Tag("long")
  void anErrorThatAlsoCostsTheHoldDoesNotBlockTheJob(Client client) throws InterruptedException {
    try (Coordinator coordinator = Coordinator.of(client)) {
      CountDownLatch again = new CountDownLatch(1);
      JobRun.Work work =
          run -> {
            if (run.attempt() == 1) {
              throw new Exception() {
                @Override
                public String getMessage() {
                  var _ = client.kv().delete(run.hold().key()).join();
                  var _ = run.hold().lost().join();
                  throw new OutOfMemoryError("planted");
                }
              };
            }
            again.countDown();
          };
      JobOptions options = JobOptions.DEFAULT.withRetries(1, Duration.ZERO);
      coordinator.schedule(Stage.JOB, Stage.cron("0 0 29 2 *"), options, work).runNow();

      assertThat(again.await(45, TimeUnit.SECONDS)).isTrue();
    }
  }
}
