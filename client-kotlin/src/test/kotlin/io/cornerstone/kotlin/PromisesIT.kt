package io.cornerstone.kotlin

import io.cornerstone.client.Bytes
import io.cornerstone.client.Client
import io.cornerstone.client.ClientConfig
import io.cornerstone.client.KeyRange
import io.cornerstone.client.codec.Codec
import io.cornerstone.client.stm.Stm
import io.cornerstone.recipes.Coordinator
import io.cornerstone.testkit.host.Ports
import io.cornerstone.testkit.junit.WithCluster
import kotlinx.coroutines.CompletableDeferred
import kotlinx.coroutines.CoroutineStart
import kotlinx.coroutines.Dispatchers
import kotlinx.coroutines.awaitCancellation
import kotlinx.coroutines.cancelAndJoin
import kotlinx.coroutines.future.await
import kotlinx.coroutines.launch
import kotlinx.coroutines.runBlocking
import kotlinx.coroutines.withContext
import kotlinx.coroutines.withTimeout
import org.assertj.core.api.Assertions.assertThat
import org.junit.jupiter.api.Test
import org.junit.jupiter.api.Timeout
import java.io.IOException
import java.time.Duration
import java.util.concurrent.TimeoutException
import kotlin.time.Duration.Companion.milliseconds

/** Tries the extensions with children that fail or are cancelled, and from inside handlers. */
@WithCluster
@Timeout(60)
class PromisesIT {
  @Test
  fun aCancelledReadSparesOtherReadsOfItsKey(client: Client): Unit = runBlocking {
    client.kv().put("a", "1").await()
    val value = Stm.of(client).callSuspending { tx ->
      launch(start = CoroutineStart.UNDISPATCHED) { tx.get("a") }.cancelAndJoin()
      tx.get("a")
    }
    assertThat(value).isEqualTo(Bytes.of("1"))
  }

  @Test
  fun aChildThatFailsAfterTheBodyPreventsTheCommit(client: Client): Unit = runBlocking {
    val outcome = runCatching {
      Stm.of(client).callSuspending { tx ->
        tx.put("a", "1")
        launch { throw IOException() }
      }
    }
    assertThat(outcome.exceptionOrNull()).isInstanceOf(IOException::class.java)
    assertThat(client.kv().get("a").await().kvs()).isEmpty()
  }

  @Test
  fun writesKeepOrDropTheirLeasesAndARangeSeesADeletion(client: Client): Unit = runBlocking {
    val stm = Stm.of(client)
    val lease = client.leases().grant(Duration.ofMinutes(5)).await().id()
    stm.callSuspending { tx -> listOf("k/a", "k/b", "k/c").forEach { tx.put(Bytes.of(it), Bytes.EMPTY, lease) } }
    stm.callSuspending { tx ->
      tx.putKeepingLease(Bytes.of("k/a"), Bytes.of("kept"))
      tx.put("k/b", "detached")
      tx.delete("k/c")
      assertThat(tx.range(KeyRange.prefix("k/"))).hasSize(2)
    }
    client.leases().revoke(lease).await()
    val left = client.kv().get(KeyRange.prefix("k/")).await().kvs()
    assertThat(left.map { it.value().utf8() }).containsExactly("detached")
  }

  @Test
  fun aTimeoutInsideASuspendingHandlerFailsItsItem(client: Client): Unit = runBlocking {
    Coordinator.of(client).use { coordinator ->
      val queue = coordinator.queue("q", Codec.UTF8)
      val deliveries = CompletableDeferred<Int>()
      queue.put("item")
      queue.startWorker(1) { item ->
        coordinator.runSuspending {
          if (item.deliveries() == 1) withTimeout(1) { awaitCancellation() }
          withContext(Dispatchers.IO) { deliveries.complete(item.deliveries()) }
        }
        emptyList()
      }
      assertThat(deliveries.await()).isEqualTo(2)
    }
  }

  @Test
  fun workThatWasInterruptedBeforeItsStartNeverRunsLater(client: Client) {
    Coordinator.of(client).use { coordinator ->
      var hasRun = false
      Thread.currentThread().interrupt()
      val outcome = runCatching { coordinator.runSuspending { hasRun = true } }
      assertThat(outcome.exceptionOrNull()).isInstanceOf(InterruptedException::class.java)
      assertThat(coordinator.runSuspending { hasRun }).isFalse()
    }
  }

  @Test
  fun aTryWithoutAClusterTimesOut(): Unit = runBlocking {
    val config = ClientConfig.DEFAULT.withEndpoints(listOf("127.0.0.1:${Ports.free()}"))
    Client.connect(config.withCallTimeout(Duration.ofMillis(200))).use { client ->
      Coordinator.of(client).use { coordinator ->
        val outcome = runCatching { coordinator.lock("a").withLockIfFreeSuspending {} }
        assertThat(outcome.exceptionOrNull()).isInstanceOf(TimeoutException::class.java)
      }
    }
  }

  @Test
  fun runOnceTimesOutWhileAnotherInstanceWorks(client: Client) {
    Coordinator.of(client).use { anna ->
      Coordinator.of(client).use { bert ->
        var thrown: Throwable? = null
        anna.runOnce("o") { thrown = runCatching { bert.runOnce("o", 1.milliseconds) {} }.exceptionOrNull() }
        assertThat(thrown).isInstanceOf(TimeoutException::class.java)
      }
    }
  }
}
