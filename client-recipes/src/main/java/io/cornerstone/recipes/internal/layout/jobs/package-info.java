/** The stored values of a scheduled job, and the view that is read from them. Pure. */
@NullMarked
package io.cornerstone.recipes.internal.layout.jobs;

import org.jspecify.annotations.NullMarked;
