/** Chooses the ranges that a read of a queue covers, and watches the ranges that it leaves out. */
@NullMarked
package io.cornerstone.recipes.queue.internal.scan;

import org.jspecify.annotations.NullMarked;
