package io.cornerstone.kotlin

import io.cornerstone.kotlin.internal.underLock
import io.cornerstone.recipes.CoordinatedAccess
import io.cornerstone.recipes.CoordinatedHold
import kotlinx.coroutines.CoroutineScope
import java.time.Duration
import kotlin.time.toJavaDuration

/**
 * Runs [work] on the calling thread under the lock or the permits, and returns its result. This is
 * [CoordinatedAccess.call] without type arguments. In a coroutine, use [withLockSuspending].
 *
 * In an open Spring transaction, an exclusive lock lasts until that transaction has ended.
 *
 * @param timeout how long to wait for the lock; zero or more. It does not limit the work.
 * @throws java.util.concurrent.TimeoutException if the lock was not acquired
 * @throws io.cornerstone.recipes.HoldLostException if the lock was lost; the work is interrupted
 */
public fun <T> CoordinatedAccess.withLock(timeout: Duration, work: (CoordinatedHold) -> T): T =
  call<T, Exception>(timeout) { work(it) }

/** As the other [withLock], with Kotlin's duration. */
public fun <T> CoordinatedAccess.withLock(timeout: kotlin.time.Duration, work: (CoordinatedHold) -> T): T =
  withLock(timeout.toJavaDuration(), work)

/**
 * Runs [work] on the calling thread if the lock or the permits are free now, and returns whether it
 * ran. This is [CoordinatedAccess.runIfFree] without type arguments.
 */
public fun CoordinatedAccess.withLockIfFree(work: (CoordinatedHold) -> Unit): Boolean =
  runIfFree<Exception> { work(it) }

/** [CoordinatedAccess.acquire] with Kotlin's duration. It blocks. Close the hold, for example with `use`. */
public fun CoordinatedAccess.acquire(timeout: kotlin.time.Duration): CoordinatedHold = acquire(timeout.toJavaDuration())

/** [CoordinatedAccess.withHoldTimeout] with Kotlin's duration. Suspending work is cancelled at the timeout. */
public fun CoordinatedAccess.withHoldTimeout(timeout: kotlin.time.Duration): CoordinatedAccess =
  withHoldTimeout(timeout.toJavaDuration())

/**
 * Runs [work] under the lock or the permits, and returns its result. The wait blocks no thread, and
 * can be cancelled.
 *
 * The work is cancelled before the hold becomes unsafe, and when the coordinator closes. The lock is
 * released when the work and its child coroutines have ended, in whichever way. If the work returns
 * a `CompletionStage`, the call also waits for that under the lock, and only a loss cancels it.
 *
 * A lock is reentrant for the work and its children. Children that enter it again do so one at a
 * time. The blocking calls belong to a thread, so they do not share this hold: a wait of one kind
 * inside the same lock of the other kind throws [IllegalStateException]. So does a wait for several
 * names, if the work holds some of them and has not taken them all in one call.
 *
 * The work runs on the caller's dispatcher, or on `Dispatchers.IO` if the caller is unconfined.
 *
 * @param timeout how long to wait for the lock; zero or more. It does not limit the work.
 * @throws java.util.concurrent.TimeoutException if the lock was not acquired
 * @throws io.cornerstone.recipes.HoldLostException if the lock was lost
 * @throws io.cornerstone.recipes.HoldTimeoutException if a hold timeout has cancelled the work
 * @throws InterruptedException if the closing of the coordinator has cancelled the work
 */
public suspend fun <T> CoordinatedAccess.withLockSuspending(
  timeout: Duration,
  work: suspend CoroutineScope.(CoordinatedHold) -> T,
): T = checkNotNull(underLock(this, timeout, work)).getOrThrow()

/** As the other [withLockSuspending], with Kotlin's duration. */
public suspend fun <T> CoordinatedAccess.withLockSuspending(
  timeout: kotlin.time.Duration,
  work: suspend CoroutineScope.(CoordinatedHold) -> T,
): T = withLockSuspending(timeout.toJavaDuration(), work)

/**
 * As [withLockSuspending], but only if the lock or the permits are free now. Returns whether the
 * work ran.
 *
 * @throws java.util.concurrent.TimeoutException if the cluster does not answer within the client's call timeout
 */
public suspend fun CoordinatedAccess.withLockIfFreeSuspending(
  work: suspend CoroutineScope.(CoordinatedHold) -> Unit,
): Boolean = underLock(this, null, work)?.getOrThrow() != null
