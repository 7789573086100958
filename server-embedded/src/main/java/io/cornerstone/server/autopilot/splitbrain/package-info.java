/**
 * Ends a split brain: when two clusters of one application meet, exactly one goes on. {@code
 * SplitBrainRule} has the conditions for a split brain, and says which cluster that is. {@code
 * Rivalry} keeps an instance apart from the other cluster, {@code Meetings} is the exchange between
 * the leaders, and {@code Halt} stops the instances of the loser. The ranks that they compare come
 * from {@code autopilot.rank}.
 */
@NullMarked
package io.cornerstone.server.autopilot.splitbrain;

import org.jspecify.annotations.NullMarked;
