package io.cornerstone.server.sim;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import io.cornerstone.server.apply.Outcome;
import io.cornerstone.server.env.MemoryBudget;
import io.cornerstone.server.member.MemberProbe;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

/** With the smallest memory budget, the log holds only a few large entries. */
class SlowFollowerTest {
  private static final int VALUE_BYTES = 300_000;

  private final Scenario story = withSmallestBudget();
  private final SimMember follower = story.follower();
  private int values;

  /** A snapshot has no results of commands, so the puts that it contains would time out. */
  @Test
  void aFollowerThatIsBehindByItsOwnWritesGetsEntries() {
    for (int round = 0; round < 2; round++) {
      stallDisk(SimWorld.SECOND);
      final List<CompletableFuture<Outcome>> puts = new ArrayList<>();
      for (int i = 0; i < 6; i++) {
        puts.add(story.beginPutOf(follower, "k", newValue()));
      }
      puts.forEach(put -> assertThat(story.await(put).error()).isNull());
    }
  }

  @Test
  void aFollowerThatStaysBehindDoesNotMakeTheLogGrow() {
    final SimMember leader = story.leader();
    stallDisk(20 * SimWorld.SECOND);
    for (int i = 0; i < 14; i++) {
      story.await(story.beginPutOf(leader, "k", newValue()));
    }
    story.world().run(SimWorld.SECOND);
    final MemberProbe probe = story.life(leader).probe();
    assertThat((probe.status().lastIndex() - probe.firstIndex() + 1) * VALUE_BYTES)
        .isLessThan(new MemoryBudget(MemoryBudget.BYTES_MIN).logBytes());
  }

  private ByteString newValue() {
    return ByteString.copyFrom(ByteBuffer.allocate(VALUE_BYTES).putInt(values++).array());
  }

  private void stallDisk(long nanos) {
    story.life(follower).scheduler().stall("disk", story.world().events().now() + nanos);
  }

  private static Scenario withSmallestBudget() {
    final SimWorld world = new SimWorld(1, 3);
    for (SimMember member : world.members()) {
      member.setBudget(MemoryBudget.BYTES_MIN);
      member.start();
    }
    return Scenario.in(world);
  }
}
