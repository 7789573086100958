/**
 * Finds the other instances and the leader, and remembers what they said. {@code Poller} chooses
 * the addresses to call. {@code Survey} records what the seeds lead to, {@code Contacts} the last
 * report of each instance, and {@code LeaderLink} what is known of the leader.
 */
@NullMarked
package io.cornerstone.server.autopilot.discovery;

import org.jspecify.annotations.NullMarked;
