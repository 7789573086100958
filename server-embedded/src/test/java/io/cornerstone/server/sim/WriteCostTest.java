package io.cornerstone.server.sim;

import static org.assertj.core.api.Assertions.assertThat;

import io.cornerstone.server.raft.Message;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Counts what a single write costs three idle members. */
class WriteCostTest {
  private static final int WRITES = 301;

  private final Scenario story = new Scenario(1, 3);
  private final AtomicInteger count = new AtomicInteger();

  @Test
  void eachFollowerGetsAnAppendAndACommitIndexAndAnswersOnce() {
    story
        .world()
        .network()
        .observe((member, message) -> {
          if (!(message instanceof Message.Heartbeat
              || message instanceof Message.HeartbeatResponse)) {
            count.incrementAndGet();
          }
        });
    assertThat(medianOfWritesAt(story.leader())).isEqualTo(6);
    assertThat(medianOfWritesAt(story.follower())).isEqualTo(7);
  }

  @Test
  void theMemoryBudgetIsComputedAboutOnceForEachTurnOfRaft() {
    for (SimMember member : story.world().members()) {
      story
          .running(member)
          .limits()
          .memory()
          .lendTo(() -> {
            count.incrementAndGet();
            return 0;
          });
    }
    assertThat(medianOfWritesAt(story.follower())).isLessThanOrEqualTo(20);
  }

  /** The median leaves out the writes that coincide with a tick. */
  private int medianOfWritesAt(SimMember member) {
    final int[] counts = IntStream.range(0, WRITES).map(i -> countOfWriteAt(member)).toArray();
    return IntStream.of(counts).sorted().toArray()[WRITES / 2];
  }

  private int countOfWriteAt(SimMember member) {
    story.world().run(SimWorld.SECOND / 7);
    count.set(0);
    final long revision = story.put(member, "k");
    story.await(
        "all members have applied it",
        () ->
            story.world().members().stream()
                .allMatch(one -> story.life(one).probe().store().currentRevision() == revision));
    return count.get();
  }
}
