package io.cornerstone.server;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.cornerstone.client.Client;
import io.cornerstone.server.backup.Import;
import io.cornerstone.server.backup.SnapshotFile;
import io.cornerstone.server.datadir.DataDirectory;
import io.cornerstone.server.datadir.InitialCluster;
import io.cornerstone.server.env.Disk;
import io.cornerstone.server.env.FileDisk;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Members of a fixed list start on directories that are empty or were restored. */
class FirstStartIT {
  private static final Duration PATIENCE = Duration.ofSeconds(30);
  private static final long INCREASE = 1000;
  private static final String FORCE = "ClusterConfig.withForcesNewCluster";

  private final Path root;
  private final Cluster cluster;
  private final PrintStream standardError = System.err;
  private final ByteArrayOutputStream log = new ByteArrayOutputStream();

  FirstStartIT(@TempDir Path root) {
    this.root = root;
    this.cluster =
        new Cluster(
            root, 3, config -> config.withCluster(config.cluster().withReconfigStrict(false)));
  }

  @AfterEach
  void close() {
    System.setErr(standardError);
    standardError.print(log.toString(StandardCharsets.UTF_8));
    cluster.close();
  }

  @Test
  void aWipedMemberIsRefusedUntilItIsReplaced() throws IOException {
    start(0, 1);
    cluster.client(0).put("order", "paid");
    start(2); // A founder may be late.
    final long id = cluster.member(2).memberId();
    final String url = cluster.member(2).peerUrls().get(0).toString();
    final String addition = "ctl member add m2 --peer-urls=" + url;
    wipe(2);

    assertRefused(cluster.config(2), "ctl member remove " + Long.toHexString(id), addition);
    assertRefused(joining(2), "ctl member remove " + Long.toHexString(id), addition);
    call(client -> client.cluster().memberRemove(id));
    assertRefused(cluster.config(2), "was removed", addition);
    call(client -> client.cluster().memberAdd(List.of(url)));
    assertThat(cluster.client(1).get("order")).contains("paid"); // Both peers know the addition.
    assertRefused(cluster.config(2), "added again", "ClusterConfig.withJoinsExisting");

    cluster.launch(joining(2));
    cluster.awaitReady(2);
    assertThat(cluster.client(2).get("order")).contains("paid");
  }

  @Test
  void aRefusalHoldsWhenNoPeerAnswers() throws IOException {
    start(0, 1, 2);
    cluster.client(0).put("order", "paid");
    final String id = Long.toHexString(cluster.member(1).memberId());
    for (int number : List.of(1, 2)) {
      cluster.client(number).put("served", ""); // After its publication, which m0 must know.
    }
    assertThat(cluster.client(0).get("served")).isPresent();
    for (int number : List.of(1, 2)) {
      cluster.kill(number);
      empty(number);
    }
    final Path record = root.resolve("m1/member/refused");
    assertRefused(cluster.config(1), "has already been bootstrapped", "delete the file " + record);
    assertRefused(joining(2), "has already been bootstrapped");

    cluster.kill(0);

    assertRefused(cluster.config(1), "member " + id, "earlier start", "delete the file " + record);
    assertRefused(cluster.config(2), "earlier start");

    Files.delete(record);
    Files.delete(root.resolve("m2/member/refused"));
    start(1, 2);
    assertThat(cluster.client(1).get("order")).isEmpty();
  }

