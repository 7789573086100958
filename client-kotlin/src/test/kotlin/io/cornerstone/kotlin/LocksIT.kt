package io.cornerstone.kotlin

import io.cornerstone.client.Client
import io.cornerstone.client.txn.Op
import io.cornerstone.recipes.CoordinatedAccess
import io.cornerstone.recipes.CoordinatedHold
import io.cornerstone.recipes.Coordinator
import io.cornerstone.recipes.CoordinatorOptions
import io.cornerstone.recipes.CurrentWork
import io.cornerstone.recipes.HoldLostException
import io.cornerstone.recipes.HoldTimeoutException
import io.cornerstone.recipes.LeaderTask
import io.cornerstone.testkit.junit.WithCluster
import kotlinx.coroutines.CompletableDeferred
import kotlinx.coroutines.CoroutineStart
import kotlinx.coroutines.Dispatchers
import kotlinx.coroutines.NonCancellable
import kotlinx.coroutines.TimeoutCancellationException
import kotlinx.coroutines.async
import kotlinx.coroutines.awaitAll
import kotlinx.coroutines.awaitCancellation
import kotlinx.coroutines.cancelAndJoin
import kotlinx.coroutines.delay
import kotlinx.coroutines.future.await
import kotlinx.coroutines.launch
import kotlinx.coroutines.runBlocking
import kotlinx.coroutines.withContext
import kotlinx.coroutines.withTimeout
import kotlinx.coroutines.yield
import org.assertj.core.api.Assertions.assertThat
import org.junit.jupiter.api.AfterEach
import org.junit.jupiter.api.BeforeEach
import org.junit.jupiter.api.Tag
import org.junit.jupiter.api.Test
import org.junit.jupiter.api.Timeout
import java.io.IOException
import java.time.Duration
import java.util.concurrent.CompletableFuture
import java.util.concurrent.CountDownLatch
import java.util.concurrent.LinkedBlockingQueue
import java.util.concurrent.TimeUnit
import java.util.concurrent.TimeoutException
import java.util.concurrent.atomic.AtomicInteger
import java.util.concurrent.locks.LockSupport
import kotlin.random.Random
import kotlin.time.Duration.Companion.milliseconds
import kotlin.time.Duration.Companion.seconds

private val WAIT = 30.seconds
private val SHORT = 1.seconds

private inline fun <reified T : Throwable> failure(code: () -> Unit): T {
  val thrown = runCatching(code).exceptionOrNull()
  assertThat(thrown).isInstanceOf(T::class.java)
  return thrown as T
}

/** `runBlocking` has one thread, so a wait that blocks would stop these tests. */
@WithCluster
@Timeout(120)
class LocksIT {
  private lateinit var client: Client
  private lateinit var anna: Coordinator
  private lateinit var bert: Coordinator
  private val inside = AtomicInteger()

  @BeforeEach
  fun open(client: Client) {
    this.client = client
    anna = coordinator("anna", Duration.ofMinutes(1))
    bert = coordinator("bert", Duration.ofMinutes(1))
  }

  private fun coordinator(name: String, closeTimeout: Duration): Coordinator {
    val options = CoordinatorOptions.DEFAULT.withSessionTtl(Duration.ofMinutes(1)).withCloseTimeout(closeTimeout)
    return Coordinator.of(client, options.withInstanceName(name))
  }

  @AfterEach
  fun close() {
    anna.close()
    bert.close()
  }

  private fun isFree(name: String) = bert.lock(name).withLockIfFree {}

  private suspend fun revokeSession(of: Coordinator) {
    client.leases().revoke(of.sessions().current().orElseThrow().leaseId()).await()
  }

  private suspend fun stayAlone() {
    assertThat(inside.incrementAndGet()).isOne()
    delay(1)
    inside.decrementAndGet()
  }

