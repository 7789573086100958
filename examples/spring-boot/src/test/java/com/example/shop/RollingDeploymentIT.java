package com.example.shop;

import static org.assertj.core.api.Assertions.assertThat;

import io.cornerstone.client.Client;
import io.cornerstone.client.KeyRange;
import io.cornerstone.recipes.grpc.Endpoint;
import io.cornerstone.testkit.cluster.TestCluster;
import io.cornerstone.testkit.junit.WithCluster;
import java.io.IOException;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import javax.sql.DataSource;
import org.awaitility.Awaitility;
import org.h2.tools.Server;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.springframework.core.io.ClassPathResource;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.DriverManagerDataSource;
import org.springframework.jdbc.datasource.init.ResourceDatabasePopulator;

/**
 * Replaces three processes of the executable jar one by one, while callers that follow discovery
 * pay into one account and order. All processes share a database in this JVM.
 */
@WithCluster
class RollingDeploymentIT {
  private static final Duration SETTLEMENT_PERIOD = Duration.ofSeconds(5);
  private static final int CALLERS = 3;

  private final List<Instance> instances = new ArrayList<>();
  private final AtomicInteger rounds = new AtomicInteger();
  private final List<String> failed = new CopyOnWriteArrayList<>();
  private final ScheduledExecutorService callers = Executors.newScheduledThreadPool(CALLERS);
  private Server database;

  @BeforeEach
  void startDatabase() throws SQLException {
    System.setProperty("h2.bindAddress", "127.0.0.1");
    database = Server.createTcpServer("-tcpPort", "0").start();
  }

  @AfterEach
  void endAll() {
    callers.shutdownNow();
    instances.forEach(instance -> instance.process.destroyForcibly().onExit().join());
    database.stop();
  }

  @Test
  void losesNothing(TestCluster cluster, Client client) throws Exception {
    DataSource source = new DriverManagerDataSource("jdbc:h2:mem:shop;DB_CLOSE_DELAY=-1", "sa", "");
    new ResourceDatabasePopulator(new ClassPathResource("schema.sql")).execute(source);
    JdbcTemplate db = new JdbcTemplate(source);
    List<Instance> old = List.of(start(cluster), start(cluster), start(cluster));
    until("three instances", () -> listed(client).size() == 3);
    for (int i = 0; i < CALLERS; i++) {
      callers.scheduleWithFixedDelay(() -> call(client), 0, 300, TimeUnit.MILLISECONDS);
    }

    for (Instance leaving : old) {
      start(cluster);
      until("a fourth instance", () -> listed(client).size() == 4);
      leaving.process.destroy();
      until("the end of " + leaving, () -> !leaving.process.isAlive());
    }
    int settled = settlements(db).size();
    until("a settlement of a new instance", () -> settlements(db).size() > settled);
    callers.shutdown();
    assertThat(callers.awaitTermination(2, TimeUnit.MINUTES)).isTrue();

    assertThat(failed).as("failed requests").isEmpty();
    assertThat(db.queryForObject("select cents from account", Integer.class))
        .as("the balance")
        .isEqualTo(rounds.get())
        .isEqualTo(db.queryForObject("select count(*) from payment", Integer.class));
    until("all orders", () -> shipped().size() == rounds.get());
    Duration gap = longestGap(settlements(db));
    assertThat(gap).as("between two settlements").isEqualTo(SETTLEMENT_PERIOD);
    System.out.printf(
        "%d requests, none failed; %d payments, none lost; %d settlements, at most %d ms apart%n",
        3 * rounds.get(), rounds.get(), settlements(db).size(), gap.toMillis());
  }

  private Instance start(TestCluster cluster) throws IOException {
    String url = "jdbc:h2:tcp://127.0.0.1:" + database.getPort() + "/mem:shop";
    Instance instance = new Instance("rolling-" + instances.size(), cluster.endpoints(), url);
    instances.add(instance);
    return instance;
  }

  private static List<String> listed(Client client) {
    return client.kv().get(KeyRange.prefix("services/shop/")).join().kvs().stream()
        .map(kv -> Endpoint.CODEC.decode(kv.value()).address())
        .toList();
  }

  /** One payment, one order and one call between instances, each at a listed instance. */
  private void call(Client client) {
    int round = rounds.incrementAndGet();
    try {
      for (String request :
          List.of("POST /payments/anna/1", "POST /orders/" + round, "GET /relay")) {
        List<String> addresses = listed(client);
        String address = addresses.get(round % addresses.size());
        String[] parts = request.split(" ");
        if (Instance.ask(address, parts[0], parts[1]).isEmpty()) {
          failed.add(request + " at " + address + ", " + Instant.now());
        }
      }
    } catch (InterruptedException | RuntimeException e) {
      failed.add(e.toString());
    }
  }

  private Set<String> shipped() {
    return instances.stream()
        .flatMap(instance -> instance.events("shipped order (\\d+)").stream())
        .map(Instance.Event::detail)
        .collect(Collectors.toSet());
  }

  private static List<Instant> settlements(JdbcTemplate db) {
    return db.query(
        "select time from settlement order by time", (row, _) -> row.getTimestamp(1).toInstant());
  }

  private static Duration longestGap(List<Instant> times) {
    return IntStream.range(1, times.size())
        .mapToObj(i -> Duration.between(times.get(i - 1), times.get(i)))
        .max(Comparator.naturalOrder())
        .orElseThrow();
  }

  private static void until(String what, Callable<Boolean> condition) {
    Awaitility.await(what).pollInSameThread().atMost(Duration.ofMinutes(5)).until(condition);
  }
}
