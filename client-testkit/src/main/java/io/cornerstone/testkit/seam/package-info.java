/**
 * Time, threads, disk and network of a member in this JVM, with faults.
 *
 * <h2>How faults reach members and clients</h2>
 *
 * <p>Members in this JVM get their faults through {@code ServerSeams}, which the server's {@code
 * boot} package opens to the test kit only. It has two clocks: one for timeouts, and one for the
 * lifetimes of leases and the age of the history, which a test can move ahead. Under a debugger,
 * that one and the clients of these members use {@code RunningTime}, which stands still at a
 * breakpoint. For child processes, proxies in front of the ports carry the connections. {@code
 * SocketOwners} looks up in Linux's {@code /proc} which member has opened a connection.
 *
 * <p>Clients get their faults through {@code ChannelWrapper}, which {@code SystemSeams} applies to
 * each channel once the kit has started a cluster. {@code cluster.Holds} finds the holder of a name
 * among the documented keys of the recipes, so the kit needs none of their classes.
 *
 * <p>The server's classes log through {@code env.ServerLog}, which also copies lines to a sink of
 * the current thread. The test kit sets that sink on the threads of each member, and keeps the last
 * lines for the report of a failed test.
 */
@NullMarked
package io.cornerstone.testkit.seam;

import org.jspecify.annotations.NullMarked;
