package io.cornerstone.kotlin.internal

import io.cornerstone.recipes.CoordinatedAccess
import io.cornerstone.recipes.CoordinatedHold
import io.cornerstone.recipes.lock.internal.AsyncEntry
import io.cornerstone.recipes.lock.internal.AsyncLock
import io.cornerstone.recipes.lock.internal.AwaitedStage
import io.cornerstone.recipes.lock.internal.LockAccess
import kotlinx.coroutines.CancellationException
import kotlinx.coroutines.CoroutineScope
import kotlinx.coroutines.Dispatchers
import kotlinx.coroutines.NonCancellable
import kotlinx.coroutines.currentCoroutineContext
import kotlinx.coroutines.ensureActive
import kotlinx.coroutines.future.await
import kotlinx.coroutines.job
import kotlinx.coroutines.runInterruptible
import kotlinx.coroutines.withContext
import java.time.Duration
import java.util.concurrent.CompletionStage
import java.util.concurrent.TimeoutException
import kotlin.coroutines.AbstractCoroutineContextElement
import kotlin.coroutines.ContinuationInterceptor
import kotlin.coroutines.CoroutineContext

/** The innermost lock that a coroutine is under. */
private class Entered(val entry: AsyncEntry) : AbstractCoroutineContextElement(Entered) {
  companion object Key : CoroutineContext.Key<Entered>
}

/**
 * Returns the outcome of the work, or null if a try has found the lock taken. Throws the failures of
 * the lock.
 *
 * @param timeout null for a try
 */
internal suspend fun <T> underLock(
  lock: CoordinatedAccess,
  timeout: Duration?,
  work: suspend CoroutineScope.(CoordinatedHold) -> T,
): Result<T>? {
  if (isUnconfined()) {
    // The work and its caller would go on in the client's callback executor, which must not block.
    return withContext(Dispatchers.IO) { underLock(lock, timeout, work) }
  }
  val entry = enter(LockAccess.get().withoutThread(lock), timeout) ?: return null
  var stage: CompletionStage<*>? = null // A cancelled withContext drops the result of the work.
  val outcome =
    runCatching {
      awaitingProxiedCalls(Entered(entry) + working(entry.context())) {
        val job = coroutineContext.job
        work(entry.begin { job.cancel() }).also { stage = it as? CompletionStage<*> }
      }
    }
  stage?.let { awaitEnd(entry, it) }
  leave(entry, outcome.exceptionOrNull())?.let { throw it }
  return outcome
}

/** Whether the calling coroutine goes on in whichever thread resumes it. */
internal suspend fun isUnconfined(): Boolean {
  val dispatcher = currentCoroutineContext()[ContinuationInterceptor]
  return dispatcher == null || dispatcher === Dispatchers.Unconfined
}

private suspend fun enter(access: AsyncLock, timeout: Duration?): AsyncEntry? {
  val wait = access.enter(timeout, currentCoroutineContext()[Entered]?.entry)
  try {
    return wait.await().orElse(null)
  } catch (e: TimeoutException) {
    throw runInterruptible(Dispatchers.IO) { access.late(timeout) }
  } catch (e: CancellationException) {
    if (!wait.cancel(false) && !wait.isCompletedExceptionally) {
      wait.join().orElse(null)?.let { leave(it, e) } // It was granted at the same moment.
    }
    currentCoroutineContext().ensureActive()
    throw IllegalStateException("the client has ended the wait for the lock", e)
  }
}

/** Cancelling a future rarely stops its work, so only the end of the hold cancels the stage. */
private suspend fun awaitEnd(entry: AsyncEntry, stage: CompletionStage<*>) {
  val work = AwaitedStage.futureOf(stage)
  entry.whenUnsafe { work.cancel(true) }
  withContext(NonCancellable) { work.handle { _, _ -> }.await() }
}

/** Starts the release in any case, and returns what the caller must see instead of the outcome. */
private suspend fun leave(entry: AsyncEntry, failure: Throwable?): Throwable? {
  val left = entry.leave(failure)
  return withContext(NonCancellable) { left.await() }.orElse(null)
}
