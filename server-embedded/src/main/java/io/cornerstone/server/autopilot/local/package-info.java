/**
 * What the decisions know of their own instance, and how they act on it. {@code Affiliation} holds
 * its stored state and its phase, {@code Effects} carries out each decision, and {@code Notices}
 * words the problems that need an operator.
 */
@NullMarked
package io.cornerstone.server.autopilot.local;

import org.jspecify.annotations.NullMarked;
