/**
 * Periodic work of a member on its own data: automatic compaction and the corruption check.
 *
 * <h2>Periodic work</h2>
 *
 * <p>A compaction takes effect at once. The space is freed in steps of a thousand keys, 10 ms
 * apart, on the apply thread. With automatic compaction every member tracks time or revisions, and
 * the leader proposes the compactions; {@code replica.RoomMaker} compacts a full store. With the
 * corruption check the leader compares the hashes of all members at its own revision. A member that
 * differs at the same compact revision, or has more than is committed, gets a CORRUPT alarm. The
 * cluster then refuses writes until an operator disarms it.
 */
@NullMarked
package io.cornerstone.server.upkeep;

import org.jspecify.annotations.NullMarked;
