/**
 * The wait for a lock, a permit or a leadership, which all recipes with a queue of contenders
 * share. The keys are in {@code internal.ephemeral}, and what follows the admission is in {@code
 * internal.hold}. Not API.
 *
 * <h2>An acquisition</h2>
 *
 * <p>These are the steps of a lock. Semaphores, read-write locks and elections take them too.
 *
 * <ol>
 *   <li>{@code lock.Mutex} starts a {@code Contender}. Its first transaction creates the key of the
 *       contender and reads the older ones.
 *   <li>{@code Predecessors} keeps what is known of these, and {@code PositionRule} decides from it
 *       whether the lock is acquired. Usually a {@code PredecessorList} has their keys, which a
 *       {@code PredecessorScan} reads. Behind the many holders of a semaphore, {@code
 *       PredecessorCount} counts them instead. Among much data, {@code ContenderSearch} finds them
 *       by their leases.
 *   <li>If it is not, its {@code QueuePosition} waits, as the same rule decides. Behind up to eight
 *       contenders, it follows all deletions under the name, and needs no further read. Behind
 *       more, it watches the second key before its own. When that key is deleted, it reads again,
 *       and follows all deletions from there.
 *   <li>The watcher comes from {@code KeptWatches}, and stays there for a moment after the wait.
 *       Keys are reused, so a process that contends again finds it running.
 *   <li>The caller gets an {@code OwnedKey}, which is the {@code Hold}. Its {@code LossWatch}
 *       follows the key and the session, and reports when the lock is lost. A short hold ends
 *       before that watcher starts.
 * </ol>
 *
 * <p>A request for several names waits in all their queues. {@code DeadlockCheck} finds out when it
 * must give way, from the notes that {@code NestedWaits} writes for nested locks. {@code
 * JointDeletion} deletes its keys with one write.
 *
 * <p>A caller that blocks on the result of an acquisition or a release runs these steps itself
 * ({@code WaiterFuture}), so an answer or an event wakes one thread. If the result has a stage of
 * the user, the callback executor runs them.
 *
 * <p>Every request of a recipe can be repeated without a second effect, and {@code Retry} repeats
 * it until the cluster answers. {@code ContenderKey} removes the key of a contender that gives up,
 * even if the request that creates the key arrives later.
 */
@NullMarked
package io.cornerstone.recipes.internal.contention;

import org.jspecify.annotations.NullMarked;
