/**
 * Decides as which member an empty or restored data directory starts. The member founds a cluster
 * from the configuration, or joins one that runs. {@code SnapshotImport} creates such a directory
 * from a snapshot file.
 */
@NullMarked
package io.cornerstone.server.boot.firststart;

import org.jspecify.annotations.NullMarked;