  @Test
  @Tag("smoke")
  fun theBlockingFormsLockWithoutTypeArguments() {
    anna.lock("a").run { assertThat(isFree("a")).isFalse() }
    assertThat(anna.lock("a").withLock(WAIT) { isFree("a") }).isFalse()
    assertThat(anna.lock("a").withLock<String?>(WAIT) { null }).isNull()
    assertThat(anna.lock("a").withLockIfFree { assertThat(isFree("a")).isFalse() }).isTrue()
    failure<IOException> { anna.lock("a").withLock(WAIT) { throw IOException() } }
    assertThat(isFree("a")).isTrue()

    assertThat(anna.runOnce("setup") {}).isTrue()
    assertThat(bert.runOnce("setup", WAIT) { error("it runs again") }).isFalse()
  }

  @Test
  @Tag("smoke")
  fun coroutinesOnOneThreadExcludeEachOther(): Unit = runBlocking {
    val kinds: List<(Coordinator) -> CoordinatedAccess> = listOf(
      { it.lock("plain") },
      { it.cohortLock("cohort") },
      { it.readWriteLock("sides").write() },
      { it.semaphore("permits", 1) },
    )
    for (kind in kinds) {
      List(20) { async { kind(if (it % 4 == 0) bert else anna).withLockSuspending(WAIT) { stayAlone() } } }.awaitAll()
    }
  }

  @Test
  fun severalNamesAcquireAndLeadersNeedNoTypeArguments() {
    assertThat(anna.locks("a", "b").withHoldTimeout(WAIT).withLock(WAIT) { isFree("b") }).isFalse()
    anna.lock("a").acquire(WAIT).use { assertThat(isFree("a")).isFalse() }
    assertThat(isFree("a")).isTrue()

    val calls = LinkedBlockingQueue<String>()
    val listener = object : LeaderTask.Listener {
      override fun onElected(hold: CoordinatedHold) = calls.put("elected")

      override fun onRevoked(hold: CoordinatedHold) = calls.put("revoked")
    }
    anna.lead("leader", listener).use { task ->
      task.awaitLeadership(Duration.ofSeconds(30))
      bert.onLeaderChange("leader") { calls.put(it.orElse("nobody")) }.use {
        assertThat(listOf(calls.take(), calls.take())).containsExactly("elected", "anna")
      }
    }
    assertThat(calls.take()).isEqualTo("revoked")
    anna.lead("task") { CountDownLatch(1).await() }.close()
  }

  @Test
  fun aCoroutineEntersEachOfSeveralNamesAgain(): Unit = runBlocking {
    anna.locks("a", "b").withLockSuspending(WAIT) {
      anna.lock("a").withLockSuspending(WAIT) {
        anna.locks("b", "a").withLockSuspending(WAIT) { assertThat(isFree("b")).isFalse() }
      }
      failure<IllegalStateException> { anna.locks("b", "c").withLockSuspending(WAIT) {} }
      failure<IllegalStateException> { anna.lock("b").withLock(WAIT) {} }
    }
    assertThat(isFree("a") && isFree("b")).isTrue()
  }

  @Test
  fun aHoldTimeoutCancelsTheWorkWhichKeepsTheLockUntilItEnds(): Unit = runBlocking {
    var wasFree = true
    failure<HoldTimeoutException> {
      anna.lock("a").withHoldTimeout(50.milliseconds).withLockSuspending(WAIT) {
        runCatching { delay(Long.MAX_VALUE) }
        wasFree = isFree("a")
      }
    }
    assertThat(wasFree).isFalse()
    assertThat(isFree("a")).isTrue()
  }

  @Test
  fun aReturnedStageKeepsTheLockAlsoIfTheCallerIsCancelled(): Unit = runBlocking {
    val stage = CompletableFuture<String>()
    val begun = CompletableDeferred<Unit>()
    val caller =
      launch {
        anna.lock("a").withLockSuspending<Any>(WAIT) {
          begun.complete(Unit)
          stage
        }
      }
    begun.await()
    failure<TimeoutException> { bert.lock("a").withLockSuspending(SHORT) {} }
    caller.cancel()
    failure<TimeoutException> { bert.lock("a").withLockSuspending(SHORT) {} }

    assertThat(stage.complete("done")).isTrue()

    caller.join()
    assertThat(isFree("a")).isTrue()
    val failed = CompletableFuture.failedFuture<String>(IOException())
    assertThat(anna.lock("a").withLockSuspending(WAIT) { failed }).isSameAs(failed)
  }

