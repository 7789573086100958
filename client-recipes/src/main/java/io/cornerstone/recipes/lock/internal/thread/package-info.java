/**
 * Locks of the cluster that belong to a thread, and are reentrant. {@code ThreadLock} lets the
 * threads of a process contend, and {@code LockOwners} knows which of them hold. Not API.
 */
@NullMarked
package io.cornerstone.recipes.lock.internal.thread;

import org.jspecify.annotations.NullMarked;
