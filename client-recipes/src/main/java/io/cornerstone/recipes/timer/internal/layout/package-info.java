/** The stored state of a timer, and its changes. Pure. */
@NullMarked
package io.cornerstone.recipes.timer.internal.layout;

import org.jspecify.annotations.NullMarked;
