/**
 * The decisions of a cluster that forms and heals itself. {@link
 * io.cornerstone.server.autopilot.Autopilot} makes those of one instance: it tracks its readiness,
 * its stalls and its departure here, and passes each other subject to a package below. All of them
 * are pure: time, randomness and observations are arguments, and {@link
 * io.cornerstone.server.autopilot.local.Effects} receives the results.
 */
@NullMarked
package io.cornerstone.server.autopilot;

import org.jspecify.annotations.NullMarked;
