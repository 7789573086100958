package io.cornerstone.server.sim;

import static org.assertj.core.api.Assertions.assertThat;

import io.cornerstone.protocol.wire.Member;
import io.cornerstone.server.auth.Identity;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.random.RandomGenerator;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Replaces the members of a cluster one by one during writes, including leaders: adds a learner,
 * promotes it and removes an old member. In the end all acknowledged writes must be present,
 * although no initial member is left.
 */
class ReplacedMembersTest {
  private final List<String> acknowledged = new ArrayList<>();

  @ParameterizedTest
  @ValueSource(longs = {1, 2, 3, 4})
  void everyMemberIsReplaced(long seed) {
    final Scenario story = new Scenario(seed, 3);
    final SimWorld world = story.world();
    final RandomGenerator random = world.random();
    final List<SimMember> founders = List.copyOf(world.members());
    world.run(10 * SimWorld.SECOND); // Changes are refused until all members are connected.
    for (SimMember founder : founders) {
      write(story);
      final SimMember joined = story.join("http://m" + world.members().size() + ":1");
      write(story);
      story.insist(
          "promote",
          () -> story.running(anyone(world)).membership().promote(joined.id(), Identity.NONE));
      story.insist(
          "remove",
          () -> story.running(anyone(world)).membership().remove(founder.id(), Identity.NONE));
      if (random.nextBoolean()) {
        founder.crash(random.nextBoolean()); // Possibly before it has learned of its removal.
        founder.start();
      }
      story.await("the removed one stops", () -> founder.life() == null);
      assertThat(founder.isRetired()).isTrue();
    }
    write(story);
    world.run(5 * SimWorld.SECOND);
    final List<SimMember> running =
        world.members().stream().filter(member -> member.life() != null).toList();
    assertThat(running).hasSize(3).doesNotContainAnyElementsOf(founders);
    for (SimMember member : running) {
      assertThat(story.running(member).members()).hasSize(3).noneMatch(Member::getIsLearner);
      for (String key : acknowledged) {
        assertThat(story.life(member).probe().store().range(KvClient.rangeOf(key)).kvs())
            .as(key)
            .hasSize(1);
      }
    }
  }

  private void write(Scenario story) {
    // More entries than the log keeps, so some members need snapshots.
    for (int i = 0; i < 30; i++) {
      final String key = "k" + acknowledged.size();
      story.insist(key, () -> story.beginPut(anyone(story.world()), key, 0));
      acknowledged.add(key);
    }
  }

  private static SimMember anyone(SimWorld world) {
    return Objects.requireNonNull(world.anyRunning());
  }
}
