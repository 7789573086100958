/** Locks of the cluster that belong to a thread, and are reentrant. Not API. */
@NullMarked
package io.cornerstone.recipes.lock.internal.thread;

import org.jspecify.annotations.NullMarked;
