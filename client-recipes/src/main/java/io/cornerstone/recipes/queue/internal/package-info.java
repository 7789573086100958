/** What our own workers may do with a queue, and users may not. Not API. */
@NullMarked
package io.cornerstone.recipes.queue.internal;

import org.jspecify.annotations.NullMarked;
