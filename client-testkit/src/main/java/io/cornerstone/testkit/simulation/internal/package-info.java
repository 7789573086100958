/**
 * Processes outside the cluster, and their connections to the members.
 *
 * <h2>The parts of the simulation</h2>
 *
 * <ul>
 *   <li>{@code simulation.internal.env} is the environment of members: events, threads, clocks,
 *       disks, and the network between members. It is a source folder of its own, {@code
 *       src/simulation/java}, because the tests of the server compile it too.
 *   <li>{@code simulation.internal} is the environment of clients: their threads, and channels that
 *       pass the messages of calls to the real services of a member.
 *   <li>{@code simulation.internal.etcd} lets those services answer as etcd does ({@code
 *       docs/internals/test-suites.md}).
 * </ul>
 */
@NullMarked
package io.cornerstone.testkit.simulation.internal;

import org.jspecify.annotations.NullMarked;
