package io.cornerstone.kotlin

import io.cornerstone.client.Registration
import io.cornerstone.client.internal.stm.StmAccess
import io.cornerstone.client.stm.BlockingTransaction
import io.cornerstone.client.stm.Stm
import io.cornerstone.client.stm.Transaction
import kotlinx.coroutines.CoroutineScope
import kotlinx.coroutines.Dispatchers
import kotlinx.coroutines.ThreadContextElement
import kotlinx.coroutines.channels.Channel
import kotlinx.coroutines.currentCoroutineContext
import kotlinx.coroutines.ensureActive
import kotlinx.coroutines.future.await
import kotlinx.coroutines.withContext
import java.util.concurrent.CompletableFuture
import kotlin.coroutines.Continuation
import kotlin.coroutines.ContinuationInterceptor
import kotlin.coroutines.CoroutineContext

/** Runs a transaction on the calling thread. This is [Stm.call] without type arguments. */
public fun <T> Stm.callBlocking(body: (BlockingTransaction) -> T): T = call<T, Exception> { body(it) }

/**
 * Runs a transaction in the calling coroutine, and returns the result of the committed attempt. It
 * blocks no thread, and fails as [Stm.call] does.
 *
 * [body] may run several times. Each attempt is committed when the body and its child coroutines have
 * ended. It runs on the caller's dispatcher, or on `Dispatchers.IO` if the caller is unconfined.
 *
 * A cancellation before the end of the body writes nothing. After that, the commit may take effect.
 *
 * A call inside the body or its child coroutines joins the transaction, by the rules of [Stm.call].
 * That includes blocking calls. If children make such calls on the same keys at once, the body of the
 * later one runs again.
 */
public suspend fun <T> Stm.callSuspending(body: suspend CoroutineScope.(SuspendingTransaction) -> T): T {
  val call = StmAccess.get().beginCall(this, currentCoroutineContext()[InBody]?.body)
  val dispatcher = currentCoroutineContext()[ContinuationInterceptor]
  // An unconfined body would occupy the client's callback executor.
  val isUnconfined = dispatcher == null || dispatcher === Dispatchers.Unconfined
  return if (isUnconfined) withContext(Dispatchers.IO) { runCall(call, body) } else runCall(call, body)
}

private typealias Body<T> = suspend CoroutineScope.(SuspendingTransaction) -> T

private suspend fun <T> Stm.runCall(call: StmAccess.Call, body: Body<T>): T =
  if (call.joins()) runJoined(call, body) else runAlone(call, body)

private suspend fun <T> runJoined(call: StmAccess.Call, body: Body<T>): T {
  while (true) {
    val open = call.beginInOuter()
    val outcome = runBody(open, body)
    currentCoroutineContext().ensureActive()
    val isFinal = if (outcome.isSuccess) open.merge() else !open.isStale
    if (isFinal) {
      return outcome.getOrThrow().value
    }
  }
}

private suspend fun <T> Stm.runAlone(call: StmAccess.Call, body: Body<T>): T {
  // An attempt begins only after the previous one has ended, so one place is enough.
  val attempts = Channel<Pair<Transaction, CompletableFuture<Returned<T>>>>(1)
  val result = this.run<Returned<T>> { tx -> CompletableFuture<Returned<T>>().also { attempts.trySend(tx to it) } }
  result.whenComplete { _, _ -> attempts.close() }
  try {
    for ((transaction, outcome) in attempts) {
      runBody(call.begin(transaction), body).fold(outcome::complete, outcome::completeExceptionally)
    }
    // Unlike a direct wait, this keeps the type of a CancellationException that the body has thrown.
    result.handle { _, failure -> failure }.await()?.let { throw it }
    val returned = result.await().orElseThrow()
    call.committed()
    return returned.value
  } finally {
    result.cancel(false)
  }
}

private suspend fun <T> runBody(open: StmAccess.Body, body: Body<T>): Result<Returned<T>> =
  runCatching { withContext(InBody(open)) { Returned(body(SuspendingTransaction(open.transaction()))) } }
    .also { open.end() }

/** Marks the coroutines of a body, and each thread while it runs one of them. */
private class InBody(val body: StmAccess.Body) : ThreadContextElement<Registration> {
  companion object Key : CoroutineContext.Key<InBody>

  override val key: CoroutineContext.Key<InBody> get() = Key

  override fun updateThreadContext(context: CoroutineContext): Registration = body.enter(Continuation::class.java)

  override fun restoreThreadContext(context: CoroutineContext, oldState: Registration) = oldState.close()
}

/** The result of a body may be null, which the type of [Stm.run] does not allow. */
private class Returned<T>(val value: T)
