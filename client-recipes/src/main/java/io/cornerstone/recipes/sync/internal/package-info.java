/**
 * What a coordinator adds to the asynchronous barriers in {@code sync}: it remembers the rounds of
 * a double barrier in which a member has stopped waiting. The rounds themselves are in {@code
 * barrier}. Not part of the API.
 */
@NullMarked
package io.cornerstone.recipes.sync.internal;

import org.jspecify.annotations.NullMarked;
