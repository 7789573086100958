package example.plain

import io.cornerstone.client.Client
import io.cornerstone.client.codec.Codec
import io.cornerstone.client.stm.Stm
import io.cornerstone.client.stm.StmKey
import io.cornerstone.client.txn.Op
import io.cornerstone.kotlin.callBlocking
import io.cornerstone.kotlin.callSuspending
import io.cornerstone.kotlin.runOnce
import io.cornerstone.kotlin.runSuspending
import io.cornerstone.kotlin.withLock
import io.cornerstone.kotlin.withLockIfFree
import io.cornerstone.kotlin.withLockSuspending
import io.cornerstone.recipes.Coordinator
import io.cornerstone.recipes.Schedule
import io.cornerstone.testkit.junit.WithCluster
import kotlinx.coroutines.delay
import kotlinx.coroutines.runBlocking
import org.junit.jupiter.api.AfterEach
import org.junit.jupiter.api.Assertions.assertEquals
import org.junit.jupiter.api.Assertions.assertFalse
import org.junit.jupiter.api.Assertions.assertTrue
import org.junit.jupiter.api.BeforeEach
import org.junit.jupiter.api.Test
import org.junit.jupiter.api.Timeout
import java.time.ZoneId
import java.util.concurrent.LinkedBlockingQueue
import kotlin.time.Duration.Companion.seconds

/** The code of the guide that needs no Spring. */
@WithCluster
@Timeout(120)
class PlainTest {
  private lateinit var coordinator: Coordinator
  private lateinit var rival: Coordinator
  private val done = LinkedBlockingQueue<String>()

  @BeforeEach
  fun open(client: Client) {
    coordinator = Coordinator.of(client)
    rival = Coordinator.of(client)
  }

  @AfterEach
  fun close() {
    coordinator.close()
    rival.close()
  }

  private fun isLocked() = !rival.lock("locks/report").withLockIfFree {}

  private fun writeReport(token: Long) = "report $token".also { assertTrue(isLocked()) }

  private suspend fun fetchReport() = delay(1).let { writeReport(0) }

  private suspend fun sendInvoices() = delay(1).also { done.put("invoices") }

  private suspend fun send(mail: String) = delay(1).also { done.put(mail) }

  @Test
  fun takesALock() {
    val report = coordinator.lock("locks/report").withLock(5.seconds) { hold -> writeReport(hold.fencingToken()) }
    assertTrue(report.startsWith("report"))
    assertTrue(coordinator.runOnce("setup") {})
    assertFalse(rival.runOnce("setup") {})
  }

  /** None of these calls may reach Kotlin's own `run`, which takes no lock. */
  @Test
  fun runLocks() {
    val lock = coordinator.lock("locks/report")
    lock.run { assertTrue(isLocked()) }
    lock.takeIf { true }?.run { assertTrue(isLocked()) }
    coordinator.cohortLock("locks/report").run { assertTrue(isLocked()) }
    coordinator.semaphore("permits", 1).run { assertFalse(rival.semaphore("permits", 1).withLockIfFree {}) }
    coordinator.readWriteLock("sides").read().run {
      assertFalse(rival.readWriteLock("sides").write().withLockIfFree {})
    }
  }

  @Test
  fun takesALockInACoroutine() = runBlocking {
    coordinator.lock("locks/report").withLockSuspending(5.seconds) { hold ->
      val report = fetchReport()
      hold.write(Op.put("reports/last", report))
    }
    assertFalse(isLocked())
  }

  @Test
  fun runsAJobAndHandlesAnItem() {
    coordinator.schedule("invoices", Schedule.cron("0 2 * * *", ZoneId.of("Europe/Berlin"))) {
      coordinator.runSuspending { sendInvoices() }
    }
    coordinator.queue("mails", Codec.UTF8).onItem(4) { mail ->
      coordinator.runSuspending { send(mail) }
    }

    coordinator.job("invoices").runNow()
    assertEquals("invoices", done.take())
    rival.queue("mails", Codec.UTF8).put("hello")
    assertEquals("hello", done.take())
  }

  @Test
  fun transfersInACoroutine(client: Client) = runBlocking {
    val anna = StmKey.of("accounts/anna", Codec.DECIMAL)
    val bert = StmKey.of("accounts/bert", Codec.DECIMAL)
    Stm.of(client).callBlocking { tx -> tx.put(anna, 7L) }
    val isPaid = Stm.of(client).callSuspending { tx ->
      val balance = tx.get(anna) ?: 0
      if (balance >= 7) {
        tx.put(anna, balance - 7)
        tx.put(bert, (tx.get(bert) ?: 0) + 7)
      }
      balance >= 7
    }
    assertTrue(isPaid)
  }
}
