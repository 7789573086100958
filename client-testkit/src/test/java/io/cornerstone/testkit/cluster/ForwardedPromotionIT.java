package io.cornerstone.testkit.cluster;

import io.cornerstone.protocol.EtcdError;
import io.cornerstone.server.auth.Identity;
import io.cornerstone.server.member.RunningMember;
import io.cornerstone.testkit.junit.WithCluster;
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