  @Test
  fun aReturnedStageNeedsNoFuture(): Unit = runBlocking {
    val stage =
      object : CompletableFuture<String>() {
        override fun toCompletableFuture(): CompletableFuture<String> = throw UnsupportedOperationException()
      }
    val begun = CompletableDeferred<Unit>()
    val caller =
      launch {
        anna.lock("a").withLockSuspending<Any>(WAIT) {
          begun.complete(Unit)
          stage
        }
      }
    begun.await()
    failure<TimeoutException> { bert.lock("a").withLockSuspending(SHORT) {} }

    assertThat(stage.complete("done")).isTrue()

    caller.join()
    assertThat(isFree("a")).isTrue()
  }

  @Test
  fun aLossCancelsAReturnedStage(): Unit = runBlocking {
    val stage = CompletableFuture<String>()
    failure<HoldLostException> {
      anna.lock("a").withLockSuspending<Any>(WAIT) {
        client.leases().revoke(anna.sessions().current().orElseThrow().leaseId())
        stage
      }
    }
    assertThat(stage).isCancelled()
  }

  @Test
  fun threadsAndCoroutinesExcludeEachOther(): Unit = runBlocking {
    val lock = anna.lock("a")
    lock.withLockSuspending(WAIT) { assertThat(lock.withLockIfFree {}).isFalse() }
    lock.withLock(WAIT) { assertThat(runBlocking { lock.withLockIfFreeSuspending {} }).isFalse() }
    assertThat(lock.withLockIfFreeSuspending {}).isTrue()
  }

  @Test
  fun aBlockingWaitInsideTheSameSuspendingLockIsRefused(): Unit = runBlocking {
    val sides = anna.readWriteLock("sides")
    val pairs = listOf(
      anna.lock("a") to anna.lock("a"),
      anna.cohortLock("a") to anna.cohortLock("a"),
      sides.write() to sides.read(),
      sides.read() to sides.write(),
    )
    for ((outer, inner) in pairs) {
      outer.withLockSuspending(WAIT) {
        anna.lock("between").withLockSuspending(WAIT) {
          val refusal = withContext(Dispatchers.IO) { failure<IllegalStateException> { inner.withLock(SHORT) {} } }
          assertThat(refusal).hasMessageContaining("would wait forever")
          failure<IllegalStateException> { inner.run {} }
        }
      }
      inner.withLock(WAIT) {}
    }
    sides.read().withLockSuspending(WAIT) { sides.read().withLock(WAIT) {} }
  }

  @Test
  fun aSuspendingWaitInsideTheSameBlockingLockIsRefused() {
    val sides = anna.readWriteLock("sides")
    val pairs = listOf(
      anna.lock("a") to anna.lock("a"),
      anna.cohortLock("a") to anna.cohortLock("a"),
      sides.write() to sides.read(),
      sides.read() to sides.write(),
    )
    for ((outer, inner) in pairs) {
      outer.withLock(WAIT) {
        assertThat(failure<IllegalStateException> { runBlocking { inner.withLockSuspending(SHORT) {} } })
          .hasMessageContaining("would wait forever")
      }
    }
    sides.read().withLock(WAIT) { runBlocking { sides.read().withLockSuspending(WAIT) {} } }
  }

  /** Loses the session of anna in a call that only its resource can end. */
  private suspend fun blockUntilStopped(closed: CountDownLatch) = withContext(Dispatchers.IO) {
    CurrentWork.onStop(closed::countDown)
    client.leases().revoke(anna.sessions().current().orElseThrow().leaseId()).join()
    closed.await(WAIT.inWholeSeconds, TimeUnit.SECONDS)
  }

