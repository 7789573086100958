package io.cornerstone.cli.settings;

import io.cornerstone.cli.flags.FlagTable;

/**
 * All flags of the server, with etcd's names and defaults. Each is declared in the class of its
 * group.
 */
public final class ServerFlags {
  private static final FlagTable TABLE =
      FlagTable.of(
          MemberFlags.table(),
          ClusterFlags.table(),
          JoinFlags.table(),
          DiscoveryFlags.table(),
          TlsFlags.table(),
          SecurityFlags.table(),
          MonitoringFlags.table(),
          LogFlags.table(),
          MaintenanceFlags.table(),
          OtherFlags.table());

  private ServerFlags() {}

  public static FlagTable table() {
    return TABLE;
  }
}
