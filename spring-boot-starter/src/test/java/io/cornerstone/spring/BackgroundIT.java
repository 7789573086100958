package io.cornerstone.spring;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;

import io.cornerstone.client.codec.Codec;
import io.cornerstone.recipes.Coordinator;
import io.cornerstone.recipes.Schedule;
import io.cornerstone.spring.integration.CornerstoneIntegrationAutoConfiguration;
import io.cornerstone.spring.internal.actuator.HoldsEndpoint;
import io.cornerstone.spring.shedlock.CornerstoneShedLockAutoConfiguration;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.locks.Lock;
import java.util.stream.Collectors;
import net.javacrumbs.shedlock.core.LockConfiguration;
import net.javacrumbs.shedlock.core.LockProvider;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.springframework.beans.factory.InitializingBean;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.context.ApplicationContext;
import org.springframework.context.event.EventListener;
import org.springframework.integration.leader.event.OnGrantedEvent;
import org.springframework.integration.metadata.ConcurrentMetadataStore;
import org.springframework.integration.support.locks.LockRegistry;

/** An instance with {@code cornerstone.background.enabled=false}. */
class BackgroundIT {
  private static final String OFF = "cornerstone.background.enabled=false";

  @RegisterExtension final AdapterCluster cluster = new AdapterCluster();

  static class Work {
    private final Set<String> ran = ConcurrentHashMap.newKeySet();

    public Set<String> ran() {
      return ran;
    }

    @QueueListener("orders")
    public void ship(String order) {
      ran.add("item");
    }

    @TimerListener("reminders")
    public void remind(String order) {
      ran.add("timer");
    }

    @ScheduledJob(value = "export", onDemand = true)
    public void export() {
      ran.add("job");
    }

    @Partitioned(value = "tenants", count = "1")
    public void serve(int partition) throws InterruptedException {
      ran.add("partition");
      new CountDownLatch(1).await();
    }

    @EventListener(OnGrantedEvent.class)
    public void onGranted() {
      ran.add("role");
    }

    @LeaderOnly("outbox")
    public Optional<String> relay() {
      ran.add("leader");
      return Optional.of("relayed");
    }

    @UnderLock("account")
    public long book() {
      return CurrentHold.get("account").fencingToken();
    }
  }

  /** Calls a method of the leader while the context is still starting. */
  record EarlyCaller(Work work) implements InitializingBean {
    @Override
    public void afterPropertiesSet() {
      var _ = work.relay();
    }
  }

  private ApplicationContextRunner instance(String... properties) {
    return Contexts.bare()
        .withConfiguration(
            AutoConfigurations.of(
                CornerstoneIntegrationAutoConfiguration.class,
                CornerstoneShedLockAutoConfiguration.class))
        .withBean(Work.class)
        .withPropertyValues(cluster.properties(properties).toArray(String[]::new))
        .withPropertyValues("management.endpoints.web.exposure.include=cornerstone");
  }

  private static Set<Thread> keepAliveThreads() {
    return Thread.getAllStackTraces().keySet().stream()
        .filter(thread -> thread.getName().startsWith("cornerstone-keep-alive"))
        .collect(Collectors.toSet());
  }

  @Test
  void submitsWorkThatOnlyAnotherInstanceRuns() {
    instance(OFF)
        .run(web -> {
          Coordinator coordinator = web.getBean(Coordinator.class);
          Codec<String> json = web.getBean(JsonCodecs.class).of(String.class);
          coordinator.queue("orders", json).put("17");
          coordinator.timers("reminders", json).set("17", Schedule.at(Instant.now()), "17");
          web.getBean(QueueListeners.class).pause("orders");
          web.getBean(QueueListeners.class).resume("orders");
          web.stop();
          web.start();
          assertThatIllegalStateException().isThrownBy(coordinator.job("export")::runNow);

          instance().run(worker -> awaitAllWork(worker, coordinator));

          assertThat(web.getBean(Work.class).ran()).isEmpty();
        });
  }

