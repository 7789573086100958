package io.cornerstone.spring;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.cornerstone.recipes.CoordinatedJob;
import io.cornerstone.recipes.Coordinator;
import io.cornerstone.spring.internal.actuator.HoldsEndpoint;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.context.ApplicationContext;

/** Each instance shows the state of its jobs in the cluster. */
class JobEndpointIT {
  @RegisterExtension final AdapterCluster cluster = new AdapterCluster();

  static class Jobs {
    @ScheduledJob(value = "export", onDemand = true)
    public void export() {
      throw new IllegalStateException("planted");
    }

    @ScheduledJob(value = "leap", cron = "0 2 29 2 *", zone = "UTC")
    public void leap() {}

    @ScheduledJob(value = "off", onDemand = true, cron = "-")
    public void off() {}
  }

  static class Contradiction {
    @ScheduledJob(value = "export", onDemand = true, every = "1h")
    public void export() {}
  }

  static class WithZone {
    @ScheduledJob(value = "export", onDemand = true, zone = "UTC")
    public void export() {}
  }

  private ApplicationContextRunner runner() {
    return Contexts.bare()
        .withPropertyValues(
            cluster
                .properties(
                    "management.endpoints.web.exposure.include=cornerstone",
                    "cornerstone.ready-timeout=0s",
                    "cornerstone.call-timeout=1h",
                    "cornerstone.close-timeout=400ms")
                .toArray(String[]::new));
  }

  private static List<Map<String, Object>> jobs(ApplicationContext context) {
    return context.getBean(HoldsEndpoint.class).holdings().jobs();
  }

  private static void assertAfterAFailedExport(ApplicationContext context) {
    await()
        .atMost(Duration.ofSeconds(30))
        .untilAsserted(() -> {
          List<Map<String, Object>> jobs = jobs(context);
          assertThat(jobs).hasSize(2);
          assertThat(jobs.get(0))
              .containsEntry("schedule", "on demand")
              .containsEntry("lastOutcome", "FAILED")
              .doesNotContainKey("nextRun");
          assertThat(jobs.get(1)).doesNotContainKey("lastOutcome");
          assertThat(String.valueOf(jobs.get(1).get("nextRun"))).endsWith("-02-29T02:00:00Z");
        });
  }

  @Test
  void showsTheNextRunAndTheLastOutcomeAndAnswersInAnOutage() {
    ApplicationContextRunner instance = runner().withBean(Jobs.class);
    instance.run(first -> {
      CoordinatedJob export = first.getBean(Coordinator.class).job("export");
      Contexts.until(() -> export.status().isPresent());
      export.runNow();
      assertAfterAFailedExport(first);
      instance.run(JobEndpointIT::assertAfterAFailedExport);

      cluster.beginOutage();
      assertThat(jobs(first)).hasSize(2).allMatch(job -> job.containsKey("error"));
    });
  }

  @Test
  void aJobOnDemandCannotHaveDueTimes() {
    for (Class<?> wrong : List.of(Contradiction.class, WithZone.class)) {
      runner()
          .withBean(wrong)
          .run(context -> assertThat(Contexts.analysisOf(context)).contains("onDemand"));
    }
  }
}
