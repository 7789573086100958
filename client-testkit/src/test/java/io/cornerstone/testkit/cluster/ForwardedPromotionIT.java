package io.cornerstone.testkit.cluster;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.cornerstone.client.Client;
import io.cornerstone.client.cluster.Cluster;
import io.cornerstone.protocol.EtcdError;
import io.cornerstone.server.auth.Identity;
import io.cornerstone.server.member.RunningMember;
import io.cornerstone.testkit.fault.Fault;
import io.cornerstone.testkit.junit.WithCluster;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

class ForwardedPromotionIT {
  /** The call skips the follower's own check, like one whose user lost the role just after it. */
  @Test
  @WithCluster(members = 3, accessControl = true, needs = Capability.IN_JVM)
  void theCallerIsCheckedWhenThePromotionIsApplied(TestCluster cluster) {
    cluster.newClient("anna").close();
    cluster.awaitAllApplied();

    awaitRefusal(cluster, "anna", EtcdError.PERMISSION_DENIED);
    awaitRefusal(cluster, "root", EtcdError.MEMBER_NOT_LEARNER);
  }

  /** The followers commit and apply the addition while the leader waits for its disk. */
  @Test
  @WithCluster(members = 3, needs = Capability.DISK, flags = "--election-timeout=10000")
  void aLeaderThatLagsFindsANewLearner(TestCluster cluster) {
    try (Client client = Client.connect(cluster.awaitFollower().endpoint());
        Fault slow = cluster.faults().slowDisk(cluster.awaitLeader(), Duration.ofMillis(300))) {
      Cluster members = client.cluster().withTimeout(TestCluster.PATIENCE);
      long learner = members.memberAddLearner(List.of("http://127.0.0.1:1")).join().member().id();
      assertThatThrownBy(members.memberPromote(learner)::join)
          .hasMessageContaining(EtcdError.LEARNER_NOT_READY.message());
    }
  }

  /** Repeats the call, since an election on a busy machine causes other refusals. */
  private static void awaitRefusal(TestCluster cluster, String user, EtcdError error) {
    cluster.await(
        error + " for " + user,
        () -> {
          RunningMember follower = ((JvmMember) cluster.awaitFollower()).run().member();
          return follower
              .membership()
              .promote(
                  follower.raftStatus().leader(), new Identity(user, follower.access().revision()))
              .handle((done, failure) -> String.valueOf(failure).contains(error.message()))
              .join();
        });
  }
}
