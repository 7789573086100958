package io.cornerstone.it.alerts;

import static org.assertj.core.api.Assertions.assertThat;

import io.cornerstone.client.Client;
import io.cornerstone.client.codec.Codec;
import io.cornerstone.client.observe.micrometer.MicrometerObserver;
import io.cornerstone.recipes.CoordinatedTimers;
import io.cornerstone.recipes.Coordinator;
import io.cornerstone.recipes.Schedule;
import io.cornerstone.recipes.internal.plumbing.Deadline;
import io.cornerstone.testkit.simulation.SimulatedCluster;
import io.cornerstone.testkit.simulation.SimulatedProcess;
import io.cornerstone.testkit.simulation.Simulation;
import io.cornerstone.testkit.simulation.World;
import io.micrometer.core.instrument.Clock;
import io.micrometer.prometheusmetrics.PrometheusConfig;
import io.micrometer.prometheusmetrics.PrometheusMeterRegistry;
import io.prometheus.metrics.model.registry.PrometheusRegistry;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.api.io.TempDir;

/**
 * Scrapes simulated instances once a minute through an incident, and lets {@code promtool} evaluate
 * the alerting rules on those scrapes. {@code tools/alerts/test} runs it.
 */
@EnabledIfSystemProperty(named = "cornerstone.promtool", matches = "true")
@Timeout(300)
class HungHandlerAlertIT {
  /** The values of each series, by minute. */
  private final Map<String, Map<Integer, String>> series = new TreeMap<>();

  private final Map<SimulatedProcess, PrometheusMeterRegistry> targets = new LinkedHashMap<>();
  private final StringBuilder checks = new StringBuilder();
  private int minutes;

  private record SimulatedClock(World world) implements Clock {
    @Override
    public long wallTime() {
      return world.elapsed().toMillis();
    }

    @Override
    public long monotonicTime() {
      return world.elapsed().toNanos();
    }
  }

  private Coordinator start(SimulatedProcess process, World world, SimulatedCluster cluster) {
    PrometheusMeterRegistry registry =
        new PrometheusMeterRegistry(
            PrometheusConfig.DEFAULT, new PrometheusRegistry(), new SimulatedClock(world));
    targets.put(process, registry);
    Client client = process.connect(cluster);
    var _ = client.observe(new MicrometerObserver(registry));
    return Coordinator.of(client);
  }

  /** Scrapes for some minutes, and notes the alerts that must fire at their end. */
  private void expectAfter(World world, int count, String... alerts) {
    for (int i = 0; i < count; i++, minutes++) {
      world.advance(Duration.ofMinutes(1));
      targets.forEach(this::scrape);
    }
    checks.append(
        """
              - expr: count by (alertname) (ALERTS{alertstate="firing"})
                eval_time: %dm
                exp_samples: [%s]
        """
            .formatted(
                minutes - 1,
                Stream.of(alerts)
                    .map(alert -> "{labels: '{alertname=\"" + alert + "\"}', value: 1}")
                    .collect(Collectors.joining(", "))));
  }

  private void scrape(SimulatedProcess process, PrometheusMeterRegistry registry) {
    for (Sample sample : Sample.allIn(process.isRunning() ? registry.scrape() : "")) {
      sample.labels().add("instance=\"" + process.name() + "\"");
      series.computeIfAbsent(sample.series(), name -> new HashMap<>()).put(minutes, sample.value());
    }
  }

  private void incident(World world) throws InterruptedException {
    SimulatedCluster cluster = world.cluster(1);
    SimulatedProcess anna = world.process("anna");
    Coordinator first = start(anna, world, cluster);
    CoordinatedTimers<String> timers = first.timers("reminders", Codec.UTF8);
    Instant start = anna.clock().instant();
    timers.set("hangs", Schedule.at(start.plusSeconds(60)), "");
    for (int i = 0; i < 5; i++) {
      timers.set("order-" + i, Schedule.at(start.plus(Duration.ofMinutes(8))), "");
    }
    timers.onDue(1, timer -> Deadline.never(first.client()).await(new CompletableFuture<>()));
    expectAfter(world, 7); // One long run is no backlog.
    expectAfter(world, 13, "CornerstoneWorkOverdue");

    anna.kill();
    expectAfter(world, 13, "CornerstoneWorkUnattended");

    start(world.process("bert"), world, cluster)
        .timers("reminders", Codec.UTF8)
        .onDue(1, timer -> {});
    expectAfter(world, 3);
  }

  @Test
  void aHungHandlerAndTheLossOfItsInstanceFireAlertsUntilTheWorkIsDone(@TempDir Path directory)
      throws Exception {
    Simulation.run(1, this::incident);

    StringBuilder text = new StringBuilder("rule_files: ['" + AlertRulesIT.RULES + "']\n");
    text.append("tests:\n  - interval: 1m\n    input_series:\n");
    series.forEach((name, values) ->
        text.append("      - {series: '%s', values: %s}\n".formatted(name, inOrder(values))));
    text.append("    promql_expr_test:\n").append(checks);
    Path file = Files.writeString(directory.resolve("incident.yaml"), text);
    Process promtool =
        new ProcessBuilder("promtool", "test", "rules", file.toString())
            .redirectErrorStream(true)
            .start();
    String output = new String(promtool.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    assertThat(promtool.waitFor()).as(output).isZero();
  }

  /** Prometheus marks a series as stale when a scrape lacks it. */
  private String inOrder(Map<Integer, String> values) {
    return IntStream.range(0, minutes)
        .mapToObj(minute -> values.getOrDefault(minute, "stale"))
        .collect(Collectors.joining(" "));
  }
}
