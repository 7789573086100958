/**
 * Follows a configuration, a service, a group or a topic for the users of a coordinator. {@code
 * LiveCopy}, {@code GroupFollowing} and {@code Subscription} start their asynchronous recipes again
 * after a refusal, with the pauses of {@code Refusals}. Not part of the API.
 */
@NullMarked
package io.cornerstone.recipes.internal.follow;

import org.jspecify.annotations.NullMarked;
