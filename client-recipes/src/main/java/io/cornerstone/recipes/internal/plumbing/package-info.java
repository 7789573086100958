/** Plumbing that all recipes share: owners of state, retries, waits and listeners. Not API. */
@NullMarked
package io.cornerstone.recipes.internal.plumbing;

import org.jspecify.annotations.NullMarked;
