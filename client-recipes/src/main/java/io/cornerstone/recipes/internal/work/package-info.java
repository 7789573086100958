/**
 * Runs the work of the user, stops it, and says how it has ended. Not API.
 *
 * <h2>A piece of work</h2>
 *
 * <p>All jobs, handlers and tasks take this path. The adapters in {@code recipes.observe} are
 * interceptors on it; the span of a put reaches them in the id of its item ({@code PutTracer},
 * {@code ItemIds}).
 *
 * <ol>
 *   <li>A recipe gets its {@code Tasks} from the coordinator's {@code Runner}, and starts a {@code
 *       Task} under a hold. {@code once} and {@code handleInOrder} run theirs on the caller's
 *       thread.
 *   <li>{@code Task} registers with {@code RunningWork}, which closing waits for, and calls the
 *       work through the user's interceptor.
 *   <li>The hold's {@code HeldWork}, the task's {@code TimeLimit}, the recipe or the closing stops
 *       the work. Each records its reason in the run's {@code Execution}, which the work cannot
 *       clear. The execution closes the work's resources and interrupts the thread. On a virtual
 *       thread it first waits for those resources. Spring's guard asks it before each commit.
 *   <li>{@code Task} reads the {@code WorkEnd} from those reasons: {@code Returned}, {@code
 *       Failed}, {@code Postponed} or {@code CutOff}. {@code WorkMeter} counts it, and {@code
 *       Attempts} says whether the attempt counts and was the last. The recipe only says what
 *       follows ({@code docs/recipes/work.md}).
 * </ol>
 *
 * <p>{@code WorkContext} is the one thread-local that says which work a thread is in: its
 * executions, its watchdogs, its asynchronous locks and its annotated calls. It is immutable, so a
 * coroutine takes it from thread to thread. Coroutines, futures and Monos wait for a lock through
 * {@code AsyncWait}, without a thread.
 *
 * <p>A run under a hold has two executions, that of its activity and that of the watchdog, because
 * a thread can hold a lock before and after a run, and closing must stop it then too. The watchdog
 * creates its own, because it is reached through the public {@code Hold.call}, which cannot take
 * one.
 *
 * <p>The listener of a leader or a partition is two such tasks, which a {@code CallbackTerm} joins.
 * Work under a lock, and a {@code @LeaderOnly} call, runs on the caller's thread without a task. It
 * has an {@code Execution} too, from which {@code LockedRun} reads what the caller of a lock gets.
 * {@code Lifecycle.whenClosing} tells partitions, elections and jobs that this instance takes no
 * new work.
 */
@NullMarked
package io.cornerstone.recipes.internal.work;

import org.jspecify.annotations.NullMarked;
