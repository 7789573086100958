package io.cornerstone.examples.fencing;

import static io.cornerstone.examples.fencing.FencedSale.update;
import static io.cornerstone.examples.fencing.RecoveryPage.blocks;
import static io.cornerstone.testkit.cluster.TestCluster.PATIENCE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.cornerstone.client.Client;
import io.cornerstone.recipes.Coordinator;
import io.cornerstone.recipes.CoordinatorOptions;
import io.cornerstone.testkit.cluster.Polling;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.function.Function;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * Runs the commands of the page on recovery as they are printed, on three processes. One
 * application stays connected throughout, and fences its locks in PostgreSQL.
 */
@Timeout(600)
@SuppressWarnings("NullAway.Init")
class RecoveryPageIT {
  private static final Duration TTL = Duration.ofSeconds(3);

  private final Deque<AutoCloseable> started = new ArrayDeque<>();
  private Path directory;
  private List<MemberHost> hosts;
  private MemberHost first;
  private Connection db;
  private Client client;
  private Coordinator coordinator;

  @BeforeEach
  void prepare(@TempDir Path data, @TempDir Path work) throws Exception {
    directory = work;
    db = closeLater(DriverManager.getConnection(closeLater(Database.postgres(data)).url()));
    update(db, Dialect.POSTGRESQL.table());
    hosts =
        Stream.of("m1", "m2", "m3").map(name -> closeLater(new MemberHost(work, name))).toList();
    first = hosts.get(0);
    for (MemberHost host : hosts) {
      host.set("ETCDCTL_ENDPOINTS", first.clientUrl());
      host.set("CLUSTER", list(MemberHost::entry));
      host.set("JOIN", list(MemberHost::peerAddress));
      host.set("CLUSTER_NAME", "shop");
      host.set("SNAPSHOTS", "snapshots");
    }
  }

  @AfterEach
  void stopAll() throws Exception {
    while (!started.isEmpty()) {
      started.pop().close();
    }
  }

  @Test
  @Tag("long")
  void aFixedListIsRestored() throws Exception {
    startFixed();
    backUp();
    Files.createDirectory(directory.resolve("m1/lost+found"));

    // The long run restores the same file twice.
    for (int left = Boolean.getBoolean("cornerstone.long") ? 2 : 1; left > 0; left--) {
      long former = work();
      hosts.forEach(this::empty);
      restore(hosts);
      hosts.forEach(MemberHost::start);

      assertRecovered(former);
    }
  }

  @Test
  @Tag("long")
  void aFixedListLosesAMemberAndThenItsMajority() throws Exception {
    startFixed();
    long former = work();
    MemberHost lost = hosts.get(2);
    empty(lost);
    Program refused = lost.start();
    assertThat(refused.exitCode()).isEqualTo(1);
    assertThat(refused.output()).contains("has already been bootstrapped");
    work(); // The others have a leader.
    lost.run(blocks("A lost member").get(0));
    add(lost);
    assertRecovered(former);

    former = loseTheMajority();
    first.start(blocks("Recovering with static membership").get(0));
    first.awaitReady();
    hosts.subList(1, 3).forEach(this::add);
    assertRecovered(former);
  }

  @Test
  @Tag("long")
  void aSelfFormingClusterLosesItsMajority() throws Exception {
    startSelfForming("");
    long former = loseTheMajority();
    first.start();
    Polling.await(PATIENCE, "the survivor to listen", first::isListening);

    first.run(blocks("Recovering a self-forming cluster").get(0));
    hosts.subList(1, 3).forEach(MemberHost::start);

    assertRecovered(former);
  }

  @Test
  @Tag("long")
  void aSelfFormingClusterIsRestoredFromItsFolderAndByHand() throws Exception {
    startSelfForming(" --snapshot-dir snapshots --snapshot-interval 1s");
    backUp();
    List<String> before = snapshots();
    Polling.await(
        PATIENCE,
        "a file that began after the write",
        () ->
            work() > 0 && snapshots().stream().filter(name -> !before.contains(name)).count() > 1);
    long former = work();
    hosts.forEach(this::empty);
    hosts.forEach(host -> host.start(blocks("Restoring a self-forming cluster").get(0)));
    assertRecovered(former);

    former = work();
    hosts.forEach(this::empty);
    first.run(blocks("Restoring with static membership").get(0));
    first.run(
        blocks("Restoring a self-forming cluster").get(1)
            + blocks("Restoring with static membership").get(1));
    hosts.forEach(MemberHost::start);
    assertRecovered(former);
  }

