package io.cornerstone.testkit.cluster;

import java.util.List;

/** The members of a cluster, as one kind of backend starts them. */
interface MemberGroup extends AutoCloseable {
  /** Returns the members with which the cluster starts. */
  List<? extends TestMember> members();

  /** Creates a further member, which is not started; see {@link TestMember#join}. */
  default TestMember create() {
    throw TestMember.cannot("the backend of the cluster", Capability.START);
  }

  /** Stops all members, and deletes their data. Idempotent. */
  @Override
  void close();
}
