package io.cornerstone.client;

import static java.util.concurrent.TimeUnit.SECONDS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowableOfType;
import static org.assertj.core.api.Assertions.fail;
import static org.junit.jupiter.api.Assumptions.abort;
import static org.junit.jupiter.api.Assumptions.assumeFalse;

import io.cornerstone.client.cluster.Member;
import io.cornerstone.client.cluster.MemberAddResult;
import io.cornerstone.client.cluster.MemberListResult;
import io.cornerstone.client.fake.Eventually;
import io.cornerstone.client.maintenance.Alarm;
import io.cornerstone.client.maintenance.HashResult;
import io.cornerstone.client.maintenance.SnapshotResult;
import io.cornerstone.client.maintenance.StatusResult;
import io.cornerstone.protocol.EtcdError;
import io.cornerstone.protocol.StatusCode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.security.MessageDigest;
import java.time.Duration;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeoutException;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests of maintenance and cluster operations on a running cluster. Operations that the server does
 * not support are skipped.
 */
public abstract class LiveAdminContract {
  private Client client;

  /** Endpoints of the cluster under test. */
  protected abstract List<String> endpoints();

  protected Client newClient(ClientConfig config) {
    return Client.connect(config);
  }

  @BeforeEach
  void connect() {
    ClientConfig config = ClientConfig.DEFAULT.withEndpoints(endpoints());
    client = newClient(config.withCallTimeout(Duration.ofSeconds(15)));
  }

  @AfterEach
  void close() {
    client.close();
  }

  @Test
  void addsUpdatesAndRemovesALearner() {
    int before = answer(client.cluster().memberList()).members().size();
    MemberAddResult added =
        changed(client.cluster().memberAddLearner(List.of("http://127.0.0.1:1")));
    long id = added.member().id();
    assertThat(added.member().isLearner()).isTrue();
    assertThat(added.members()).hasSize(before + 1).contains(added.member());
    // The leader checks the promotion, and may apply the addition later than a follower.
    long later = answer(client.kv().put("learner", "added")).revision();
    endpoints().forEach(endpoint -> awaitRevision(endpoint, later));
    assertRefused(client.cluster().memberPromote(id), EtcdError.LEARNER_NOT_READY);

    MemberListResult moved =
        changed(client.cluster().memberUpdate(id, List.of("http://127.0.0.1:2")));
    Member now = moved.members().stream().filter(m -> m.id() == id).findFirst().orElseThrow();
    assertThat(now.peerUrls()).containsExactly("http://127.0.0.1:2");

    assertThat(changed(client.cluster().memberRemove(id)).members()).hasSize(before);
    assertRefused(client.cluster().memberRemove(id), EtcdError.MEMBER_NOT_FOUND);
  }

  /**
   * Waits for a change of the members. etcd 3.4 responds before its Raft node counts the change as
   * applied, and drops another change until then. A linearizable read completes only after that.
   */
  private <T> T changed(CompletableFuture<T> change) {
    T result = answer(change);
    answer(client.kv().get("any"));
    return result;
  }

  @Test
  void raisesAndClearsAlarms() {
    StatusResult status = answer(client.maintenance().status());
    Alarm alarm = new Alarm(status.header().memberId(), Alarm.Kind.NO_SPACE);
    assertThat(answer(client.maintenance().alarms()).alarms()).isEmpty();
    assertThat(answer(client.maintenance().raise(alarm)).alarms()).containsExactly(alarm);
    try {
      assertThat(answer(client.maintenance().alarms()).alarms()).containsExactly(alarm);
      assertThatThrownBy(() -> client.kv().put(Bytes.of("full"), Bytes.of("x")).join())
          .hasMessageContaining(EtcdError.NO_SPACE.message());
    } finally {
      assertThat(answer(client.maintenance().disarm(alarm)).alarms()).containsExactly(alarm);
    }
    assertThat(answer(client.maintenance().alarms()).alarms()).isEmpty();
    answer(client.kv().put(Bytes.of("full"), Bytes.of("x")));
  }

  @Test
  void hashesKeysUpToARevision() {
    String at = endpoints().get(0);
    long revision = answer(client.kv().put(Bytes.of("hash"), Bytes.of("1"))).revision();
    awaitRevision(at, revision);
    HashResult first = answer(client.maintenance().hashKv(at, revision));
    assertThat(first.hash()).isPositive();
    awaitRevision(at, answer(client.kv().put(Bytes.of("hash"), Bytes.of("2"))).revision());
    assertThat(answer(client.maintenance().hashKv(at, revision)).hash()).isEqualTo(first.hash());
    assertThat(answer(client.maintenance().hashKv(at, 0)).hash()).isNotEqualTo(first.hash());
  }

