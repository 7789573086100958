package io.cornerstone.cli.settings;

import io.cornerstone.cli.flags.Flag;
import io.cornerstone.cli.flags.FlagGroup;
import io.cornerstone.cli.flags.FlagTable;
import io.cornerstone.cli.flags.FlagType;
import java.net.URI;
import java.time.Duration;
import java.util.List;

/** Flags for the member itself: name, storage, listeners and limits. */
public final class MemberFlags {
  private static final String NO_PAGE_FILE = "the store does not use bbolt and has no free list";
  private static final FlagTable TABLE = new FlagTable();
  private static final FlagGroup IN_MEMBER = new FlagGroup(TABLE, Flag.Group.MEMBER);

  public static final Flag<String> NAME =
      IN_MEMBER.works("name", FlagType.nonEmpty(), "default", "Name of this member.");

  public static final Flag<String> DATA_DIR =
      IN_MEMBER.works(
          "data-dir", FlagType.nonEmpty(), "${name}.etcd", "Path of the data directory.");

  static final Flag<String> WAL_DIR =
      IN_MEMBER.works(
          "wal-dir",
          FlagType.TEXT,
          "",
          "Path of a separate directory for the log; default: inside the data directory.");

  public static final Flag<Long> SNAPSHOT_COUNT =
      IN_MEMBER.works(
          "snapshot-count",
          FlagType.number(0, Long.MAX_VALUE, "entries"),
          "10000",
          "Number of applied entries after which the log is compacted; 0 means the default.");

  public static final Flag<Long> SNAPSHOT_CATCHUP_ENTRIES =
      IN_MEMBER.works(
          "snapshot-catchup-entries",
          FlagType.number(0, Long.MAX_VALUE, "entries"),
          "5000",
          "Number of compacted entries to keep for slow followers; 0 means the default.");

  public static final Flag<Long> HEARTBEAT_INTERVAL =
      IN_MEMBER.works(
          "heartbeat-interval",
          FlagType.number(0, Long.MAX_VALUE, "milliseconds"),
          "100",
          "Interval between the heartbeats of a leader, in milliseconds.");

  static final Flag<Long> ELECTION_TIMEOUT =
      IN_MEMBER.works(
          "election-timeout",
          FlagType.number(0, Long.MAX_VALUE, "milliseconds"),
          "1000",
          "Election timeout in milliseconds; at least five heartbeat intervals, at most"
              + " 50000.");

  static final Flag<Boolean> INITIAL_ELECTION_TICK_ADVANCE =
      IN_MEMBER.works(
          "initial-election-tick-advance",
          FlagType.SWITCH,
          "true",
          "Shorten the first election timeout after a start, once a quorum is reachable.");

  static final Flag<List<URI>> LISTEN_PEER_URLS =
      IN_MEMBER.works(
          "listen-peer-urls",
          FlagType.LISTEN_URLS,
          "http://localhost:2380",
          "URLs to listen on for other members, separated by commas.");

  public static final Flag<List<URI>> LISTEN_CLIENT_URLS =
      IN_MEMBER.works(
          "listen-client-urls",
          FlagType.CLIENT_LISTEN_URLS,
          "http://localhost:2379",
          "URLs to listen on for clients, separated by commas; unix://path is a socket file.");

  static final Flag<List<URI>> LISTEN_CLIENT_HTTP_URLS =
      IN_MEMBER.works(
          "listen-client-http-urls",
          FlagType.EXTRA_LISTEN_URLS,
          "",
          "URLs to listen on for HTTP clients only; the other client URLs then serve gRPC only.");

  static {
    IN_MEMBER.accepts(
        "max-snapshots",
        FlagType.number(0, Long.MAX_VALUE, "files"),
        "5",
        "Maximum number of snapshot files to keep.",
        "no snapshot files are kept");
    IN_MEMBER.accepts(
        "max-wals",
        FlagType.number(0, Long.MAX_VALUE, "files"),
        "5",
        "Maximum number of log files to keep.",
        "snapshot-catchup-entries determines how much of the log is kept");
    IN_MEMBER.refuses(
        "memory-mlock",
        FlagType.SWITCH,
        "false",
        "Lock memory, so that it is not swapped out.",
        "a JVM cannot lock its memory; disable swap instead");
  }

