/**
 * Fair locks and semaphores with fencing tokens.
 *
 * <pre>{@code
 * Session session = Session.open(client, Duration.ofSeconds(10)).join();
 * CompletableFuture<?> done = new Mutex(session, "locks/report")
 *     .callAsync(Duration.ofSeconds(5),
 *         hold -> client.txn().guardedBy(hold).then(Op.put("report/last", "done")).commit())
 *     .orTimeout(30, TimeUnit.SECONDS);
 * }</pre>
 */
@NullMarked
package io.cornerstone.recipes.lock;

import org.jspecify.annotations.NullMarked;
