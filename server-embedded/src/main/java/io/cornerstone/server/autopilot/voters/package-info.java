/**
 * Decides, on the leader, which instances vote. {@code MembershipPlanner} replaces the voters that
 * leave or fail with standbys, and {@code Placement} spreads them over zones and hosts. {@code
 * LeaderReplies} tells each instance where it stands.
 */
@NullMarked
package io.cornerstone.server.autopilot.voters;

import org.jspecify.annotations.NullMarked;
