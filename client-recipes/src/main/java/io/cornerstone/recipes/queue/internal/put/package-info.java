/**
 * Adds items to a queue, and cancels them. {@code Producer} collects the puts, {@code Admission}
 * reads their position and the room in the queue, and a {@code PutBatch} stores them. Not API.
 */
@NullMarked
package io.cornerstone.recipes.queue.internal.put;

import org.jspecify.annotations.NullMarked;
