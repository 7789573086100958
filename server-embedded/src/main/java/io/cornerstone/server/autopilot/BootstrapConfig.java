package io.cornerstone.server.autopilot;

import java.util.List;

/**
 * The value that forming agrees on.
 *
 * @param founders the first voters; empty if the cluster was not formed by its instances
 */
public record BootstrapConfig(long clusterId, List<MemberInfo> founders) {
  /** No cluster. */
  public static final BootstrapConfig NONE = new BootstrapConfig(0, List.of());

  public BootstrapConfig {
    founders = List.copyOf(founders);
  }

  public boolean exists() {
    return clusterId != 0;
  }
}
