/**
 * The leaders of a coordinator, on top of the asynchronous classes in {@code election}. {@code
 * LeaderLoop} runs a task, a listener or periodic work ({@code LeaderWork}) for each term of a
 * {@code Candidate}, and {@code LeaderFollower} tells a listener who leads. Not part of the API.
 */
@NullMarked
package io.cornerstone.recipes.election.internal;

import org.jspecify.annotations.NullMarked;
