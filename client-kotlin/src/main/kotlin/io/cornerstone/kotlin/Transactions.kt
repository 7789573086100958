package io.cornerstone.kotlin

import io.cornerstone.client.stm.BlockingTransaction
import io.cornerstone.client.stm.Stm
import io.cornerstone.client.stm.Transaction
import kotlinx.coroutines.CoroutineScope
import kotlinx.coroutines.Dispatchers
import kotlinx.coroutines.channels.Channel
import kotlinx.coroutines.coroutineScope
import kotlinx.coroutines.currentCoroutineContext
import kotlinx.coroutines.future.await
import kotlinx.coroutines.withContext
import java.util.concurrent.CompletableFuture
import kotlin.coroutines.ContinuationInterceptor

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
 */
public suspend fun <T> Stm.callSuspending(body: suspend CoroutineScope.(SuspendingTransaction) -> T): T {
  val dispatcher = currentCoroutineContext()[ContinuationInterceptor]
  if (dispatcher == null || dispatcher === Dispatchers.Unconfined) {
    // The body would otherwise occupy the client's callback executor.
    return withContext(Dispatchers.IO) { callSuspending(body) }
  }
  // An attempt begins only after the previous one has ended, so one place is enough.
  val attempts = Channel<Pair<Transaction, CompletableFuture<Returned<T>>>>(1)
  val result = this.run<Returned<T>> { tx -> CompletableFuture<Returned<T>>().also { attempts.trySend(tx to it) } }
  result.whenComplete { _, _ -> attempts.close() }
  try {
    for ((transaction, outcome) in attempts) {
      runCatching { coroutineScope { Returned(body(SuspendingTransaction(transaction))) } }
        .fold(outcome::complete, outcome::completeExceptionally)
    }
    // Unlike a direct wait, this keeps the type of a CancellationException that the body has thrown.
    result.handle { _, failure -> failure }.await()?.let { throw it }
    return result.join().orElseThrow().value
  } finally {
    result.cancel(false)
  }
}

/** The result of a body may be null, which the type of [Stm.run] does not allow. */
private class Returned<T>(val value: T)
