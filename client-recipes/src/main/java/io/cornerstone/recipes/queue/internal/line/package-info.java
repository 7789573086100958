/**
 * The line in which the consumers of a queue wait for items. {@link
 * io.cornerstone.recipes.queue.internal.line.TakerLine} is the entry.
 */
@NullMarked
package io.cornerstone.recipes.queue.internal.line;

import org.jspecify.annotations.NullMarked;
