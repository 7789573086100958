/**
 * The stored values of a scheduled job. {@code JobState} decides each change, and {@code JobView}
 * is what users and tools read from them. Pure.
 */
@NullMarked
package io.cornerstone.recipes.job.internal.layout;

import org.jspecify.annotations.NullMarked;
