/** The stored values of a scheduled job, and the view that is read from them. Pure. */
@NullMarked
package io.cornerstone.recipes.job.internal.layout;

import org.jspecify.annotations.NullMarked;
