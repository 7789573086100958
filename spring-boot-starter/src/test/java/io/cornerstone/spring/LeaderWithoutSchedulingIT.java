package io.cornerstone.spring;

import static org.assertj.core.api.Assertions.assertThat;

import io.cornerstone.recipes.Coordinator;
import io.cornerstone.testkit.junit.WithCluster;
import io.cornerstone.testkit.namespace.TestNamespace;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.springframework.scheduling.annotation.EnableScheduling;
import org.springframework.scheduling.annotation.Scheduled;

/** An instance that would never run a scheduled method does not keep it from the others. */
@WithCluster
class LeaderWithoutSchedulingIT {
  static class Stock {
    @Scheduled(initialDelay = 1, timeUnit = TimeUnit.DAYS)
    @LeaderOnly("stock")
    public Optional<Boolean> count() {
      return Optional.of(true);
    }
  }

  static class SwitchedOff {
    @Scheduled(cron = "-")
    @Scheduled(cron = "${stock.cron:-}")
    @LeaderOnly("stock")
    public void count() {}
  }

  static class Unscheduled {
    @LeaderOnly("stock")
    public void correct() {}
  }

  @EnableScheduling
  static class Scheduling {}

  @Test
  void leavesTheElectionToAnInstanceThatSchedules(TestNamespace keys) throws Exception {
    try (var web = Contexts.application(keys, Stock.class).run()) {
      assertThat(web.getBean(LeaderStatus.class).isLeader("stock")).isFalse();

      try (var worker = Contexts.application(keys, Stock.class, Scheduling.class).run()) {
        Contexts.until(() -> worker.getBean(LeaderStatus.class).isLeader("stock"));
        assertThat(worker.getBean(Coordinator.class).candidates("stock")).hasSize(1);
      }
    }
  }

  @Test
  void leavesTheElectionToAnInstanceWhoseCronIsOn(TestNamespace keys) throws Exception {
    try (var web = Contexts.application(keys, SwitchedOff.class, Scheduling.class).run()) {
      assertThat(web.getBean(LeaderStatus.class).isLeader("stock")).isFalse();

      try (var worker =
          Contexts.application(keys, SwitchedOff.class, Scheduling.class)
              .run("--stock.cron=@yearly")) {
        Contexts.until(() -> worker.getBean(LeaderStatus.class).isLeader("stock"));
        assertThat(worker.getBean(Coordinator.class).candidates("stock")).hasSize(1);
      }
    }
  }

  @Test
  void aDirectCallCampaigns(TestNamespace keys) {
    try (var web = Contexts.application(keys, Stock.class).run()) {
      Contexts.until(() -> web.getBean(Stock.class).count().isPresent());
      assertThat(web.getBean(LeaderStatus.class).isLeader("stock")).isTrue();
    }
  }

  @Test
  void campaignsIfTheElectionHasAnotherMethod(TestNamespace keys) {
    try (var web = Contexts.application(keys, Stock.class, Unscheduled.class).run()) {
      Contexts.until(() -> web.getBean(Coordinator.class).leader("stock").isPresent());
    }
  }
}
