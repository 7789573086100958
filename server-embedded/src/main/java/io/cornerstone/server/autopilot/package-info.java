/**
 * The decisions of a cluster that forms and heals itself. Pure: time, randomness and observations
 * are arguments, and {@link io.cornerstone.server.autopilot.Effects} receives the results.
 */
@NullMarked
package io.cornerstone.server.autopilot;

import org.jspecify.annotations.NullMarked;
