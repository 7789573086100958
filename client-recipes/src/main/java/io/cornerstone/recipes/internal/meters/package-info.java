/** Plumbing that measures holds, handlers and queues for observers. Not API. */
@NullMarked
package io.cornerstone.recipes.internal.meters;

import org.jspecify.annotations.NullMarked;
