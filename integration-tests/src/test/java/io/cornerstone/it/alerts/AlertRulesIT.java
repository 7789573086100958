package io.cornerstone.it.alerts;

import static org.assertj.core.api.Assertions.assertThat;

import io.cornerstone.client.Client;
import io.cornerstone.client.ClientConfig;
import io.cornerstone.client.codec.Codec;
import io.cornerstone.client.fake.Eventually;
import io.cornerstone.client.fake.FreePorts;
import io.cornerstone.client.maintenance.Alarm;
import io.cornerstone.client.observe.micrometer.MicrometerObserver;
import io.cornerstone.recipes.CoordinatedQueue;
import io.cornerstone.recipes.Coordinator;
import io.cornerstone.recipes.Hold;
import io.cornerstone.recipes.LeaderTask;
import io.cornerstone.recipes.Schedule;
import io.cornerstone.recipes.internal.plumbing.Deadline;
import io.cornerstone.server.ClusterConfig;
import io.cornerstone.server.ClusterInstance;
import io.cornerstone.server.EmbeddedServer;
import io.cornerstone.server.JoinConfig;
import io.cornerstone.server.ListenerConfig;
import io.cornerstone.server.ServerConfig;
import io.cornerstone.testkit.cluster.TestCluster;
import io.cornerstone.testkit.simulation.Simulation;
import io.micrometer.prometheusmetrics.PrometheusConfig;
import io.micrometer.prometheusmetrics.PrometheusMeterRegistry;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/**
 * Ties the alerting rules to the product and to the manual. {@code promtool} shows that the rules
 * fire for the series in {@code tools/alerts/cases.yaml}, and this class that those series exist.
 */
@Timeout(120)
class AlertRulesIT {
  static final Path ROOT = Path.of(System.getProperty("cornerstone.root", "..")).toAbsolutePath();
  static final Path RULES = ROOT.resolve("deploy/prometheus/alerts.yaml");

  private static final Path CASES = ROOT.resolve("tools/alerts/cases.yaml");

  /** Prometheus adds the first label, and the others have random values. */
  private static final String[] IGNORED = {"instance", "server_id", "Local", "Remote"};

  private static Set<String> find(String expression, Path file) throws IOException {
    return Pattern.compile(expression)
        .matcher(Files.readString(file))
        .results()
        .map(match -> match.group(1))
        .collect(Collectors.toCollection(TreeSet::new));
  }

  private static List<Sample> inputs() throws IOException {
    return find("series: '([^']+)'", CASES).stream().map(Sample::of).toList();
  }

  @Test
  void eachAlertFiresInACaseAndHasARowInTheManual() throws IOException {
    Set<String> alerts = find("- alert: Cornerstone(\\w+)", RULES);

    assertThat(alerts).isNotEmpty();
    assertThat(find("alertname=\"Cornerstone(\\w+)\"", CASES)).isEqualTo(alerts);
    assertThat(find("\\n\\| \\*\\*(\\w+)\\*\\*", ROOT.resolve("docs/operations/production.md")))
        .isEqualTo(alerts);
  }

  @Test
  void theCasesHaveEachMetricAndEachLabelOfTheRules() throws IOException {
    List<Sample> inputs = inputs();
    assertThat(inputs)
        .map(Sample::name)
        .hasSameElementsAs(find("\\b((?:etcd|cornerstone)_\\w+)", RULES));

    Set<String> used = find("\\$labels\\.(\\w+)", RULES);
    find("\\b(?:by|on) \\(([^)]+)\\)", RULES).forEach(all -> used.addAll(List.of(all.split(", "))));
    used.remove("job"); // Prometheus adds it.
    assertThat(inputs.stream().flatMap(input -> input.labels().stream()))
        .map(label -> label.substring(0, label.indexOf('=')))
        .containsAll(used);
  }

  @Test
  void theProductExportsEachSeriesOfTheCases() throws Exception {
    String scrapes = scrapeOfMember() + scrapeBesideAbsentMember() + scrapeOfApplication();

    assertThat(Sample.allIn(scrapes))
        .map(sample -> sample.series(IGNORED))
        .containsAll(inputs().stream().map(input -> input.series(IGNORED)).toList());
    assertThat(scrapes).containsPattern("etcd_debugging_server_alarms\\{.*server_id=");
  }

