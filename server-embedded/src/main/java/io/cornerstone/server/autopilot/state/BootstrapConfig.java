package io.cornerstone.server.autopilot.state;

import io.cornerstone.server.autopilot.cluster.MemberInfo;
import java.util.List;

/**
 * Describes the start of a cluster. The instances agree on it when they form one.
 *
 * @param founders the first voters; may be empty in an instance that has joined later
 */
public record BootstrapConfig(long clusterId, List<MemberInfo> founders, Origin origin) {
  /** This stands for no cluster. */
  public static final BootstrapConfig NONE = new BootstrapConfig(0, List.of());

  public BootstrapConfig {
    founders = List.copyOf(founders);
  }

  public BootstrapConfig(long clusterId, List<MemberInfo> founders) {
    this(clusterId, founders, Origin.NONE);
  }

  public boolean exists() {
    return clusterId != 0;
  }

  public boolean hasFounder(long id) {
    return MemberInfo.contains(founders, id);
  }
}
