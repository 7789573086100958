package io.cornerstone.kotlin

import io.cornerstone.client.Client
import io.cornerstone.client.codec.Codec
import io.cornerstone.client.stm.ContendedException
import io.cornerstone.client.stm.Stm
import io.cornerstone.client.stm.StmKey
import io.cornerstone.client.stm.StmOptions
import io.cornerstone.testkit.junit.WithCluster
import kotlinx.coroutines.CompletableDeferred
import kotlinx.coroutines.TimeoutCancellationException
import kotlinx.coroutines.async
import kotlinx.coroutines.awaitAll
import kotlinx.coroutines.awaitCancellation
import kotlinx.coroutines.cancelAndJoin
import kotlinx.coroutines.future.await
import kotlinx.coroutines.launch
import kotlinx.coroutines.runBlocking
import kotlinx.coroutines.withTimeout
import org.assertj.core.api.Assertions.assertThat
import org.junit.jupiter.api.Test
import org.junit.jupiter.api.Timeout
import java.io.IOException

@WithCluster
@Timeout(120)
class TransactionsIT {
  private val anna = StmKey.of("anna", Codec.DECIMAL)
  private val bert = StmKey.of("bert", Codec.DECIMAL)

  @Test
  fun commitsWithItsChildrenOnTheDispatcherOfTheCaller(client: Client): Unit = runBlocking {
    val stm = Stm.of(client)
    val thread = Thread.currentThread()
    stm.callBlocking { tx -> tx.put(anna, 20L) }
    val transfers = List(20) {
      async {
        stm.callSuspending { tx ->
          tx.put(anna, (tx.get(anna) ?: 0) - 1)
          launch { tx.put(bert, (tx.get(bert) ?: 0) + 1) }
          Thread.currentThread()
        }
      }
    }
    assertThat(transfers.awaitAll()).containsOnly(thread)
    assertThat(stm.callSuspending { tx -> tx.getAll(listOf(anna, bert)) }).containsExactly(0L, 20L)
  }

  @Test
  fun throwsFailuresUnwrapped(client: Client): Unit = runBlocking {
    val stm = Stm.of(client).withOptions(StmOptions.DEFAULT.withAttemptsMax(2))

    suspend fun failureOf(work: suspend () -> Unit) = runCatching {
      stm.callSuspending { tx ->
        tx.put(bert, tx.get(anna) ?: 0)
        work()
      }
    }.exceptionOrNull()

    assertThat(failureOf { throw IOException() }).isInstanceOf(IOException::class.java)
    assertThat(failureOf { withTimeout(0) {} }).isInstanceOf(TimeoutCancellationException::class.java)
    assertThat(failureOf { client.kv().put("anna", "1").await() }).isInstanceOf(ContendedException::class.java)
    assertThat(stm.callSuspending { tx -> tx.get(bert) }).isNull()
  }

  @Test
  fun aCancelledBodyWritesNothingEvenIfItReturns(client: Client): Unit = runBlocking {
    val written = CompletableDeferred<Unit>()
    val job = launch {
      Stm.of(client).callSuspending { tx ->
        tx.put(anna, 1L)
        written.complete(Unit)
        runCatching { awaitCancellation() }
      }
    }
    written.await()
    job.cancelAndJoin()
    assertThat(Stm.of(client).callSuspending { tx -> tx.get(anna) }).isNull()
  }
}