  @Test
  fun aLossClosesTheResourcesOfACoroutine(): Unit = runBlocking {
    val closed = CountDownLatch(1)
    failure<HoldLostException> { anna.lock("a").withLockSuspending(WAIT) { blockUntilStopped(closed) } }
    assertThat(closed.count).isZero()
  }

  @Test
  fun aStopOfAThreadClosesTheResourcesOfItsCoroutines() {
    val closed = CountDownLatch(1)
    failure<HoldLostException> {
      anna.lock("a").withLock(WAIT) {
        anna.runSuspending { bert.lock("b").withLockSuspending(WAIT) { blockUntilStopped(closed) } }
      }
    }
    assertThat(closed.count).isZero()
  }

  @Test
  fun theHoldFollowsTheCoroutineAndItsChildrenTakeTurns(): Unit = runBlocking {
    anna.lock("a").withLockSuspending(WAIT) { outer ->
      repeat(10) {
        launch(Dispatchers.Default) {
          anna.lock("a").withLockSuspending(WAIT) { inner ->
            assertThat(inner.fencingToken()).isEqualTo(outer.fencingToken())
            anna.lock("a").withLockSuspending(WAIT) { stayAlone() }
            assertThat(isFree("a")).isFalse()
          }
        }
      }
    }
    assertThat(isFree("a")).isTrue()
  }

  @Test
  fun aWriterCanReadButAReaderCannotWrite(): Unit = runBlocking {
    val lock = anna.readWriteLock("a")
    assertThat(lock.write().withLockSuspending(WAIT) { lock.read().withLockIfFreeSuspending {} }).isTrue()
    lock.read().withLockSuspending(WAIT) {
      assertThat(lock.write().withLockIfFreeSuspending {}).isFalse()
      failure<IllegalStateException> { lock.write().withLockSuspending(WAIT) {} }
    }
  }

  @Test
  fun everyWayOutReleases(): Unit = runBlocking {
    val lock = anna.lock("a")
    failure<IOException> { lock.withLockSuspending(WAIT) { throw IOException() } }
    assertThat(isFree("a")).isTrue()
    failure<TimeoutCancellationException> { lock.withLockSuspending(WAIT) { withTimeout(1) { awaitCancellation() } } }
    assertThat(isFree("a")).isTrue()

    val began = CompletableDeferred<Unit>()
    var wasFreeInCleanUp = true
    val holder = launch {
      lock.withLockSuspending(WAIT) {
        try {
          began.complete(Unit)
          awaitCancellation()
        } finally {
          withContext(NonCancellable + Dispatchers.IO) { wasFreeInCleanUp = isFree("a") }
        }
      }
    }
    began.await()
    holder.cancelAndJoin()
    assertThat(wasFreeInCleanUp).isFalse()
    assertThat(isFree("a")).isTrue()
  }

  @Test
  fun aTimeoutNamesTheHolder(): Unit = runBlocking {
    bert.lock("a").withLockSuspending(WAIT) {
      val waiters = List(2) { async { runCatching { anna.lock("a").withLockSuspending(50.milliseconds) {} } } }
      for (waiter in waiters) {
        assertThat(waiter.await().exceptionOrNull())
          .isInstanceOf(TimeoutException::class.java)
          .hasMessageContaining("lock a was not acquired within 50 ms")
      }
      assertThat(failure<TimeoutException> { anna.lock("a").withLockSuspending(2.seconds) {} })
        .hasMessageContaining("held by bert")
    }
    anna.lock("a").withLockSuspending(WAIT) {}
  }

  @Test
  @Tag("smoke")
  fun aLossCancelsTheWorkAndFailsTheCaller(): Unit = runBlocking {
    val lost = failure<HoldLostException> {
      anna.lock("a").withLockSuspending(WAIT) {
        revokeSession(anna)
        awaitCancellation()
      }
    }
    assertThat(lost.hasWorkBegun()).isTrue()
    anna.lock("a").withLockSuspending(WAIT) { it.write(Op.put("last", "done")) }
  }

