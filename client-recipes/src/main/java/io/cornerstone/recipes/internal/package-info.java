/** Plumbing that all recipes share: owners of state, retries, timers and watches. Not API. */
@NullMarked
package io.cornerstone.recipes.internal;

import org.jspecify.annotations.NullMarked;
