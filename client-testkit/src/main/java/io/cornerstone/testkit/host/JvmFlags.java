package io.cornerstone.testkit.host;

import io.cornerstone.server.LimitConfig;
import io.cornerstone.server.RaftConfig;
import io.cornerstone.server.ServerConfig;
import io.cornerstone.server.StorageConfig;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** The flags of etcd that also configure members in this JVM. All have a number as their value. */
public final class JvmFlags {
  private static final String HEARTBEAT = "--heartbeat-interval";
  private static final String ELECTION = "--election-timeout";
  private static final String SNAPSHOT_COUNT = "--snapshot-count";
  private static final String CATCH_UP = "--snapshot-catchup-entries";
  private static final String QUOTA = "--quota-backend-bytes";
  private static final String TXN_OPS = "--max-txn-ops";
  private static final String REQUEST_BYTES = "--max-request-bytes";

  private static final Set<String> KNOWN =
      Set.of(HEARTBEAT, ELECTION, SNAPSHOT_COUNT, CATCH_UP, QUOTA, TXN_OPS, REQUEST_BYTES);

  private final Map<String, Long> values = new HashMap<>();

  private JvmFlags(List<String> flags) {
    for (String flag : flags) {
      values.put(name(flag), Long.valueOf(flag.substring(flag.indexOf('=') + 1)));
    }
  }

  private static String name(String flag) {
    return flag.split("=", 2)[0];
  }

  public static Optional<String> firstUnknown(List<String> flags) {
    return flags.stream().filter(flag -> !KNOWN.contains(name(flag))).findFirst();
  }

  /** Returns the configuration with the values of these flags. */
  public static ServerConfig apply(List<String> flags, ServerConfig config) {
    JvmFlags given = new JvmFlags(flags);
    RaftConfig raft = config.raft();
    StorageConfig storage = config.storage();
    LimitConfig limits = config.limits();
    return config
        .withRaft(
            raft.withTiming(
                Duration.ofMillis(given.or(HEARTBEAT, raft.heartbeatInterval().toMillis())),
                Duration.ofMillis(given.or(ELECTION, raft.electionTimeout().toMillis()))))
        .withStorage(
            storage
                .withQuotaBytes(given.or(QUOTA, storage.quotaBytes()))
                .withSnapshotCount(given.or(SNAPSHOT_COUNT, storage.snapshotCount()))
                .withSnapshotCatchUpEntries(given.or(CATCH_UP, storage.snapshotCatchUpEntries())))
        .withLimits(
            limits
                .withTxnOpsMax((int) given.or(TXN_OPS, limits.txnOpsMax()))
                .withRequestBytesMax((int) given.or(REQUEST_BYTES, limits.requestBytesMax())));
  }

  /** Returns the value of a flag. As in etcd, 0 stands for the default. */
  private long or(String name, long byDefault) {
    long value = values.getOrDefault(name, 0L);
    return value == 0 ? byDefault : value;
  }
}