  private static void awaitAllWork(ApplicationContext worker, Coordinator ofWeb)
      throws InterruptedException {
    Work work = worker.getBean(Work.class);
    Contexts.until(() -> ofWeb.job("export").status().isPresent() && work.relay().isPresent());
    ofWeb.job("export").runNow();
    Contexts.until(
        () -> work.ran().equals(Set.of("item", "timer", "job", "partition", "role", "leader")));
    assertThat(worker.getBean(HoldsEndpoint.class).holdings().backgroundEnabled()).isTrue();
  }

  @Test
  void neverCampaignsAndWritesNoKey() {
    Set<Thread> before = keepAliveThreads();
    instance(OFF)
        .withBean(EarlyCaller.class)
        .run(web -> {
          LeaderStatus status = web.getBean(LeaderStatus.class);
          assertThat(status.isLeader("outbox")).isFalse();
          assertThatIllegalArgumentException().isThrownBy(() -> status.isLeader("outbx"));
          assertThat(web.getBean(Work.class).relay()).isEmpty();
          web.getBean(QueueListeners.class).resume("orders");

          assertThat(web.getBean(Work.class).ran()).isEmpty();
          assertThat(cluster.under("")).isEmpty();
          assertThat(keepAliveThreads()).isSubsetOf(before);
          HoldsEndpoint.Holdings shown = web.getBean(HoldsEndpoint.class).holdings();
          assertThat(shown.backgroundEnabled()).isFalse();
          assertThat(shown.listeners()).hasSize(1);
        });
  }

  @Test
  void locksAdaptersAndTheApplicationsOwnWorkersStillWork() {
    instance(OFF)
        .run(web -> {
          assertThat(web.getBean(Work.class).book()).isPositive();

          Lock lock = (Lock) web.getBean(LockRegistry.class).obtain("file");
          lock.lock();
          assertThat(cluster.under("locks/file/")).hasSize(1);
          lock.unlock();
          web.getBean(ConcurrentMetadataStore.class).put("offset", "3");
          assertThat(cluster.under("metadata/offset")).hasSize(1);
          var report =
              new LockConfiguration(Instant.now(), "report", Duration.ofMinutes(1), Duration.ZERO);
          web.getBean(LockProvider.class).lock(report).orElseThrow().unlock();

          Set<String> own = ConcurrentHashMap.newKeySet();
          Coordinator coordinator = web.getBean(Coordinator.class);
          coordinator.queue("own", Codec.UTF8).onItem(1, own::add);
          coordinator.queue("own", Codec.UTF8).put("item");
          coordinator.lead(
              "own-leader",
              hold -> {
                own.add("leader");
                new CountDownLatch(1).await();
              });
          Contexts.until(() -> own.equals(Set.of("item", "leader")));
        });
  }

  @Test
  void isNotTheLeaderWithoutAClusterEither() {
    instance(OFF, "cornerstone.enabled=false")
        .run(context -> {
          assertThat(context.getBean(Work.class).relay()).isEmpty();
          assertThat(context.getBean(LeaderStatus.class).isLeader("outbox")).isFalse();
          assertThat(context.getBean(Work.class).book()).isZero();
        });
  }

  @ParameterizedTest
  @MethodSource("io.cornerstone.spring.WrongAnnotationsIT#mistakes")
  void aWrongAnnotationStillEndsTheStart(Class<?> bean, String explanation) {
    Contexts.withoutCluster()
        .withPropertyValues(OFF)
        .withBean(bean)
        .run(context ->
            assertThat(Contexts.analysisOf(context))
                .contains(bean.getName() + ".run", explanation));
  }

  @Test
  void aMisspelledSwitchEndsTheStart() {
    instance("cornerstone.background.enable=false")
        .run(context ->
            assertThat(Contexts.analysisOf(context))
                .contains("cornerstone.background.enable is unknown", "enabled"));
  }
}
