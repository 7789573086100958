/**
 * Faults of a cluster and of its network.
 *
 * <pre>{@code
 * TestMember former = cluster.awaitLeader();
 * try (Fault cut = cluster.faults().isolate(former)) {
 *   cluster.await("its successor", () -> cluster.awaitLeader() != former); // It leads for a moment.
 * }
 * }</pre>
 */
@NullMarked
package io.cornerstone.testkit.fault;

import org.jspecify.annotations.NullMarked;
