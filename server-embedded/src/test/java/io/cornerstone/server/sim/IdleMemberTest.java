package io.cornerstone.server.sim;

import static org.assertj.core.api.Assertions.assertThat;

import io.cornerstone.server.raft.Message;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** Counts the messages and timers of members in a minute without requests. */
class IdleMemberTest {
  /** Ten a second, on a clock that may be a hundredth fast. */
  private static final int TICKS = 607;

  /** The leader looks for expired leases twice a second. */
  private static final int SCANS = 122;

  private final Scenario story = new Scenario(1, 3);

  @Test
  void membersExchangeOnlyHeartbeats() {
    checkIdleMinute(2);
  }

  @Test
  void aMemberThatIsDownCostsNoMore() {
    story.world().run(5 * SimWorld.SECOND);
    story.follower().crash(false);
    checkIdleMinute(1);
  }

  private void checkIdleMinute(int followers) {
    final SimWorld world = story.world();
    world.run(10 * SimWorld.SECOND);
    final SimMember leader = story.leader();
    final Map<SimMember, Long> before = new HashMap<>();
    world.members().stream()
        .filter(member -> member.life() != null)
        .forEach(member -> before.put(member, firings(member)));
    final List<Message> sent = new ArrayList<>();
    world.network().observe((member, message) -> sent.add(message));
    world.run(60 * SimWorld.SECOND);

    assertThat(sent)
        .hasOnlyElementsOfTypes(Message.Heartbeat.class, Message.HeartbeatResponse.class);
    assertThat(sent.size()).as("messages").isLessThanOrEqualTo((2 + followers) * TICKS);
    before.forEach((member, start) ->
        assertThat(firings(member) - start)
            .as("timer firings")
            .isLessThanOrEqualTo(TICKS + (member.equals(leader) ? SCANS : 0)));
  }

  private long firings(SimMember member) {
    return story.life(member).scheduler().timerFirings();
  }
}
