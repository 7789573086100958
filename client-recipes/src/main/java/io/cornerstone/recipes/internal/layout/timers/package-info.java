/** The stored state of a timer, and its changes. Pure. */
@NullMarked
package io.cornerstone.recipes.internal.layout.timers;

import org.jspecify.annotations.NullMarked;
