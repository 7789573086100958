/**
 * Counts the items of a queue, and finds out how long the oldest have waited. Producers check the
 * capacity with these counts, and observers and {@code cli} report them. Not API.
 */
@NullMarked
package io.cornerstone.recipes.queue.internal.count;

import org.jspecify.annotations.NullMarked;
