package io.cornerstone.server.sim;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.cornerstone.protocol.EtcdError;
import io.cornerstone.protocol.wire.AlarmMember;
import io.cornerstone.protocol.wire.AlarmType;
import io.cornerstone.server.refusal.RefusedException;
import java.io.IOException;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

/** A member with corrupted data must be detected by the leader and by comparing hashes. */
class CorruptionCheckTest {
  private final SimWorld world = new SimWorld(1, 3);
  private final Scenario story = Scenario.in(world);

  private CompletableFuture<?> put(String key) {
    final CompletableFuture<?> result = story.beginPut(story.leader(), key, 0);
    world.run(SimWorld.SECOND);
    return result;
  }

  private void startAll() {
    world.members().forEach(SimMember::start);
    world.run(5 * SimWorld.SECOND);
  }

  /** Starts {@code last} after the others, so that it does not become the leader. */
  private void startAsLast(SimMember last) {
    world.members().stream().filter(member -> member != last).forEach(SimMember::start);
    world.run(5 * SimWorld.SECOND);
    last.start();
    world.run(5 * SimWorld.SECOND);
  }

  /** Stops all members and writes directly into the store of one. */
  private SimMember corruptOne() throws IOException {
    final SimMember victim = story.follower();
    world.members().forEach(member -> member.crash(false));
    victim.tamper("evil");
    return victim;
  }

  @Test
  void theLeaderRaisesAnAlarmForAMemberWithDifferentData() throws IOException {
    startAll();
    assertThat(put("a")).isCompleted();
    final SimMember victim = corruptOne();
    startAsLast(victim);
    assertThat(put("b")).isCompleted();
    world
        .members()
        .forEach(member ->
            story.running(member).maintenance().checkForCorruption(Duration.ofSeconds(10)));
    world.run(30 * SimWorld.SECOND);
    final AlarmMember alarm =
        AlarmMember.newBuilder().setMemberID(victim.id()).setAlarm(AlarmType.CORRUPT).build();
    for (SimMember member : world.members()) {
      assertThat(story.running(member).alarms()).containsExactly(alarm);
    }
    assertThatThrownBy(() -> put("c").join())
        .cause()
        .isInstanceOfSatisfying(
            RefusedException.class,
            refused -> assertThat(refused.error()).isEqualTo(EtcdError.CORRUPT));
  }

  @Test
  void comparingHashesFindsDifferentData() throws IOException {
    startAll();
    assertThat(put("a")).isCompleted();
    final SimMember victim = corruptOne();
    startAsLast(victim);
    assertThat(put("b")).isCompleted();
    final CompletableFuture<Void> compared = story.running(victim).maintenance().compareWithPeers();
    world.run(5 * SimWorld.SECOND);
    // The victim is ahead of the others by the injected write, so they cannot be compared yet.
    assertThat(compared).isCompleted();
    assertThat(put("c")).isCompleted();
    final CompletableFuture<Void> leaders =
        story.running(story.leader()).maintenance().compareWithPeers();
    world.run(5 * SimWorld.SECOND);
    assertThatThrownBy(leaders::join)
        .cause()
        .isInstanceOf(IOException.class)
        .hasMessageContaining("found data inconsistency")
        .hasMessageContaining(Long.toHexString(victim.id()));
  }

  @Test
  void equalDataRaisesNoAlarmDuringWrites() {
    startAll();
    world
        .members()
        .forEach(member ->
            story.running(member).maintenance().checkForCorruption(Duration.ofSeconds(1)));
    world.members().forEach(member -> story.running(member).maintenance().compactByRevisions(5));
    for (int i = 0; i < 20; i++) {
      assertThat(put("key" + i % 7)).isCompleted();
    }
    final CompletableFuture<Void> compared =
        story.running(world.members().get(0)).maintenance().compareWithPeers();
    world.run(400 * SimWorld.SECOND);
    assertThat(compared).isCompleted();
    assertThat(put("last")).isCompleted();
    world.run(5 * SimWorld.SECOND);
    for (SimMember member : world.members()) {
      assertThat(story.running(member).alarms()).isEmpty();
      assertThat(story.life(member).probe().store().compactRevision()).isEqualTo(16);
    }
  }

  @Test
  void aSoleMemberHasNothingToCompare() {
    final SimMember alone = world.members().get(0);
    alone.start();
    world.run(SimWorld.SECOND);
    final CompletableFuture<Void> compared = story.running(alone).maintenance().compareWithPeers();
    world.run(SimWorld.SECOND);
    assertThat(compared).isCompleted();
  }
}
