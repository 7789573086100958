/** Runs each recipe of the coordinator through the events of a bad day. */
@NullMarked
package io.cornerstone.recipes.badday;

import org.jspecify.annotations.NullMarked;
