/**
 * The values that an instance keeps on disk beside the data of its member: its id, its votes in
 * Paxos, and the start and lineage of its cluster. {@code Phase} lists the transitions between its
 * states. The package {@code instance} reads and writes the files.
 */
@NullMarked
package io.cornerstone.server.autopilot.state;

import org.jspecify.annotations.NullMarked;
