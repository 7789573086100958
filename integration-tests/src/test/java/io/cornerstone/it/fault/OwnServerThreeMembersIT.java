package io.cornerstone.it.fault;

import io.cornerstone.testkit.cluster.TestCluster;
import io.cornerstone.testkit.cluster.TestMember;
import io.cornerstone.testkit.junit.Isolation;
import io.cornerstone.testkit.junit.WithCluster;
import java.util.List;

/** Runs the tests against three Cornerstone members, of which two crash. */
@WithCluster(members = 3, isolation = Isolation.CLUSTER)
class OwnServerThreeMembersIT extends ThreeMembersContract {
  private final TestCluster cluster;

  OwnServerThreeMembersIT(TestCluster cluster) {
    this.cluster = cluster;
  }

  @Override
  List<String> endpoints() {
    return cluster.endpoints();
  }

  @Override
  void loseQuorum() {
    TestMember leader = cluster.awaitLeader();
    TestMember follower = cluster.awaitFollower();
    leader.kill();
    follower.kill();
  }

  @Override
  void heal() {
    cluster.restartAll();
  }
}
