/**
 * The wait at a barrier, and the rounds of a double barrier. {@code Round} has all that one member
 * does between entering and leaving. Not API.
 */
@NullMarked
package io.cornerstone.recipes.sync.internal.barrier;

import org.jspecify.annotations.NullMarked;
