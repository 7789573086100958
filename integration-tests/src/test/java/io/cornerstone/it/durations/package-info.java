/** Passes the largest durations to each public method that takes one. */
@NullMarked
package io.cornerstone.it.durations;

import org.jspecify.annotations.NullMarked;
