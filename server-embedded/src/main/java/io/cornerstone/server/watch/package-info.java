/**
 * Delivers events to watchers: synced, catching up or blocked.
 *
 * <h2>A watch event</h2>
 *
 * <ol>
 *   <li>{@code rpc.WatchService} opens a stream in {@code WatchHub} for the client. Each watch of
 *       the client is a {@code Watcher}.
 *   <li>{@code mvcc.StoreWriteTxn} creates an event for each key that a command changes.
 *   <li>{@code apply.Applier} returns the events of a command together, and {@code
 *       replica.ApplyLoop} passes them to {@code WatchHub}.
 *   <li>{@code WatcherIndex} finds the watchers of each key. {@code ClientStream} queues one
 *       response per watcher, and {@code WatchService} encodes and sends it on the event loop of
 *       the connection. The responses of a revision differ only in the watch id, so {@code
 *       rpc.WatchEncoder} encodes them once and copies the bytes. {@code rpc.WatchBatcher} gives
 *       gRPC up to 24 kB of them as one message, and {@code rpc.budget.BatchUnwrapper} takes that
 *       apart again below gRPC's API.
 *   <li>A watcher that starts in the past, or whose client reads too slowly, is not in the index.
 *       {@code CatchUp} reads its events from the store on the watch thread ({@code
 *       mvcc.HistoryScan} creates them again) until it has reached the current revision.
 * </ol>
 */
@NullMarked
package io.cornerstone.server.watch;

import org.jspecify.annotations.NullMarked;
