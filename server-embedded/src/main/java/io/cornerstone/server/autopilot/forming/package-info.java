/**
 * Decides to which cluster an instance belongs: it forms a new one by Paxos, joins one that runs,
 * or resumes the one in its data. Start at {@code Binding}. {@code Verdicts} tells whether an
 * address leads to this cluster or to another.
 */
@NullMarked
package io.cornerstone.server.autopilot.forming;

import org.jspecify.annotations.NullMarked;