  @Test
  void aWipedMemberThatStartsFirstIsRefusedLate() throws IOException {
    confirmWithoutM2AndStop();
    empty(1);
    cluster.launch(1);
    cluster.kill(1); // The second start finds a directory, and must ask all the same.
    final EmbeddedServer wiped = cluster.launch(joining(1));
    final long id = wiped.memberId();
    final String url = wiped.peerUrls().get(0).toString();

    launchAndCaptureLog(2);

    assertStops(wiped, "has already been bootstrapped", "ctl member remove", "delete the file");
    assertStops(wiped, FORCE);
    assertThat(log.toString(StandardCharsets.UTF_8))
        .containsPattern("member stops: name=m1 reason=member \\w+ has already .*" + FORCE)
        .doesNotContain("FounderCheck.answered"); // A stack trace would have it.
    try (Stream<Path> files = Files.list(root.resolve("m1/member"))) {
      assertThat(files.map(file -> file.getFileName().toString()))
          .containsExactlyInAnyOrder("lock", "refused");
    }
    cluster.kill(1);
    start(0);
    assertThat(cluster.client(0).get("order")).contains("paid");
    call(client -> client.cluster().memberRemove(id));
    call(client -> client.cluster().memberAdd(List.of(url)));
    cluster.launch(joining(1));
    cluster.awaitReady(1);
    assertThat(cluster.client(1).get("order")).contains("paid");
  }

  @Test
  void aMemberThatIsRestoredAgainAndStartsFirstIsRefusedLate() throws IOException {
    final Path file = backup("open");
    IntStream.range(0, 3).forEach(number -> restore(file, INCREASE, number));
    confirmWithoutM2AndStop();
    empty(1);
    restore(file, INCREASE, 1);
    final EmbeddedServer restored = cluster.launch(1);

    cluster.launch(2);

    assertStops(restored, "cannot enter a running cluster");
    assertThat(root.resolve("m1/member/wal")).isNotEmptyDirectory();
    start(0);
    assertThat(cluster.client(0).get("order")).contains("paid");
  }

  /** All members serve. Then only m0 and m1 get a write, and all stop. */
  private void confirmWithoutM2AndStop() {
    start(0, 1, 2);
    cluster.client(2).put("order", "open"); // After all publications, which m2 must know.
    cluster.close(2);
    cluster.awaitLeader();
    cluster.client(0).put("order", "paid");
    cluster.kill(0);
    cluster.kill(1);
  }

  private static void assertStops(EmbeddedServer member, String... parts) {
    Waits.until("the refusal", member.stopped()::isDone);
    assertThatThrownBy(member.stopped()::join).hasMessageContainingAll(parts);
  }

  @Test
  @Tag("long")
  void aSilentPeerNeitherHidesAnAnswerNorPreventsAStart() throws IOException {
    final int port = cluster.config(0).listeners().peerUrls().get(0).getPort();
    try (ServerSocket _ = new ServerSocket(port, 50, InetAddress.getLoopbackAddress())) {
      start(1, 2);
      cluster.client(1).put("order", "paid");
      cluster.kill(2);
      empty(2);

      assertRefused(cluster.config(2), "has already been bootstrapped", FORCE);
    }
  }

