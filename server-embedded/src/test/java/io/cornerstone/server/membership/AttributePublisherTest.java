package io.cornerstone.server.membership;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import io.cornerstone.protocol.wire.Member;
import io.cornerstone.server.apply.CommandKind;
import io.cornerstone.server.apply.Outcome;
import io.cornerstone.server.auth.Identity;
import io.cornerstone.server.raft.RaftStatus;
import io.cornerstone.server.raft.Role;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import org.junit.jupiter.api.Test;

class AttributePublisherTest {
  private final List<Member> members = new ArrayList<>();
  private final CompletableFuture<Void> caughtUp = new CompletableFuture<>();
  private final ClusterMember member = new Follower();
  private final AttributePublisher publisher =
      new AttributePublisher(member, "a", List.of("url"), Duration.ofSeconds(1));

  /** After a crash, the log repeats the publication of an earlier start. */
  @Test
  void aPublicationFromTheLogOrASnapshotCountsAsSoonAsTheMemberHasCaughtUp() {
    publisher.leaderIs(member.raftStatus());

    members.add(Member.newBuilder().setID(1).setName("a").addClientURLs("url").build());
    publisher.membersChanged();
    assertThat(publisher.published()).isNotDone();

    caughtUp.complete(null);
    assertThat(publisher.published()).isCompleted();
  }

  /** Its proposals get no answer, and no time passes. */
  private final class Follower implements ClusterMember {
    @Override
    public long memberId() {
      return 1;
    }

    @Override
    public List<Member> members() {
      return members;
    }

    @Override
    public RaftStatus raftStatus() {
      return new RaftStatus(1, Role.FOLLOWER, 1, 2, 0, 0);
    }

    @Override
    public CompletableFuture<Progress> progress() {
      throw new UnsupportedOperationException();
    }

    @Override
    public <T> CompletableFuture<T> read(boolean linearizable, Supplier<T> computation) {
      assertThat(linearizable).isTrue();
      return caughtUp.thenApply(done -> computation.get());
    }

    @Override
    public CompletableFuture<Outcome> propose(
        CommandKind kind, ByteString payload, Identity identity) {
      return new CompletableFuture<>();
    }

    @Override
    public void schedule(Duration delay, Runnable task) {
      if (delay.isZero()) {
        task.run();
      }
    }
  }
}
