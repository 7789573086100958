/**
 * Plumbing that all recipes share: owners of state, retries, waits and listeners. Not API.
 *
 * <h2>Shared mechanisms</h2>
 *
 * <p>A recipe's state machine, such as {@code Contender}, {@code Candidate}, or {@code Producer}
 * and {@code Takers} of the queue, belongs to one {@code SerialExecutor}. All recipes share these
 * mechanisms:
 *
 * <ul>
 *   <li>{@code Environment} (in {@code client-core}): time, randomness, timers, threads, blocking,
 *       and the identity of a simulated process. It is the client's callback executor, so a
 *       simulation replaces it and the recipes run the same code.
 *   <li>{@code Retry}, {@code Outcome}, {@code Backoff}: repeat a request with jitter, until it is
 *       answered, not applied or unknown.
 *   <li>{@code Deadline}, {@code Blocking}, {@code Timeouts}: wait on the environment's clock.
 *   <li>{@code SharedStates}: one state for each name, closed after an idle time and opened again
 *       at the next use.
 *   <li>{@code SessionAccess.attachment}: state that recipes share for as long as a session or its
 *       keeper lives, such as {@code SharedStates} and the {@code Describer} of notes.
 *   <li>{@code RangeFollower}, {@code KeyWatch}: keep a copy of a range, or wait for one change of
 *       a key, across compactions and restores.
 *   <li>{@code FairGate}: the line for a limited resource within a process: a thread lock, or the
 *       running jobs.
 *   <li>{@code Fields}: the codec of all values with lines {@code field=text}.
 *   <li>{@code Arguments}: the checks of names, counts and durations.
 *   <li>{@code hold.AbstractHold}, {@code HeldWork}: run work under any hold, and stop it in time.
 *   <li>{@code ThreadLock}: the one {@code java.util.concurrent.locks.Lock}, behind {@code
 *       Mutex.asLock} and the coordinator's locks.
 * </ul>
 *
 * <p>ADR 12 says why no library replaces {@code Retry}, and what each heuristic of the queue saves.
 */
@NullMarked
package io.cornerstone.recipes.internal.plumbing;

import org.jspecify.annotations.NullMarked;
