package io.cornerstone.server.sim;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import io.cornerstone.protocol.wire.Event;
import io.cornerstone.protocol.wire.KeyValue;
import io.cornerstone.protocol.wire.RangeRequest;
import io.cornerstone.server.auth.Identity;
import io.cornerstone.server.env.DiskFile;
import io.cornerstone.server.mvcc.RangeResult;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

/**
 * A bit of synced data flips in a file that a running member uses. Any read of the damage must stop
 * the member with a one-line message that names the location; until then all answers must be
 * correct.
 */
class DamageInUseTest {
  private static final int KEYS = 120;
  private static final int PLACES = 8;

  /** An operation that reads the whole store of a sole member and checks the results. */
  private interface Reading {
    void read(Scenario story, SimMember sole);
  }

  @Test
  void aRangeReturnsNoDamagedData() throws IOException {
    assertThat(stops(DamageInUseTest::range)).isPositive();
  }

  private static void range(Scenario story, SimMember sole) {
    final RangeRequest all =
        RangeRequest.newBuilder()
            .setKey(KvClient.bytes("k"))
            .setRangeEnd(KvClient.bytes("l"))
            .build();
    final CompletableFuture<RangeResult> answer = story.running(sole).range(all, Identity.NONE);
    story.world().run(SimWorld.SECOND);
    assertThat(answer).isDone();
    if (!answer.isCompletedExceptionally()) {
      final long revision = answer.join().revision();
      assertThat(answer.join().kvs()).isEqualTo(story.world().ledger().range("k", "l", revision));
    }
  }

  @Test
  void aWatcherThatCatchesUpGetsNoDamagedData() throws IOException {
    assertThat(stops(DamageInUseTest::watch)).isPositive();
  }

  private static void watch(Scenario story, SimMember sole) {
    final ScenarioWatch watch = new ScenarioWatch(story.life(sole), "k", "l", 2, 1);
    story.world().run(SimWorld.SECOND);
    final List<Event> given = watch.events(0);
    final long last = given.isEmpty() ? 1 : given.getLast().getKv().getModRevision();
    assertThat(given).isEqualTo(story.world().ledger().events("k", "l", 2, last));
  }

  @Test
  void aRewriteCopiesNoDamagedData() throws IOException {
    assertThat(stops(DamageInUseTest::defragment)).isPositive();
  }

  private static void defragment(Scenario story, SimMember sole) {
    final CompletableFuture<Void> done = story.running(sole).defragment();
    story.world().run(SimWorld.SECOND);
    assertThat(done).isDone();
  }

  /** Damages the store at several places and returns how often the read stopped the member. */
  private static int stops(Reading reading) throws IOException {
    int stops = 0;
    for (int place = 0; place < PLACES; place++) {
      final Scenario story = new Scenario(place + 1, 1);
      final SimMember sole = story.member(0);
      fill(story, sole, 0);
      restart(story, sole); // Otherwise the latest data would be read from memory.
      damage(story, sole, (place + 0.5) / PLACES);
      reading.read(story, sole);
      final Throwable failure = sole.lastFailure();
      if (failure != null) {
        stops++;
        assertThat(failure.getMessage()).contains("damaged store: ").contains(".seg, byte ");
        restart(story, sole);
      }
      story.healAndAgree();
      for (int i = 0; i < KEYS; i++) {
        final List<KeyValue> found = story.await(story.get(sole, key(i))).kvs();
        assertThat(found).hasSize(1);
        assertThat(found.get(0).getValue()).isEqualTo(value(i));
      }
    }
    return stops;
  }

  /** The leader must treat this as damage, not as a network error to be retried. */
  @Test
  void aLeaderThatCannotReadItsSnapshotStops() throws IOException {
    final Scenario story = new Scenario(11, 3);
    final SimMember behind = story.follower();
    behind.crash(false);
    // Smaller values could still be in the block cache, since the start reads them.
    story.await(
        story.beginPutOf(story.leader(), "large", KvClient.bytes("value of ".repeat(2000))));
    fill(story, story.leader(), 0);
    for (SimMember member : story.world().members()) {
      if (member != behind) {
        member.crash(false);
        member.start();
      }
    }
    final SimMember leader = story.leader();
    story.put(leader, "more");
    damage(story, leader, 0.3);
    behind.start();
    story.await("the leader stops", () -> leader.lastFailure() != null);
    assertThat(Objects.requireNonNull(leader.lastFailure()).getMessage())
        .contains("damaged store: ");
    story.world().run(SimWorld.SECOND);
    story.healAndAgree();
  }

  private static void fill(Scenario story, SimMember at, int from) {
    for (int i = from; i < from + KEYS; i++) {
      story.await(story.beginPutOf(at, key(i), value(i)));
    }
    story.world().run(SimWorld.SECOND);
  }

  private static String key(int number) {
    return "k" + number;
  }

  private static ByteString value(int number) {
    return KvClient.bytes("value of " + number);
  }

  private static void restart(Scenario story, SimMember member) {
    member.crash(false);
    member.start();
    story.awaitLeader();
    story.world().run(SimWorld.SECOND);
  }

  /** Flips a bit of a live value in the largest store file: the first one after {@code place}. */
  private static void damage(Scenario story, SimMember member, double place) throws IOException {
    Path largest = null;
    byte[] content = {};
    for (Path file : member.disk().files()) {
      if (file.toString().endsWith(".seg")) {
        final byte[] synced = syncedContent(member, file);
        if (synced.length > content.length) {
          largest = file;
          content = synced;
        }
      }
    }
    // Superseded records lie between the values; nobody has to read those.
    final int value =
        new String(content, StandardCharsets.ISO_8859_1)
            .indexOf("value of ", (int) (place * content.length));
    assertThat(value).isPositive();
    member.damage(Objects.requireNonNull(largest), value * 8L + 3);
    assertThat(story.life(member).member()).isNotNull();
  }

  private static byte[] syncedContent(SimMember member, Path file) throws IOException {
    try (DiskFile open = member.disk().open(file, false)) {
      final long length = Math.min(open.size(), member.disk().durableBytes(file));
      final ByteBuffer content = ByteBuffer.allocate((int) length);
      open.read(content, 0);
      return content.array();
    }
  }
}