  @Test
  fun aWaitGoesOnWithTheNextSession(): Unit = runBlocking {
    val hold = bert.lock("a").async().acquire().await()
    val waiter = async { anna.lock("a").withLockSuspending(WAIT) { it.fencingToken() } }
    while (bert.lock("a").async().contenders().await().size < 2) delay(10)
    revokeSession(anna)
    hold.release().await()
    assertThat(waiter.await()).isGreaterThan(hold.fencingToken())
  }

  @Test
  fun aCancellationThatRacesTheGrantLeavesNothing(): Unit = runBlocking {
    val seed = java.lang.Long.getLong("cornerstone.seed", Random.nextLong())
    val random = Random(seed)
    repeat(if (java.lang.Boolean.getBoolean("cornerstone.long")) 10_000 else 100) {
      val racer = launch(start = CoroutineStart.UNDISPATCHED) { anna.lock("a").withLockSuspending(WAIT) { yield() } }
      LockSupport.parkNanos(random.nextLong(4_000_000))
      racer.cancelAndJoin()
    }
    for (each in listOf(bert, anna)) {
      assertThat(runCatching { each.lock("a").withLock(WAIT) {} }.exceptionOrNull()).describedAs("seed $seed").isNull()
    }
  }

  @Test
  fun unconfinedWorkCanBlock(): Unit = runBlocking(Dispatchers.Unconfined) {
    assertThat(anna.lock("a").withLockSuspending(WAIT) { it.write(Op.put("last", "done")) }.succeeded()).isTrue()
    assertThat(anna.counter("calls").get()).isZero()
  }

  @Test
  fun closingEndsWaitsAndLetsWorkFinish(): Unit = runBlocking {
    val began = CompletableDeferred<Unit>()
    val waiter = async {
      began.await()
      runCatching { anna.lock("a").withLockSuspending(WAIT) {} }
    }
    anna.lock("a").withLockSuspending(WAIT) {
      began.complete(Unit)
      yield()
      anna.close()
      assertThat(waiter.await().exceptionOrNull()).hasMessage("the coordinator is closed")
      withContext(Dispatchers.IO) { anna.lock("b").withLock(WAIT) { assertThat(isFree("a")).isFalse() } }
    }
    anna.awaitClose()
    assertThat(isFree("a")).isTrue()
  }

  @Test
  fun closingFailsTheCallerOfWorkThatItCancels(): Unit = runBlocking {
    val hasty = coordinator("hasty", Duration.ofSeconds(1))
    val failure = failure<Exception> {
      hasty.lock("a").withLockSuspending(WAIT) {
        hasty.close()
        awaitCancellation()
      }
    }
    // The second if the work was so slow to end that the closing has given up its session.
    assertThat(failure).isInstanceOfAny(InterruptedException::class.java, HoldLostException::class.java)
    hasty.awaitClose()
  }

  @Test
  fun closingKeepsTheLockOfWorkThatGoesOn(): Unit = runBlocking {
    val hasty = coordinator("hasty", Duration.ofMillis(400))
    var wasFreeAfterClose = true
    failure<HoldLostException> {
      hasty.lock("a").withLockSuspending(WAIT) {
        try {
          hasty.close()
          awaitCancellation()
        } finally {
          hasty.awaitClose()
          wasFreeAfterClose = isFree("a")
        }
      }
    }
    assertThat(wasFreeAfterClose).isFalse()
  }

  @Test
  fun anInterruptCancelsSuspendingWorkAndWaitsForItsEnd() {
    val thread = Thread.currentThread()
    var hasEnded = false
    failure<InterruptedException> {
      anna.runSuspending {
        withContext(Dispatchers.IO) {
          try {
            thread.interrupt()
            awaitCancellation()
          } finally {
            withContext(NonCancellable) { delay(50) }
            hasEnded = true
          }
        }
      }
    }
    assertThat(hasEnded).isTrue()
    assertThat(Thread.interrupted()).isFalse()
  }
}
