package io.cornerstone.testkit.cluster;

import io.cornerstone.internal.net.Endpoints;
import java.util.List;

/** The members of a cluster that was already running, and that continues to run. */
record RemoteMembers(List<String> endpoints) implements MemberGroup {
  RemoteMembers {
    Endpoints.requireWholeLogins(endpoints); // Each part becomes the name of a member.
  }

  @Override
  public List<RemoteMember> members() {
    return endpoints.stream().map(RemoteMember::new).toList();
  }

  @Override
  public void close() {}
}
