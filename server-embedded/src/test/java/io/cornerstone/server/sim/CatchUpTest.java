package io.cornerstone.server.sim;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import io.cornerstone.server.env.DiskFile;
import io.cornerstone.server.env.MemoryBudget;
import io.cornerstone.server.env.ServerLog;
import io.cornerstone.server.member.MemberProbe;
import io.cornerstone.testkit.simulation.internal.env.SimSeeds;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Followers catch up while far more is written than the leader's heap holds. */
class CatchUpTest {
  private static final int VALUE_BYTES = 300_000;
  private static final long HEAP_BYTES = new MemoryBudget(MemoryBudget.BYTES_MIN).logBytes();
  private static final String SNAPSHOT = "sending snapshot";
  private static final String GIVEN_UP = "more slowly than the clients write";

  private final List<String> lines = new ArrayList<>();
  private ServerLog.@Nullable Sink sinkBefore;
  private int values;

  static List<Long> seeds() {
    return SimSeeds.chosenOr(1, 4);
  }

  @BeforeEach
  void copyTheLog() {
    sinkBefore = ServerLog.copyTo((level, line, cause) -> lines.add(line));
  }

  @AfterEach
  void restoreTheLog() {
    ServerLog.copyTo(sinkBefore);
  }

  /** The first thread receives the snapshot, and the others take part in its installation. */
  @ParameterizedTest
  @ValueSource(strings = {"snapshot", "disk", "apply"})
  void oneSnapshotIsEnoughWhileTheWritesGoOn(String slowThread) {
    final Scenario story = start(1, 3);
    final SimMember leader = story.leader();
    final SimMember follower = story.follower();
    beginSnapshots(story, List.of(follower), slowThread, 10);

    put(story, 16);
    assertThat(bytesOnHeap(story, leader)).isLessThan(2 * HEAP_BYTES);
    putUntilCaughtUp(story, follower);

    assertThat(count(SNAPSHOT)).isOne();
    story.healAndAgree();
    assertThat(logBytes(leader)).isLessThan(2 * HEAP_BYTES);
  }

  @ParameterizedTest
  @MethodSource("seeds")
  @Tag("long")
  void theLogIsKeptForTheSlowerOfTwoFollowersAlthoughConnectionsBreak(long seed) {
    final Scenario story = start(seed, 5);
    final SimMember leader = story.leader();
    final List<SimMember> behind =
        story.world().members().stream().filter(one -> one != leader).limit(2).toList();
    beginSnapshots(story, behind, "disk", 6);
    stall(story, behind.get(1), "disk", 12);
    story.world().run(5 * SimWorld.SECOND); // A broken connection would end a transfer.

    put(story, 14);
    story.await("the first follower", () -> revision(story, behind.get(0)) > 12);
    for (int i = 0; i < 3; i++) {
      story.world().network().reset(leader.id(), behind.get(0).id());
      put(story, 1);
    }
    putUntilCaughtUp(story, behind.get(1));

    assertThat(count(SNAPSHOT)).isEqualTo(2);
    story.healAndAgree();
  }

  @Test
  void aFollowerThatOnlyFallsBehindNeedsNoSnapshot() {
    final Scenario story = start(1, 3);
    final SimMember follower = story.follower();
    stall(story, follower, "disk", 5);

    put(story, 16);
    putUntilCaughtUp(story, follower);

    assertThat(count(SNAPSHOT)).isZero();
  }

  /** Clients repeat the writes that time out there. */
  @Test
  @Tag("long")
  void writesThroughTheFollowerDoNotOutrunItsSnapshot() {
    final Scenario story = start(1, 3);
    final SimMember follower = story.follower();
    beginSnapshots(story, List.of(follower), "disk", 14);

    for (int second = 0; second < 12; second++) {
      var _ = story.beginPutOf(follower, "k", newValue());
      story.world().run(SimWorld.SECOND);
    }

    story.healAndAgree();
    assertThat(count(SNAPSHOT)).isOne();
  }

  @Test
  void aSnapshotThatTricklesIsGivenUpAtTheLimit() {
    final Scenario story = start(1, 3);
    final SimMember leader = story.leader();
    beginSnapshots(story, List.of(story.follower()), "snapshot", 25);

    for (int i = 0; i < 30; i++) {
      put(story, 1);
      story.compact(leader, revision(story, leader)); // The limit grows with the store.
      assertThat(logBytes(leader)).isLessThan(20L * VALUE_BYTES);
    }

    assertThat(count(GIVEN_UP)).isPositive();
    assertThat(count("snapshot not delivered")).isPositive();
    story.healAndAgree();
  }

