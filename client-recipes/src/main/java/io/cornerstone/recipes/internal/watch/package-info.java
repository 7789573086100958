/** Plumbing that follows keys and ranges across compactions, restores and refusals. Not API. */
@NullMarked
package io.cornerstone.recipes.internal.watch;

import org.jspecify.annotations.NullMarked;
