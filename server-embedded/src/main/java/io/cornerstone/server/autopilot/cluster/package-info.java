/**
 * The values that describe a cluster: its members, where they run, where clients reach them, and
 * how many may fail. {@code Timing} derives all periods from the election timeout. This package
 * uses no other part of the autopilot.
 */
@NullMarked
package io.cornerstone.server.autopilot.cluster;

import org.jspecify.annotations.NullMarked;
