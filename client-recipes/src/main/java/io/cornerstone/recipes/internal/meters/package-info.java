/** Plumbing that measures waits and holds for observers. Not API. */
@NullMarked
package io.cornerstone.recipes.internal.meters;

import org.jspecify.annotations.NullMarked;
