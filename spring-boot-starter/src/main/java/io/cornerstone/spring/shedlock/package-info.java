/**
 * ShedLock's locks in the cluster.
 *
 * <p>{@link io.cornerstone.spring.shedlock.CornerstoneLockProvider} explains how a lock ends. It
 * also supports durations below a second. The lease of a lock lasts at least two seconds, and
 * starts again when the cluster elects a leader.
 */
@NullMarked
package io.cornerstone.spring.shedlock;

import org.jspecify.annotations.NullMarked;
