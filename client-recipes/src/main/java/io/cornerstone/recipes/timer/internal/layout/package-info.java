/**
 * The stored state of a timer. {@code TimerState} has its format and decides each change, while the
 * keys are in {@code recipes.internal.layout}. Pure.
 */
@NullMarked
package io.cornerstone.recipes.timer.internal.layout;

import org.jspecify.annotations.NullMarked;
