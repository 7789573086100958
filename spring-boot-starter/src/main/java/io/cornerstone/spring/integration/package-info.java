/**
 * Spring Integration's locks, leader election and metadata store.
 *
 * <h2>Locks</h2>
 *
 * <p>A key is a string, a number, a UUID or an enum constant. The registry can be injected as
 * {@code LockRegistry<DistributedLock>}. A time to live frees the lock for other processes; threads
 * of the same process still wait for {@code unlock}.
 *
 * <p>The registry is an {@code ExpirableLockRegistry} and a {@code RenewableLockRegistry}. Sessions
 * renew themselves, so {@code renewLock} only starts a time to live again, and throws {@link
 * IllegalStateException} if the lock was lost. After {@code setRenewalTaskScheduler}, times to live
 * have no effect.
 *
 * <h2>Leaders</h2>
 *
 * <p>The application does not campaign if it has a {@code LockRegistryLeaderInitiator}, or the
 * {@code LeaderInitiator} for ZooKeeper or Hazelcast. After {@code Context.yield()} and at
 * shutdown, the successor is elected when the listeners of {@code OnRevokedEvent} have returned. By
 * default, a leader that is cut off gets that event up to a second before its session can expire.
 */
@NullMarked
package io.cornerstone.spring.integration;

import org.jspecify.annotations.NullMarked;
