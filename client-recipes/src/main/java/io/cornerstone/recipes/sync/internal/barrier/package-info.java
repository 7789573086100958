/** The wait at a barrier, and the rounds of a double barrier. Not API. */
@NullMarked
package io.cornerstone.recipes.sync.internal.barrier;

import org.jspecify.annotations.NullMarked;