  @Test
  void aPeerThatHasNotSeenTheMemberServeDoesNotOutweighOneThatHas() throws IOException {
    start(1, 2);
    cluster.client(1).put("order", "paid");
    cluster.kill(2);
    empty(2);
    cluster.kill(1);
    cluster.launch(0);
    cluster.launch(1); // Until these two have elected a leader, m0 knows nothing.

    assertRefused(joining(2), "has already been bootstrapped");
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void membersOfDifferentRestoresRefuseEachOther(boolean isSameFile) {
    final Path file = backup("open");
    restore(file, INCREASE, 0);
    restore(isSameFile ? file : backup("paid"), isSameFile ? INCREASE + 1 : INCREASE, 2);
    start(0, 1); // The empty m1 inherits the mark.
    cluster.kill(0);

    launchAndCaptureLog(2);

    awaitRefusalBy(1, "to revision " + (2 + INCREASE));
    awaitRefusalBy(2, "to revision " + (2 + INCREASE));
    awaitRefusalBy(2, "--bump-revision 0");
    assertThat(cluster.member(2).leaderId()).isZero();
  }

  @Test
  void aRestoredMemberStaysOutOfALiveCluster() throws IOException {
    start(0, 1, 2);
    cluster.client(0).put("order", "paid");
    wipe(2);
    restore(backup("open"), INCREASE, 2);
    assertRefused(cluster.config(2), "cannot enter a running cluster", "ctl member remove");

    cluster.kill(0);
    cluster.kill(1);
    final EmbeddedServer restored = cluster.launch(2); // No peer can tell it yet.
    start(0, 1);
    assertStops(restored, "cannot enter a running cluster");
    assertThat(cluster.client(0).get("order")).contains("paid");
  }

  @Test
  void aRestoreWithoutAMarkRefusesNobody() throws IOException {
    final Path file = backup("open");
    restore(file, INCREASE, 0);
    final Map<String, List<String>> urls = new TreeMap<>();
    final ClusterConfig config = cluster.config(1).cluster();
    config.initialMembers().forEach((name, own) -> urls.put(name, List.of(own.get(0).toString())));
    final Disk disk = new FileDisk();
    try (SnapshotFile opened = SnapshotFile.open(disk, file, true)) {
      final InitialCluster initial = InitialCluster.of("m1", urls, config.token());
      DataDirectory.restore(
          disk, root.resolve("m1"), initial, engine -> Import.run(opened, engine, INCREASE));
    }

    start(0, 1);

    assertThat(cluster.client(1).get("order")).contains("open");
  }

  @Test
  void theFirstStartRefusesAListThatDiffersFromTheRestoredOne() {
    final Path file = backup("open");
    final ServerConfig alone = cluster.config(0).withCluster(ClusterConfig.DEFAULT);
    SnapshotRestore.from(file).run(alone);
    SnapshotRestore.from(file).run(cluster.config(2).withStorage(cluster.config(1).storage()));

    assertRefused(cluster.config(0), "restore again with --name=m0", "--initial-cluster=m0=");
    assertRefused(joining(0), "restore again with --name=m0");
    assertRefused(cluster.config(1), "restored for member m2", "--name=m1");

    cluster.launch(alone);
    cluster.awaitReady(0);
    cluster.close(0);
    start(0); // The list has no meaning at later starts, since members come and go.
    assertThat(cluster.client(0).get("order")).contains("open");
  }

  @Test
  void anInterruptedRestoreIsNotTakenForAnEmptyDirectory() throws IOException {
    Files.createDirectories(root.resolve("m0/member.restoring/member"));

    assertRefused(cluster.config(0), "has not finished");
  }

  @Test
  void aForcedStartRaisesTheRevisionOnlyIfItRemovesVoters() {
    start(0, 1);
    cluster.client(0).put("order", "paid");
    cluster.kill(1);
    final long micros = System.currentTimeMillis() * 1000;

    final long raised = forceAndWrite();
    assertThat(raised).isGreaterThan(micros);
    final String url = cluster.config(2).listeners().peerUrls().get(0).toString();
    call(client -> client.cluster().memberAddLearner(List.of(url)));
    assertThat(forceAndWrite()).isEqualTo(raised + 1);
    assertThat(call(client -> client.cluster().memberList()).members()).hasSize(1);
    assertThat(cluster.client(0).get("order")).contains("paid");
  }

  @Test
  void aForcedStartIsRefusedWhileItsClusterCanHaveAQuorum() {
    start(0, 1, 2);
    cluster.client(0).put("order", "paid");
    cluster.kill(0);

    assertRefused(forced(0), "m1", "m2", "stop them", FORCE, "restore a snapshot");
    cluster.kill(2);
    assertRefused(forced(0), "m1", FORCE);

    start(0);
    assertThat(call(client -> client.cluster().memberList()).members()).hasSize(3);
    assertThat(cluster.client(0).get("order")).contains("paid");
  }

  @Test
  void aForcedStartAsksVotersThatOnlyItsLogHas() {
    final ServerConfig alone = cluster.config(0).withCluster(ClusterConfig.DEFAULT);
    cluster.launch(alone);
    cluster.awaitReady(0);
    final Map<String, List<URI>> two = new TreeMap<>(cluster.config(1).cluster().initialMembers());
    two.remove("m2");
    final String url = cluster.config(1).listeners().peerUrls().get(0).toString();
    call(client -> client.cluster().memberAdd(List.of(url)));
    final ServerConfig second = joining(1);
    cluster.launch(second.withCluster(second.cluster().withInitialMembers(two)));
    cluster.awaitReady(1);
    cluster.kill(0);

    assertRefused(forced(0), url);
  }

  @Test
  void aForcedStartIgnoresAMinorityAndOtherClusters() {
    try (Cluster five = new Cluster(root.resolve("five"), 5, config -> config)) {
      IntStream.range(0, 3).forEach(five::launch);
      five.awaitReady(0);
      five.kill(0);
      five.kill(2);
      five.launch(five.config(3).withCluster(ClusterConfig.DEFAULT));
      five.awaitReady(3);
      final ServerConfig config = five.config(0);

      five.launch(config.withCluster(config.cluster().withForcesNewCluster(true)));

      five.awaitReady(0);
    }
  }

  private ServerConfig forced(int number) {
    final ServerConfig config = cluster.config(number);
    return config.withCluster(config.cluster().withForcesNewCluster(true));
  }

  private long forceAndWrite() {
    cluster.kill(0);
    cluster.launch(forced(0));
    cluster.awaitReady(0);
    return cluster.client(0).put("next", "").getHeader().getRevision();
  }

  private void start(int... numbers) {
    IntStream.of(numbers).forEach(cluster::launch);
    IntStream.of(numbers).forEach(cluster::awaitReady);
  }

  private void launchAndCaptureLog(int number) {
    System.setErr(new PrintStream(log, true, StandardCharsets.UTF_8));
    cluster.launch(number);
  }

  private void awaitRefusalBy(int number, String detail) {
    final String peer = "peer=" + Long.toHexString(cluster.member(number).memberId());
    Waits.until(
        "the refusal",
        () ->
            log.toString(StandardCharsets.UTF_8)
                .lines()
                .anyMatch(line ->
                    Stream.of(peer, "different restores", detail).allMatch(line::contains)));
  }

  private void assertRefused(ServerConfig config, String... parts) {
    assertThatThrownBy(() -> cluster.launch(config))
        .isInstanceOf(ServerStartException.class)
        .hasMessageContainingAll(parts)
        .hasMessageNotContainingAny("--force-new-cluster", "--initial-cluster-state");
  }

  private ServerConfig joining(int number) {
    final ServerConfig config = cluster.config(number);
    return config.withCluster(config.cluster().withJoinsExisting(true));
  }

  private <T> T call(Function<Client, CompletableFuture<T>> call) {
    try (Client client = cluster.member(0).newClient()) {
      return Waits.get(call.apply(client), PATIENCE);
    }
  }

  /**
   * Stops a member and deletes its data. The others have a leader afterwards, and m0 is current.
   */
  private void wipe(int number) throws IOException {
    cluster.close(number);
    empty(number);
    cluster.awaitLeader();
    assertThat(cluster.client(0).get("order")).isPresent();
  }

  private void empty(int number) throws IOException {
    new FileDisk().delete(root.resolve("m" + number));
  }

  private Path backup(String order) {
    final Path file = root.resolve(order + ".db");
    try (EmbeddedServer server = EmbeddedServer.start(ServerConfig.DEFAULT);
        Client client = server.newClient()) {
      Waits.get(server.ready(), PATIENCE);
      Waits.get(client.kv().put("order", order), PATIENCE);
      Waits.get(client.maintenance().snapshot(file), PATIENCE);
    }
    return file;
  }

  private void restore(Path file, long increase, int number) {
    SnapshotRestore.from(file).withRevisionIncrease(increase).run(cluster.config(number));
  }
}
