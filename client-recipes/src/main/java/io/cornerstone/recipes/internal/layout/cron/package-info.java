/** Parses cron expressions and computes their times. Pure. */
@NullMarked
package io.cornerstone.recipes.internal.layout.cron;

import org.jspecify.annotations.NullMarked;