  @Test
  void theFilesAreFreedWithoutFurtherWritesIfTheFollowerDies() {
    final Scenario story = start(1, 3);
    final SimMember leader = story.leader();
    final SimMember follower = story.follower();
    beginSnapshots(story, List.of(follower), "disk", 25);
    put(story, 16);
    assertThat(logBytes(leader)).isGreaterThan(15L * VALUE_BYTES);

    follower.crash(false);
    story.world().run(35 * SimWorld.SECOND);

    assertThat(logBytes(leader)).isLessThan(2 * HEAP_BYTES);
  }

  @Test
  @Tag("long")
  void aLeaderThatRestartsWithKeptFilesLosesNothing() {
    final Scenario story = start(1, 3);
    final SimMember leader = story.leader();
    beginSnapshots(story, List.of(story.follower()), "snapshot", 10);
    put(story, 16);

    leader.crash(true);
    leader.start();

    story.healAndAgree();
    assertThat(revision(story, leader)).isEqualTo(1 + values);
  }

  @Test
  @Tag("long")
  void aLeaderThatCannotReadTheKeptFilesSendsAnotherSnapshot() throws IOException {
    final Scenario story = start(1, 3);
    final SimMember leader = story.leader();
    final SimMember follower = story.follower();
    beginSnapshots(story, List.of(follower), "snapshot", 10);
    put(story, 16);

    leader.damage(logFiles(leader).get(5), 8 * 100_000);
    leader.mustNotFail();
    putUntilCaughtUp(story, follower);

    assertThat(count("cannot read the log")).isOne();
    assertThat(count(SNAPSHOT)).isEqualTo(2);
  }

  private void beginSnapshots(Scenario story, List<SimMember> behind, String thread, int seconds) {
    behind.forEach(story::isolate);
    put(story, 8);
    story.world().heal();
    behind.forEach(follower -> stall(story, follower, thread, seconds));
    story.await("the snapshots", () -> count(SNAPSHOT) == behind.size());
  }

  private void putUntilCaughtUp(Scenario story, SimMember follower) {
    for (int i = 0; revision(story, follower) < values; i++) {
      assertThat(i).as("puts until the follower has caught up").isLessThan(60);
      story.await(story.beginPutOf(story.leader(), "k", newValue().substring(0, 30_000)));
      story.world().run(SimWorld.SECOND / 2);
    }
  }

  private void put(Scenario story, int count) {
    for (int i = 0; i < count; i++) {
      story.await(story.beginPutOf(story.leader(), "k", newValue()));
    }
  }

  private ByteString newValue() {
    return ByteString.copyFrom(ByteBuffer.allocate(VALUE_BYTES).putInt(values++).array());
  }

  private long count(String text) {
    return lines.stream().filter(line -> line.contains(text)).count();
  }

  private static long revision(Scenario story, SimMember member) {
    return story.running(member).currentRevision();
  }

  private static long bytesOnHeap(Scenario story, SimMember member) {
    final MemberProbe probe = story.life(member).probe();
    return (probe.status().lastIndex() - probe.firstIndex() + 1) * VALUE_BYTES;
  }

  private static List<Path> logFiles(SimMember member) {
    return member.disk().files().stream()
        .filter(file -> file.toString().endsWith(".wal"))
        .sorted()
        .toList();
  }

  private static long logBytes(SimMember member) {
    long bytes = 0;
    for (Path path : logFiles(member)) {
      try (DiskFile file = member.disk().open(path, false)) {
        bytes += file.size();
      } catch (IOException e) {
        throw new UncheckedIOException(e);
      }
    }
    return bytes;
  }

  private static void stall(Scenario story, SimMember member, String thread, int seconds) {
    final long until = story.world().events().now() + seconds * SimWorld.SECOND;
    story.life(member).scheduler().stall(thread, until);
  }

  private static Scenario start(long seed, int size) {
    final SimWorld world = new SimWorld(seed, size);
    for (SimMember member : world.members()) {
      member.setBudget(MemoryBudget.BYTES_MIN);
      member.start();
    }
    final Scenario story = Scenario.in(world);
    story.awaitLeader();
    world.run(SimWorld.SECOND); // Until all followers have answered the leader.
    return story;
  }
}