  @Test
  void aMemberReportsAPeerThatIsDown() {
    assertThat(scrapeBesideAbsentMember())
        .containsPattern("etcd_network_active_peers\\{.*Remote=.*} 0");
  }

  @Test
  void aClosedTaskIsNoCandidate() {
    PrometheusMeterRegistry registry = new PrometheusMeterRegistry(PrometheusConfig.DEFAULT);
    Simulation.run(
        1,
        world -> {
          Client client = world.process("app").connect(world.cluster(1));
          var _ = client.observe(new MicrometerObserver(registry));
          LeaderTask task =
              Coordinator.of(client)
                  .lead(
                      "scheduler", hold -> Deadline.never(client).await(new CompletableFuture<>()));
          world.advance(Duration.ofSeconds(10));
          assertThat(registry.get("etcd.recipes.candidates").gauge().value()).isOne();

          task.close();
          world.advance(Duration.ofSeconds(10));
          assertThat(registry.get("etcd.recipes.candidates").gauge().value()).isZero();
        });
  }

  private static String scrapeBesideAbsentMember() {
    List<URI> urls =
        Stream.generate(() -> URI.create("http://127.0.0.1:" + FreePorts.one())).limit(3).toList();
    ServerConfig config =
        ServerConfig.DEFAULT
            .withName("a")
            .withCluster(
                ClusterConfig.DEFAULT.withInitialMembers(
                    Map.of("a", List.of(urls.get(0)), "b", List.of(urls.get(1)))))
            .withListeners(
                ListenerConfig.DEFAULT
                    .withPeerUrls(List.of(urls.get(0)))
                    .withMetricsUrls(List.of(urls.get(2))));
    try (EmbeddedServer server = EmbeddedServer.start(config)) {
      URI page = server.metricsUrls().get(0).resolve("/metrics");
      Eventually.holds(() -> get(page).contains("etcd_network_active_peers{"));
      return get(page);
    }
  }

  private static String scrapeOfMember() {
    URI url = URI.create("http://127.0.0.1:" + FreePorts.one());
    JoinConfig join = JoinConfig.of("127.0.0.1:" + FreePorts.one()).withVoters(1).withZone("east");
    ServerConfig config =
        ServerConfig.DEFAULT.withListeners(ListenerConfig.DEFAULT.withMetricsUrls(List.of(url)));
    try (ClusterInstance instance = ClusterInstance.start(join, config)) {
      instance.ready().join();
      try (Client client =
          instance.newClient(ClientConfig.DEFAULT.withCallTimeout(TestCluster.PATIENCE))) {
        Eventually.holds(() ->
            instance.failureTolerance().filter(known -> known.zones().isPresent()).isPresent());
        var _ = get(url.resolve("/readyz"));
        client.maintenance().raise(new Alarm(7, Alarm.Kind.NO_SPACE)).join();
        return get(url.resolve("/metrics"));
      }
    }
  }

  private static String get(URI url) {
    return HttpClient.newHttpClient()
        .sendAsync(HttpRequest.newBuilder(url).build(), HttpResponse.BodyHandlers.ofString())
        .join()
        .body();
  }

  private static String scrapeOfApplication() {
    PrometheusMeterRegistry registry = new PrometheusMeterRegistry(PrometheusConfig.DEFAULT);
    StringBuilder scrape = new StringBuilder();
    Simulation.run(
        1,
        world -> {
          Client client = world.process("app").connect(world.cluster(1));
          var _ = client.observe(new MicrometerObserver(registry));
          Coordinator coordinator = Coordinator.of(client);
          CoordinatedQueue<String> photos = coordinator.queue("photos", Codec.UTF8);
          photos.onItem(1, Integer::parseInt);
          photos.put("7");
          photos.put("no number");
          coordinator.schedule("invoices", Schedule.every(Duration.ofDays(1)), run -> {});
          coordinator.lead(
              "scheduler", hold -> Deadline.never(client).await(new CompletableFuture<>()));
          coordinator.lead("orders/17", hold -> {});
          Hold lock = world.await(coordinator.lock("report").async().acquire());
          world.await(client.kv().delete(lock.key()));
          world.advance(Duration.ofSeconds(20));
          scrape.append(registry.scrape());
        });
    return scrape.toString();
  }
}
