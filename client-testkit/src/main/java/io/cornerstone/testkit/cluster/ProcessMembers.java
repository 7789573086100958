package io.cornerstone.testkit.cluster;

import io.cornerstone.testkit.cluster.process.ProcessCluster;
import io.cornerstone.testkit.host.Fronts;
import io.cornerstone.testkit.host.MemberAddress;
import io.cornerstone.testkit.wire.Lanes;
import java.util.List;
import java.util.OptionalInt;

/** The members of a cluster that are child processes. */
final class ProcessMembers implements MemberGroup {
  private final Fronts fronts;
  private final ProcessCluster cluster;
  private final List<ProcessMember> members;

  /** Starts the members, and waits until they serve clients. */
  ProcessMembers(ServerBinary binary, TestClusterConfig config, Lanes lanes) {
    this.fronts = new Fronts(lanes);
    try {
      this.cluster =
          ProcessCluster.start(
              binary, config.members(), config.programFlags(), address -> settled(address, config));
    } catch (RuntimeException e) {
      fronts.close();
      throw e;
    }
    this.members = cluster.members().stream().map(ProcessMember::new).toList();
  }

  private MemberAddress settled(MemberAddress address, TestClusterConfig config) {
    OptionalInt port = config.clientPortOf(address.name());
    return config.linkFaults()
        ? fronts.beforeBothPorts(address, port.orElse(0))
        : address.withClientPort(port.orElse(address.clientPort()));
  }

  @Override
  public List<ProcessMember> members() {
    return members;
  }

  @Override
  public TestMember create() {
    return new ProcessMember(cluster.prepare());
  }

  @Override
  public void close() {
    try {
      cluster.close();
    } finally {
      fronts.close();
    }
  }
}