  private void startFixed() {
    start("--initial-cluster " + list(MemberHost::entry));
  }

  private void startSelfForming(String more) {
    start("--cluster-name shop --join " + list(MemberHost::peerAddress) + more);
  }

  private void start(String flags) {
    hosts.forEach(host -> host.setFlags(flags));
    hosts.forEach(MemberHost::start);
    hosts.forEach(MemberHost::awaitReady);
    client = closeLater(Client.connect(list(MemberHost::clientUrl).split(",", -1)));
    coordinator =
        closeLater(Coordinator.of(client, CoordinatorOptions.DEFAULT.withSessionTtl(TTL)));
    whenAvailable(() -> client.kv().put("order", "paid").get());
    awaitOneHash();
  }

  private void backUp() {
    whenAvailable(() ->
        client.maintenance().snapshot(first.clientUrl(), directory.resolve("backup.db")).get());
  }

  private List<String> snapshots() {
    return first
        .run("mkdir -p snapshots; ls snapshots")
        .lines()
        .filter(name -> name.endsWith(".db"))
        .toList();
  }

  /** Returns a token that the survivor has not seen. */
  private long loseTheMajority() {
    first.close();
    long former = work();
    hosts.subList(1, 3).forEach(this::empty);
    return former;
  }

  private void empty(MemberHost host) {
    host.close();
    host.run(blocks("Emptying a data directory").get(0));
  }

  private void add(MemberHost host) {
    host.run(blocks("Adding a member").get(0));
    host.start(blocks("Adding a member").get(1));
    host.awaitReady();
  }

  private void restore(List<MemberHost> restored) {
    first.run(blocks("Restoring with static membership").get(0));
    restored.forEach(host -> host.run(blocks("Restoring with static membership").get(1)));
  }

  /** Lets ten holders pass the fence, and returns the last token. */
  private long work() {
    long token = 0;
    for (int holder = 0; holder < 10; holder++) {
      long next =
          whenAvailable(() -> coordinator.lock("stock").call(TTL, hold -> hold.fencingToken()));
      assertThatCode(() -> fence(next)).as("a new holder").doesNotThrowAnyException();
      token = next;
    }
    return token;
  }

  private void fence(long token) throws SQLException {
    update(db, Dialect.POSTGRESQL.fence(), "stock", token);
  }

  private void assertRecovered(long formerToken) {
    hosts.forEach(MemberHost::awaitReady);
    work();
    assertThatThrownBy(() -> fence(formerToken)).hasMessageContaining("null value in column");
    assertThat(whenAvailable(() -> client.kv().get("order").get()).kvs()).hasSize(1);
    awaitOneHash();
    Polling.await(
        PATIENCE,
        "three equal hashes in the output",
        () -> {
          List<String> lines =
              first
                  .run(blocks("Checking the result").get(0))
                  .lines()
                  .filter(line -> line.startsWith("http"))
                  .toList();
          return lines.size() == 3
              && lines.stream().map(line -> line.split(", ", -1)[1]).distinct().count() == 1;
        });
  }

  private void awaitOneHash() {
    Function<MemberHost, Object> hash =
        host -> whenAvailable(() -> client.maintenance().hashKv(host.clientUrl(), 0).get()).hash();
    Polling.await(PATIENCE, "one hash", () -> hosts.stream().map(hash).distinct().count() == 1);
  }

  /** Repeats a call that fails during an outage, as an application does. */
  private static <T> T whenAvailable(Callable<T> call) {
    List<T> result = new ArrayList<>();
    Polling.await(
        PATIENCE.multipliedBy(3),
        "the cluster to answer",
        () -> {
          try {
            return result.add(call.call());
          } catch (Exception outage) {
            System.err.println("the call is repeated: " + outage);
            return false;
          }
        });
    return result.get(0);
  }

  private String list(Function<MemberHost, String> part) {
    return String.join(",", hosts.stream().map(part).toList());
  }

  private <T extends AutoCloseable> T closeLater(T resource) {
    started.push(resource);
    return resource;
  }
}
