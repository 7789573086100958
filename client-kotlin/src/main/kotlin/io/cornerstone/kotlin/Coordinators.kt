package io.cornerstone.kotlin

import io.cornerstone.kotlin.internal.awaitingProxiedCalls
import io.cornerstone.kotlin.internal.fromThisThread
import io.cornerstone.kotlin.internal.working
import io.cornerstone.recipes.CoordinatedHold
import io.cornerstone.recipes.Coordinator
import io.cornerstone.recipes.internal.context.LogContext
import io.cornerstone.recipes.lock.internal.AsyncLock
import kotlinx.coroutines.CancellationException
import kotlinx.coroutines.CoroutineScope
import kotlinx.coroutines.launch
import kotlinx.coroutines.runBlocking
import java.time.Duration
import kotlin.time.toJavaDuration

/**
 * Runs [work] on the calling thread, unless it has completed under this [name] before, in any
 * process. Returns whether this call has run it. This is [Coordinator.once] without type arguments.
 */
public fun Coordinator.runOnce(name: String, work: (CoordinatedHold) -> Unit): Boolean =
  once<Exception>(name) { work(it) }

/**
 * As the first [runOnce], with a limit on the wait.
 *
 * @throws java.util.concurrent.TimeoutException if the work is not known to be complete, and this call has not run it
 */
public fun Coordinator.runOnce(name: String, timeout: Duration, work: (CoordinatedHold) -> Unit): Boolean =
  once<Exception>(name, timeout) { work(it) }

/** As the other [runOnce] with a timeout, with Kotlin's duration. */
public fun Coordinator.runOnce(name: String, timeout: kotlin.time.Duration, work: (CoordinatedHold) -> Unit): Boolean =
  runOnce(name, timeout.toJavaDuration(), work)

/**
 * Runs suspending [work] inside a job, a handler or a task of this coordinator, on its thread.
 *
 * An interrupt cancels the work. Unlike `runBlocking`, this function then waits until the work has
 * ended, so the next run never begins beside it. The work keeps the thread's MDC on every dispatcher.
 *
 * @throws InterruptedException if an interrupt has cancelled the work
 */
public fun <T> Coordinator.runSuspending(work: suspend CoroutineScope.() -> T): T {
  val context = working(AsyncLock.contextOfCaller(sessions())) + fromThisThread(LogContext.ofThisThread()::enter)
  var outcome: Result<T>? = null
  var interrupt: InterruptedException? = null
  runBlocking {
    val job = launch { outcome = runCatching { awaitingProxiedCalls(context, work) } }
    while (!job.isCompleted) {
      try {
        // Both calls share the event loop of this thread, and an interrupt ends only the inner one.
        runBlocking { job.join() }
      } catch (e: InterruptedException) {
        interrupt = e
        job.cancel()
      }
    }
  }
  val result = outcome
  interrupt?.let {
    if (result == null || result.exceptionOrNull() is CancellationException) throw it
    Thread.currentThread().interrupt()
  }
  return checkNotNull(result).getOrThrow()
}
