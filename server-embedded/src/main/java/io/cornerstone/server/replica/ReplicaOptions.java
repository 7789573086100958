package io.cornerstone.server.replica;

import java.time.Duration;

/**
 * Settings of the replica.
 *
 * @param memberName for log lines
 * @param slowApply a command that takes longer is logged
 * @param compactionKeysPerStep keys that one step of a compaction visits
 * @param compactionPause between two such steps
 * @param leaseGrace added to every lease when this member becomes the leader
 * @param quotaBytes the limit of the store's size; none unless positive
 * @param compactsWhenFull whether history is compacted when the store or the index is full
 */
public record ReplicaOptions(
    String memberName,
    Duration slowApply,
    int compactionKeysPerStep,
    Duration compactionPause,
    Duration leaseGrace,
    long quotaBytes,
    boolean compactsWhenFull) {}
