/**
 * Takes items from a queue. {@code Takers} serves the callers of one process, {@code Claims} reads
 * the front of the queue, and a {@code ClaimChain} takes the first items that are still free. Not
 * API.
 */
@NullMarked
package io.cornerstone.recipes.queue.internal.take;

import org.jspecify.annotations.NullMarked;
