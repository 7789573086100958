/**
 * The locks and permits of a coordinator, on top of the asynchronous classes in {@code lock}. They
 * block a thread, or serve work without one through {@code AsyncLock}. Not part of the API.
 *
 * <h2>A lock</h2>
 *
 * <p>{@code Coordinator.lock} returns a {@code CoordinatedLock}, and sends no request. Its {@code
 * run} enters a {@code thread.ThreadLock}, which makes the lock reentrant and lets only one thread
 * of the process contend. That thread asks {@code ClusterLock}, which waits for a session and
 * acquires a {@code lock.Mutex} with it. The work then runs on the caller's thread, under an {@code
 * Acquisition}. {@code JointThreadLock} makes a thread the owner of several names, and {@code
 * DetachedHold} is a hold without a thread.
 *
 * <p>Locks wait in the cluster as elections do. {@code internal.contention} has those steps.
 */
@NullMarked
package io.cornerstone.recipes.lock.internal;

import org.jspecify.annotations.NullMarked;
