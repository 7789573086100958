package io.cornerstone.server.boot.firststart;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.cornerstone.protocol.wire.Member;
import io.cornerstone.server.datadir.InitialCluster;
import io.cornerstone.server.env.ThreadScheduler;
import io.cornerstone.server.membership.ServedCheck;
import io.cornerstone.server.peer.ClusterIntroduction;
import io.cornerstone.server.peer.EventLoops;
import io.cornerstone.server.version.Program;
import io.cornerstone.server.wal.Wal;
import java.io.IOException;
import java.net.URI;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** Which id a member takes at the URL of a removed founder, if a peer has missed the removal. */
class JoinPlanTest {
  private static final String URL = "http://127.0.0.1:1";
  private static final Member FOUNDER = Member.newBuilder().setID(1).addPeerURLs(URL).build();
  private static final Member SERVED = FOUNDER.toBuilder().addClientURLs(URL).build();
  private static final Member SUCCESSOR = FOUNDER.toBuilder().setID(2).build();
  private static final Member OTHER = Member.newBuilder().setID(3).build();

  @Test
  void takesTheNewIdWhateverALaggingPeerKnowsOfTheOldOne() throws IOException {
    assertThat(choose(answer(SERVED), answer(SUCCESSOR))).contains(2L);
    assertThat(choose(answer(FOUNDER), answer(SUCCESSOR))).contains(2L);
  }

  @Test
  void neverTakesTheIdOfARemovedFounder() throws IOException {
    assertThat(choose(answer(FOUNDER), answer(OTHER))).isEmpty();
  }

  @Test
  void aPeerThatHasMissedTheAdditionDoesNotPreventTheStart() throws IOException {
    assertThat(choose(answer(OTHER), answer(SUCCESSOR))).contains(2L);
  }

  @Test
  void asksAgainIfAPeerKnowsTheRemovalButNotTheAddition() throws IOException {
    assertThat(choose(answer(SERVED), answer(OTHER))).isEmpty();
  }

  @Test
  void aPeerThatWaitsForItsFirstSnapshotProvesNoRemoval() throws IOException {
    final ClusterIntroduction waiting = new ClusterIntroduction(7, List.of(), List.of());

    ServedCheck.checkFounder(
        new InitialCluster(new Wal.Metadata(7, 1), List.of(FOUNDER)), List.of(waiting));
    assertThat(choose(waiting, answer(FOUNDER))).contains(1L);
  }

  @Test
  void isRefusedIfNoAnswerHasTheNewId() {
    assertThatThrownBy(() -> choose(answer(SERVED)))
        .hasMessageContaining("member 1 has already been bootstrapped");
  }

  private static ClusterIntroduction answer(Member... members) {
    return new ClusterIntroduction(7, List.of(members), List.of(FOUNDER));
  }

  private static Optional<Long> choose(ClusterIntroduction... answers) throws IOException {
    final Map<String, List<URI>> members = Map.of("a", List.of(URI.create(URL)));
    try (EventLoops loops = EventLoops.start("a");
        ThreadScheduler scheduler = new ThreadScheduler((name, failure) -> {})) {
      return new JoinPlan("a", members, Program.CURRENT, loops, scheduler.serial("join"))
          .choose(List.of(answers), problem -> {})
          .map(cluster -> cluster.identity().memberId());
    }
  }
}
