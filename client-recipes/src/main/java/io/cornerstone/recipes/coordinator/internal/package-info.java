/**
 * Blocking calls, running work and ordered closing for the coordinator. Not part of the API.
 *
 * <h2>The parts</h2>
 *
 * <p>Among the parts of the coordinator, {@code Lifecycle} has the order of closing, and {@code
 * NameClaims} the kinds for which each name is in use. {@code LeaderLoop} runs a task or a listener
 * ({@code LeaderWork}) for each term of a {@code Candidate}. {@code JointThreadLock} makes a thread
 * the owner of several names, and {@code DetachedHold} is a hold without a thread. {@code
 * coordinator.internal.quota} has the warnings of a full store, and the {@code Compactor} behind
 * the history retention. {@code DeploymentSimulationTest} runs real coordinators through
 * deployments.
 *
 * <p>{@code LiveCopy}, {@code GroupFollowing} and {@code Subscription} start their asynchronous
 * recipes again after a refusal, with the pauses of {@code Refusals}. {@code BadDaySimulationTest}
 * runs each recipe through exceptions, outages, refusals and compactions.
 */
@NullMarked
package io.cornerstone.recipes.coordinator.internal;

import org.jspecify.annotations.NullMarked;