  /** Waits until a member has applied a write. Followers apply it later than the leader. */
  private void awaitRevision(String endpoint, long revision) {
    Eventually.holds(
        () -> answer(client.maintenance().status(endpoint)).header().revision() >= revision);
  }

  @Test
  void hashesTheWholeStore() {
    assertThat(answer(client.maintenance().hash(endpoints().get(0))).hash()).isPositive();
  }

  @Test
  void defragmentsWithoutLosingData() {
    answer(client.kv().put(Bytes.of("defrag"), Bytes.of("1")));
    answer(client.maintenance().defragment(endpoints().get(0)));
    assertThat(answer(client.kv().get(Bytes.of("defrag"))).count()).isEqualTo(1);
  }

  @Test
  void savesAVerifiedSnapshot(@TempDir Path directory) throws Exception {
    answer(client.kv().put(Bytes.of("snapshot"), Bytes.of("1")));
    Path file = directory.resolve("saved.db");
    Files.writeString(file, "old");
    SnapshotResult saved = answer(client.maintenance().snapshot(endpoints().get(0), file));
    byte[] bytes = Files.readAllBytes(file);
    assertThat(saved.sizeBytes()).isEqualTo(bytes.length).isGreaterThan(32);
    byte[] data = Arrays.copyOf(bytes, bytes.length - 32);
    byte[] sum = MessageDigest.getInstance("SHA-256").digest(data);
    assertThat(saved.sha256()).isEqualTo(HexFormat.of().formatHex(sum));
    assertThat(bytes).endsWith(sum);
    assertThat(files(directory)).containsExactly(file);
  }

  @Test
  @DisabledOnOs(OS.WINDOWS)
  void onlyTheOwnerCanReadASnapshot(@TempDir Path directory) throws Exception {
    for (String earlier : List.of("saved.db", "saved.db.part")) {
      Path left = Files.writeString(directory.resolve(earlier), "old");
      Files.setPosixFilePermissions(left, PosixFilePermissions.fromString("rw-r--r--"));
    }
    Path file = directory.resolve("saved.db");
    answer(client.maintenance().snapshot(file));
    assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(file)))
        .isEqualTo("rw-------");
  }

  @Test
  void failsIfASnapshotCannotBeWritten(@TempDir Path directory) {
    answer(client.maintenance().snapshot(directory.resolve("possible.db")));
    Path file = directory.resolve("missing").resolve("saved.db");
    CompletableFuture<SnapshotResult> save = client.maintenance().snapshot(file);
    assertThatThrownBy(() -> answer(save)).hasRootCauseInstanceOf(IOException.class);
  }

  @Test
  void movesTheLeadership() {
    List<Member> members = answer(client.cluster().memberList()).members();
    long leader = answer(client.maintenance().status()).leaderId();
    if (members.size() == 1) {
      assertRefused(client.maintenance().moveLeader(1), EtcdError.BAD_LEADER_TRANSFEREE);
      return;
    }
    long target =
        members.stream().mapToLong(Member::id).filter(id -> id != leader).findFirst().orElseThrow();
    answer(client.maintenance().moveLeader(target));
    // A member that still follows the former leader would lose a write of the next test.
    for (String endpoint : endpoints()) {
      Eventually.holds(() -> answer(client.maintenance().status(endpoint)).leaderId() == target);
    }
  }

  @Test
  void validatesADowngrade() {
    CompletableFuture<?> validated = client.maintenance().downgradeValidate("not-a-version");
    EtcdException refused =
        catchThrowableOfType(CompletionException.class, validated::join).getCause()
                instanceof EtcdException e
            ? e
            : fail("the server did not refuse the request");
    assumeFalse(
        refused.code() == StatusCode.UNIMPLEMENTED, "the server does not support downgrades");
    assertThat(refused.code()).isEqualTo(StatusCode.INVALID_ARGUMENT);
  }

  private static List<Path> files(Path directory) throws IOException {
    try (var files = Files.list(directory)) {
      return files.toList();
    }
  }

  /** Returns the result. Skips the test if the server does not support the request. */
  static <T> T answer(CompletableFuture<T> future) {
    try {
      return future.get(30, SECONDS);
    } catch (ExecutionException e) {
      if (e.getCause() instanceof EtcdException refused
          && refused.code() == StatusCode.UNIMPLEMENTED) {
        return abort("the server does not support this: " + refused.getMessage());
      }
      throw new AssertionError(e);
    } catch (TimeoutException e) {
      throw new AssertionError("no answer within 30 s", e);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new AssertionError(e);
    }
  }

  static void assertRefused(CompletableFuture<?> future, EtcdError error) {
    assertThatThrownBy(() -> answer(future))
        .rootCause()
        .isInstanceOfSatisfying(EtcdException.class, e -> assertThat(e.error()).contains(error));
  }
}
