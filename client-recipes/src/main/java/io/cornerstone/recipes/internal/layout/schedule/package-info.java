/** The stored text of a schedule, and the rules for due times of jobs and timers. Pure. */
@NullMarked
package io.cornerstone.recipes.internal.layout.schedule;

import org.jspecify.annotations.NullMarked;
