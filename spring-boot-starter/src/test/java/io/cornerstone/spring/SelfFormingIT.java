package io.cornerstone.spring;

import static org.assertj.core.api.Assertions.assertThat;

import io.cornerstone.client.Client;
import io.cornerstone.recipes.Coordinator;
import io.cornerstone.testkit.host.Ports;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.binder.MeterBinder;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.nio.file.Path;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.beans.factory.BeanFactory;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.autoconfigure.availability.ApplicationAvailabilityAutoConfiguration;
import org.springframework.boot.availability.ApplicationAvailability;
import org.springframework.boot.availability.AvailabilityChangeEvent;
import org.springframework.boot.availability.LivenessState;
import org.springframework.boot.availability.ReadinessState;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.util.FileSystemUtils;

class SelfFormingIT {
  private static ReadinessState readiness(BeanFactory beans) {
    return beans.getBean(ApplicationAvailability.class).getReadinessState();
  }

  private static LivenessState liveness(BeanFactory beans) {
    return beans.getBean(ApplicationAvailability.class).getLivenessState();
  }

  private static Map<String, Double> tolerance(MeterRegistry meters) {
    return meters.find("cornerstone.failure.tolerance").gauges().stream()
        .collect(Collectors.toMap(gauge -> gauge.getId().getTag("of"), Gauge::value));
  }

  /** The member has temporary data, whose directory is deleted under it. */
  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void isBrokenOnceItsMemberHasStoppedForGood(boolean joins, @TempDir Path temporary) {
    ApplicationContextRunner alone =
        Contexts.embedded()
            .withConfiguration(
                AutoConfigurations.of(ApplicationAvailabilityAutoConfiguration.class))
            .withSystemProperties("java.io.tmpdir=" + temporary);
    ApplicationContextRunner joining =
        alone.withPropertyValues("cornerstone.embedded.join=127.0.0.1:" + Ports.free());
    (joins ? joining : alone)
        .run(context -> {
          AvailabilityChangeEvent.publish(context, ReadinessState.ACCEPTING_TRAFFIC);
          AvailabilityChangeEvent.publish(context, LivenessState.CORRECT);
          Contexts.until(() -> readiness(context) == ReadinessState.ACCEPTING_TRAFFIC);
          Client client = context.getBean(Client.class);
          client.kv().put("color", "blue").join();
          client.kv().compact(client.kv().put("color", "red").join().revision()).join();
          assertThat(liveness(context)).isEqualTo(LivenessState.CORRECT);

          FileSystemUtils.deleteRecursively(temporary);

          Contexts.until(() -> {
            var _ = client.maintenance().defragment("local");
            return liveness(context) == LivenessState.BROKEN;
          });
          assertThat(readiness(context)).isEqualTo(ReadinessState.REFUSING_TRAFFIC);
        });
  }

  @Test
  void isReadyOnceItsInstancesHaveFormedOneCluster() {
    ApplicationContextRunner runner =
        Contexts.bare()
            .withConfiguration(
                AutoConfigurations.of(ApplicationAvailabilityAutoConfiguration.class))
            .withPropertyValues(
                "cornerstone.call-timeout=60s",
                "cornerstone.embedded.enabled=true",
                "cornerstone.embedded.join=127.0.0.1:"
                    + Ports.free()
                    + ",127.0.0.1:"
                    + Ports.free(),
                "cornerstone.embedded.voters=2",
                "cornerstone.embedded.cluster-name=shop",
                "cornerstone.embedded.stay-ready=true",
                "cornerstone.embedded.host=node",
                "cornerstone.embedded.zone=east",
                "cornerstone.embedded.accepted-secret=the next secret 0123456789",
                "cornerstone.embedded.secret=only-for-this-test");
    runner.run(first -> {
      AvailabilityChangeEvent.publish(first, ReadinessState.ACCEPTING_TRAFFIC);
      AvailabilityChangeEvent.publish(first, LivenessState.CORRECT);
      assertThat(readiness(first)).isEqualTo(ReadinessState.REFUSING_TRAFFIC);
      assertThat(liveness(first)).as("without a cluster").isEqualTo(LivenessState.CORRECT);
      MeterRegistry meters = new SimpleMeterRegistry();
      first.getBeansOfType(MeterBinder.class).values().forEach(one -> one.bindTo(meters));
      assertThat(tolerance(meters)).isEqualTo(Map.of("voters", -1.0, "hosts", -1.0, "zones", -1.0));
      // Another value makes it another member of this JVM.
      runner
          .withPropertyValues("cornerstone.embedded.history-kept=6m")
          .run(second -> {
            Contexts.until(() -> readiness(first) == ReadinessState.ACCEPTING_TRAFFIC);
            Contexts.until(
                () -> tolerance(meters).equals(Map.of("voters", 0.0, "hosts", 0.0, "zones", 0.0)));
            first.getBean(Client.class).kv().put("color", "blue").join();
            assertThat(second.getBean(Client.class).kv().get("color").join().kvs()).hasSize(1);
            first.getBean(Coordinator.class).close(); // While it has a majority.
          });
    });
  }

  @ParameterizedTest
  @CsvSource({
    "join=, embedded.join",
    "voters=9, embedded.voters",
    "cluster-name=a/b, embedded.cluster-name",
    "restore-snapshot=true, embedded.restore-snapshot",
    "secret=hush, embedded.secret",
    "secret=${hush.variable.that.is.unset}, embedded.secret",
    "secret=$CORNERSTONE_JOIN_SECRET, embedded.secret",
    "peer-url=a b, embedded.peer-url",
    "history-kept=0, embedded.history-kept"
  })
  void explainsAWrongSetting(String setting, String name) {
    Contexts.bare()
        .withPropertyValues(
            "cornerstone.embedded.enabled=true",
            "cornerstone.embedded.join=127.0.0.1:" + Ports.free(),
            "cornerstone.embedded." + setting)
        .run(context ->
            assertThat(Contexts.analysisOf(context))
                .contains(name + " is invalid")
                .doesNotContain("hush"));
  }

  @ParameterizedTest
  @CsvSource({
    "join=peers.invalid:1 data-dir=DIR, cluster-name",
    "join=peers.invalid:1 cluster-name=shop, data-dir",
    "join=127.0.0.1:1 snapshot-dir=DIR, restore-snapshot"
  })
  void namesAMissingSettingAsAProperty(String settings, String missing, @TempDir Path directory) {
    Contexts.embedded()
        .withPropertyValues("cornerstone.embedded.secret=only-for-this-test")
        .withPropertyValues(
            Stream.of(settings.split(" "))
                .map(one -> "cornerstone.embedded." + one.replace("DIR", directory.toString()))
                .toArray(String[]::new))
        .run(context ->
            assertThat(Contexts.analysisOf(context))
                .contains("cornerstone.embedded." + missing)
                .doesNotContain("JoinConfig", "StorageConfig"));
  }
}
