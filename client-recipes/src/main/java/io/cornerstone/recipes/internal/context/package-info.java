/** Plumbing that tells which work a thread is in, and whether that work must stop. Not API. */
@NullMarked
package io.cornerstone.recipes.internal.context;

import org.jspecify.annotations.NullMarked;
