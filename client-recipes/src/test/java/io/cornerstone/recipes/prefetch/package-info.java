/** Workers of queues and timers with a prefetch, on a simulated cluster. */
@NullMarked
package io.cornerstone.recipes.prefetch;

import org.jspecify.annotations.NullMarked;