  public static final Flag<Long> QUOTA_BACKEND_BYTES =
      IN_MEMBER.works(
          "quota-backend-bytes",
          FlagType.number(Long.MIN_VALUE, Long.MAX_VALUE, "bytes"),
          "0",
          "Maximum size of the store in bytes; 0 means 2 GiB, a negative value means no limit.");

  static final Flag<Long> MEMORY_BUDGET_BYTES =
      IN_MEMBER.works(
          "memory-budget-bytes",
          FlagType.number(0, Long.MAX_VALUE, "bytes"),
          "0",
          "Memory for the key index, log, caches and responses; 0 derives it from the heap. Not in etcd.");

  static {
    IN_MEMBER.accepts(
        "backend-bbolt-freelist-type",
        FlagType.setting("map", "array"),
        "map",
        "Type of the free list in the database file.",
        NO_PAGE_FILE);
    IN_MEMBER.accepts(
        "backend-batch-interval",
        FlagType.duration(),
        "0",
        "Maximum time before the store is synced.",
        "the store syncs after 100 ms or 10,000 changes; the log has the rest");
    IN_MEMBER.accepts(
        "backend-batch-limit",
        FlagType.number(0, Long.MAX_VALUE, "operations"),
        "0",
        "Maximum number of operations before the store is synced.",
        "the store syncs after 100 ms or 10,000 changes; the log has the rest");
  }

  static final Flag<Long> MAX_TXN_OPS =
      IN_MEMBER.works(
          "max-txn-ops",
          FlagType.number(1, Integer.MAX_VALUE, "operations"),
          "128",
          "Maximum number of operations in a transaction.");

  static final Flag<Long> MAX_REQUEST_BYTES =
      IN_MEMBER.works(
          "max-request-bytes",
          FlagType.number(1, Integer.MAX_VALUE, "bytes"),
          "1572864",
          "Maximum size of a client request in bytes.");

  static final Flag<Long> MAX_CONCURRENT_STREAMS =
      IN_MEMBER.works(
          "max-concurrent-streams",
          FlagType.number(1, 0xffffffffL, "streams"),
          "4294967295",
          "Maximum number of concurrent calls on a client connection.");

  public static final Flag<Duration> GRPC_KEEPALIVE_MIN_TIME =
      IN_MEMBER.works(
          "grpc-keepalive-min-time",
          FlagType.duration(),
          "5s",
          "Minimum interval between pings of a client; one that pings more often is disconnected.");

  static final Flag<Duration> GRPC_KEEPALIVE_INTERVAL =
      IN_MEMBER.works(
          "grpc-keepalive-interval",
          FlagType.duration(),
          "2h",
          "Idle time before the server pings a client; at least 10s; 0 disables pings.");

  static final Flag<Duration> GRPC_KEEPALIVE_TIMEOUT =
      IN_MEMBER.works(
          "grpc-keepalive-timeout",
          FlagType.duration(),
          "20s",
          "Time to wait for the answer to a ping before the connection is closed.");

  public static final Flag<Boolean> SOCKET_REUSE_PORT =
      IN_MEMBER.works(
          "socket-reuse-port",
          FlagType.SWITCH,
          "false",
          "Set SO_REUSEPORT, so that several processes can listen on the same port.");

  static {
    IN_MEMBER.accepts(
        "socket-reuse-address",
        FlagType.SWITCH,
        "false",
        "Set SO_REUSEADDR, so that a port that was just released can be used at once.",
        "SO_REUSEADDR is always set");
  }

  static final Flag<Boolean> ENABLE_GRPC_GATEWAY =
      IN_MEMBER.works(
          "enable-grpc-gateway", FlagType.SWITCH, "true", "Serve the JSON gateway under /v3/.");

  static {
    IN_MEMBER.accepts(
        "raft-read-timeout",
        FlagType.duration(),
        "5s",
        "Read timeout of connections between members.",
        "pings between members detect dead connections");
    IN_MEMBER.accepts(
        "raft-write-timeout",
        FlagType.duration(),
        "5s",
        "Write timeout of connections between members.",
        "pings between members detect dead connections");
  }

  private MemberFlags() {}

  static FlagTable table() {
    return TABLE;
  }
}
