/**
 * What all recipes of one coordinator share: its parts, the blocking of callers, and ordered
 * closing. Not part of the API.
 *
 * <h2>The parts</h2>
 *
 * <p>Each recipe gets the {@code Context}. {@code Waits} blocks its callers, {@code Lifecycle} has
 * the order of closing, and {@code NameClaims} the kinds for which each name is in use. {@code
 * internal.quota} has the warnings of a full store, and the {@code Compactor} behind the history
 * retention. {@code DeploymentSimulationTest} runs real coordinators through deployments, and
 * {@code BadDaySimulationTest} runs each recipe through exceptions, outages, refusals and
 * compactions.
 */
@NullMarked
package io.cornerstone.recipes.internal.coordinator;

import org.jspecify.annotations.NullMarked;
