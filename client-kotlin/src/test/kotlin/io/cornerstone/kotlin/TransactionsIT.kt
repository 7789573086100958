package io.cornerstone.kotlin

import io.cornerstone.client.Client
import io.cornerstone.client.codec.Codec
import io.cornerstone.client.stm.ContendedException
import io.cornerstone.client.stm.Stm
import io.cornerstone.client.stm.StmKey
import io.cornerstone.client.stm.StmOptions
import io.cornerstone.client.view.Namespace
import io.cornerstone.testkit.junit.WithCluster
import kotlinx.coroutines.CompletableDeferred
import kotlinx.coroutines.Dispatchers
import kotlinx.coroutines.TimeoutCancellationException
import kotlinx.coroutines.async
import kotlinx.coroutines.awaitAll
import kotlinx.coroutines.awaitCancellation
import kotlinx.coroutines.cancelAndJoin
import kotlinx.coroutines.future.await
import kotlinx.coroutines.launch
import kotlinx.coroutines.runBlocking
import kotlinx.coroutines.withContext
import kotlinx.coroutines.withTimeout
import kotlinx.coroutines.yield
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

  private suspend fun Stm.add(account: StmKey<Long>, amount: Long) = callSuspending { tx ->
    val balance = tx.get(account) ?: 0
    yield()
    tx.put(account, balance + amount)
  }

  private fun Stm.addBlocking(account: StmKey<Long>, amount: Long) =
    callBlocking { tx -> tx.put(account, tx.get(account).orElse(0L) + amount) }

  private suspend fun Stm.balances() = callSuspending { tx -> tx.getAll(listOf(anna, bert)) }

  @Test
  fun nestedCallsOfBothKindsCommitOnce(client: Client): Unit = runBlocking {
    val stm = Stm.of(client)
    var runs = 0
    stm.callSuspending { tx ->
      stm.add(anna, -7)
      withContext(Dispatchers.Unconfined) { stm.add(bert, 1) }
      withContext(Dispatchers.IO) { stm.addBlocking(bert, 2) }
      stm.callBlocking { runBlocking { stm.add(bert, 4) } }
      val failed = runCatching {
        stm.callSuspending {
          stm.add(bert, 100)
          throw IOException()
        }
      }
      assertThat(failed.exceptionOrNull()).isInstanceOf(IOException::class.java)
      assertThat(tx.get(bert)).isEqualTo(7)
      if (++runs == 1) {
        client.kv().put("anna", "10").await()
      }
    }
    assertThat(runs).isEqualTo(2)
    assertThat(stm.balances()).containsExactly(3L, 7L)
  }

  @Test
  fun concurrentNestedCallsLoseNoUpdate(client: Client): Unit = runBlocking {
    val stm = Stm.of(client)
    stm.callSuspending {
      repeat(10) {
        launch { stm.add(bert, 1) }
        launch(Dispatchers.IO) { stm.addBlocking(bert, 1) }
      }
    }
    assertThat(stm.balances()).containsExactly(null, 20L)
  }

  @Test
  fun aCallThatCannotJoinOnlyReads(client: Client): Unit = runBlocking {
    val tenant = Stm.of(Namespace.of(client, "tenant/"))
    tenant.add(anna, 5)
    Stm.of(client).callSuspending {
      assertThat(tenant.balances()).containsExactly(5L, null)
      assertThat(runCatching { tenant.add(anna, 1) }.exceptionOrNull()).hasMessageContaining("another namespace")
      Stm.of(Namespace.of(client, "")).add(bert, 1)
    }
    assertThat(tenant.balances()).containsExactly(5L, null)
    assertThat(Stm.of(client).balances()).containsExactly(null, 1L)
  }

  @Test
  fun anotherCoroutineOnTheSameThreadIsNotNested(client: Client): Unit = runBlocking {
    val stm = Stm.of(client)
    val isInside = CompletableDeferred<Unit>()
    val other = launch {
      isInside.await()
      stm.add(anna, 1)
      stm.addBlocking(bert, 1)
    }
    stm.callSuspending { tx ->
      isInside.complete(Unit)
      other.join()
      tx.discardWrites()
    }
    assertThat(stm.balances()).containsExactly(1L, 1L)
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
