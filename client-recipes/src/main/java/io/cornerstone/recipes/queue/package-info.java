/*
 * The path of an item through the implementation
 *
 * internal.layout.QueueKeys has the keys (docs/internals/queues.md) and ItemIds the ids, also for
 * cli.
 *
 * 1. Producer collects the puts of one queue object. A PutBatch stores them in one transaction,
 *    which also changes the producer's own key, so a repeated request adds nothing.
 * 2. Takers takes for all callers of a process. Claims reads the front of the queue from its
 *    Cursor on, Backlog finds the free items, and ClaimRule decides what follows.
 *    DelayedFront and ScanStart keep deleted keys out of these reads.
 *    DelayedFront and SkippedRangeCheck watch the ranges that are left out. ItemCounts does the
 *    same for counts.
 *    Suspects leaves an item in the queue while it must not run beside another item whose process
 *    has died. The item's DeliveryCount shows such deaths. LocalRuns leaves one there while a
 *    handler from a lost session still runs it, and then reports that the process has survived.
 * 3. One ClaimChain takes the first of them that are still free. It attaches a key for each
 *    delivery to the session, so the items of a dead worker return.
 * 4. Without a free item, the consumer waits in the TakerLine. LinePlace brings it to the front,
 *    by the rules of LineView. There it watches the queue: Arrivals counts the free items, and
 *    TurnRule says when it acts. If FleetSize is large, the watchers of step 2 cover less, through
 *    a NarrowingWatch.
 * 5. Worker runs the handler in its Lanes, with a TakenItem. DeliveryEnd then ends the delivery in
 *    one transaction, its Settlement: with the handler's writes, or as a GiveBack, which returns the
 *    item to the queue or makes it a dead letter, and stores its error. Replay returns dead letters
 *    in batches. With a prefetch, LaneRule lets further lanes take items ahead, and SharedAcks puts
 *    several acknowledgements into one request. HandlerOffers repeats an offer that the executor
 *    rejects right after the end of another handler.
 *
 * The packages below internal follow these steps: put has step 1, take has steps 2 and 3 with their
 * ranges in scan, line has step 4, and delivery has step 5. The counts are in count. The workers of
 * the coordinator pass their own arguments through internal.QueueAccess.
 *
 * HungHandlers logs handlers that hang, and writes a StuckMark for one that outlasts its timeout.
 * DueItems finds the delayed items whose time has come, and FrontItems the ages of the ready ones.
 * From these, cli.inspect.Progress judges whether work is late.
 *
 * CommitSender sends the writes that follow the commit of a database transaction. KnownOutage lets
 * them fail at once in an outage, and PutBuffer bounds the puts that go on without their callers.
 */

/**
 * A work queue for several processes. No item is lost when a worker dies.
 *
 * <pre>{@code
 * WorkQueue<String> queue = new WorkQueue<>(sessions, "jobs", Codec.UTF8);
 * queue.put("photo 7").join();
 *
 * try (Worker<String> worker =
 *     Worker.start(queue, 4, job -> List.of(Op.put("thumbnails/7", shrink(job.payload()))))) {
 *   shutdown.await();
 * }
 * }</pre>
 */
@NullMarked
package io.cornerstone.recipes.queue;

import org.jspecify.annotations.NullMarked;
