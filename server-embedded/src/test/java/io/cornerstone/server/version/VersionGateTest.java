package io.cornerstone.server.version;

import static io.cornerstone.server.apply.CommandKind.COMPACT;
import static io.cornerstone.server.apply.CommandKind.PUT;
import static io.cornerstone.server.apply.CommandKind.VERSION_RAISE;
import static java.util.concurrent.CompletableFuture.completedFuture;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.ByteString;
import io.cornerstone.protocol.wire.Member;
import io.cornerstone.server.apply.CommandKind;
import io.cornerstone.server.apply.Outcome;
import io.cornerstone.server.auth.Identity;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

/** Member 1 proposes. Members 2 and 3 are voters too, and 4 is a learner. */
class VersionGateTest {
  private final KnownVersions known =
      new KnownVersions(new Program(2, kind -> kind == COMPACT ? 2 : 1));
  private final VersionGate gate = new VersionGate(known, new Self());
  private final Map<Long, Integer> running = new HashMap<>(Map.of(2L, 2, 3L, 2, 4L, 2));
  private final Set<Long> marked = new HashSet<>();
  private final List<CommandKind> log = new ArrayList<>();
  private boolean haveNames = true;
  private Runnable afterCheck = () -> {};
  private CompletableFuture<Outcome> applied =
      completedFuture(new Outcome(null, null, 1, List.of()));

  @Test
  void aCommandOfTheClusterVersionNeedsNoPeer() {
    running.clear();
    assertThat(propose(PUT)).isCompleted();
    assertThat(log).containsExactly(PUT);
    assertThat(marked).isEmpty();
  }

  @Test
  void theFirstLaterCommandMarksAllMembersAndRaisesTheVersion() {
    assertThat(propose(COMPACT)).isCompleted();
    assertThat(propose(COMPACT)).isCompleted();
    assertThat(marked).containsOnly(1L, 2L, 3L, 4L);
    assertThat(log).containsExactly(VERSION_RAISE, COMPACT, COMPACT);
  }

  @Test
  void anOlderLearnerPreventsIt() {
    known.peerRuns(4, 2); // Before it went back.
    running.put(4L, 1);
    assertRefused("member m4 (4) has version 1");
    assertThat(marked).isEmpty();
  }

  @Test
  void aMemberWithoutANameIsShownByItsUrlWithoutTheLogin() {
    haveNames = false;
    running.put(4L, 1);
    assertRefused("member http://host:4 (4) has version 1");
  }

  @Test
  void anUnreachableMemberKeepsItsLastKnownVersion() {
    running.remove(3L);
    assertRefused("member m3 (3) does not answer, and its version is unknown");
    known.peerRuns(3, 1);
    assertRefused("member m3 (3) has version 1");
    assertThat(marked).isEmpty();
    known.peerRuns(3, 2);
    assertThat(propose(COMPACT)).isCompleted();
    assertThat(marked).containsOnly(1L, 2L, 4L);
  }

  @Test
  void aQuorumOfVotersMustAnswer() {
    known.peerRuns(2, 2);
    known.peerRuns(3, 2);
    running.keySet().retainAll(Set.of(4L));
    assertRefused("member m2 (2) does not answer, and the others are no quorum");
    assertThat(marked).isEmpty();
  }

  @Test
  void aMemberThatGoesBackAfterTheCheckPreventsIt() {
    afterCheck = () -> running.put(3L, 1);
    assertRefused("member m3 (3) has version 1");
  }

  @Test
  void aMemberThatStopsAfterTheCheckPreventsIt() {
    afterCheck = () -> running.remove(3L);
    assertRefused("member m3 (3) has stopped answering");
  }

  @Test
  void aCommandThatIsCancelledDuringTheRaiseIsNotProposed() {
    applied = new CompletableFuture<>();
    propose(COMPACT).cancel(false);
    applied.complete(new Outcome(null, null, 1, List.of()));
    assertThat(log).containsExactly(VERSION_RAISE);
  }

  private void assertRefused(String reason) {
    assertThatThrownBy(() -> propose(COMPACT).join())
        .cause()
        .isInstanceOf(NotCapableException.class)
        .hasMessage(
            "etcdserver: not capable: the request needs version 2 on all members, but " + reason);
    assertThat(log).isEmpty();
  }

  private CompletableFuture<Outcome> propose(CommandKind kind) {
    return gate.propose(
        kind,
        ByteString.EMPTY,
        Identity.NONE,
        (proposed, payload, identity) -> {
          log.add(proposed);
          return applied;
        });
  }

  private final class Self implements VersionedMember {
    @Override
    public long memberId() {
      return 1;
    }

    @Override
    public int clusterVersion() {
      return log.contains(VERSION_RAISE) ? 2 : 1;
    }

    @Override
    public <T> CompletableFuture<T> begin() {
      return new CompletableFuture<>();
    }

    @Override
    public CompletableFuture<List<Member>> members() {
      final List<Member> members = new ArrayList<>();
      for (int id = 1; id <= 4; id++) {
        final Member.Builder member = Member.newBuilder().setID(id).setIsLearner(id == 4);
        member.setName(haveNames ? "m" + id : "").addPeerURLs("http://anna:hidden@host:" + id);
        members.add(member.build());
      }
      return completedFuture(members);
    }

    @Override
    public CompletableFuture<Integer> ask(long member, int mark) {
      if (mark > Program.FIRST) {
        afterCheck.run();
      }
      final Integer version = running.get(member);
      if (version == null) {
        return CompletableFuture.failedFuture(new IOException("unreachable"));
      }
      if (mark > Program.FIRST && mark <= version) {
        marked.add(member);
      }
      return completedFuture(version);
    }

    @Override
    public CompletableFuture<Void> mark(int version) {
      marked.add(1L);
      return CompletableFuture.allOf();
    }
  }
}
