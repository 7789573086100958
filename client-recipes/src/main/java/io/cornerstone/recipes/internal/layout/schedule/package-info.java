/**
 * The stored text of a schedule, and the cron expressions in it. Jobs and timers share these, and
 * the rules for due times. Pure.
 */
@NullMarked
package io.cornerstone.recipes.internal.layout.schedule;

import org.jspecify.annotations.NullMarked;
