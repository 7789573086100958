package example.contexts

import example.shop.Guarded
import example.shop.loseHold
import io.cornerstone.client.codec.Codec
import io.cornerstone.kotlin.withLockIfFree
import io.cornerstone.recipes.Coordinator
import io.cornerstone.spring.CurrentHold
import io.cornerstone.spring.LeaderOnly
import io.cornerstone.spring.QueueListener
import io.cornerstone.spring.UnderLock
import io.cornerstone.testkit.namespace.TestNamespace
import io.micrometer.context.ContextRegistry
import kotlinx.coroutines.CoroutineScope
import kotlinx.coroutines.Dispatchers
import kotlinx.coroutines.awaitCancellation
import kotlinx.coroutines.flow.Flow
import kotlinx.coroutines.flow.flowOf
import kotlinx.coroutines.launch
import kotlinx.coroutines.runBlocking
import kotlinx.coroutines.withContext
import org.assertj.core.api.Assertions.assertThat
import org.assertj.core.api.Assertions.assertThatThrownBy
import org.junit.jupiter.api.AfterEach
import org.junit.jupiter.api.Test
import org.junit.jupiter.api.Timeout
import org.junit.jupiter.api.assertThrows
import org.junit.jupiter.params.ParameterizedTest
import org.junit.jupiter.params.provider.ValueSource
import org.springframework.boot.autoconfigure.EnableAutoConfiguration
import org.springframework.boot.builder.SpringApplicationBuilder
import org.springframework.context.ConfigurableApplicationContext
import org.springframework.stereotype.Component
import org.springframework.transaction.TransactionDefinition
import org.springframework.transaction.annotation.Transactional
import org.springframework.transaction.reactive.AbstractReactiveTransactionManager
import org.springframework.transaction.reactive.GenericReactiveTransaction
import org.springframework.transaction.reactive.TransactionSynchronizationManager
import reactor.core.publisher.Mono
import java.io.File
import java.net.URLClassLoader
import java.time.Duration
import java.util.concurrent.CopyOnWriteArrayList
import java.util.concurrent.LinkedBlockingQueue

@EnableAutoConfiguration
class Application

@Component
class InTransaction {
  @UnderLock("reactive")
  @Transactional
  suspend fun locked(code: suspend () -> Unit) = code()

  @Transactional
  suspend fun unlocked(code: suspend () -> Unit) = code()
}

@Component
class Listener {
  @QueueListener("items")
  suspend fun handle(item: String) = println(item)
}

@Component
class Inbox {
  val received = LinkedBlockingQueue<String>()

  @QueueListener("inbox")
  suspend fun handle(item: String) = received.put(item)
}

@Component
class Flowing {
  @UnderLock("flow")
  suspend fun numbers(): Flow<Int> = flowOf(1)
}

@Component
class Launching {
  @UnderLock("launch")
  fun start(scope: CoroutineScope) = scope.launch {}
}

@Component
class Leading {
  @LeaderOnly("leader")
  suspend fun lead() = Unit
}

/** Ends each transaction a little later, on another thread, and notes whether its lock is free then. */
class SlowTransactions(private val coordinator: Coordinator) : AbstractReactiveTransactionManager() {
  val ends = CopyOnWriteArrayList<String>()

  override fun doGetTransaction(manager: TransactionSynchronizationManager) = Any()

  override fun doBegin(
    manager: TransactionSynchronizationManager,
    transaction: Any,
    definition: TransactionDefinition,
  ) = Mono.empty<Void>()

  override fun doCommit(manager: TransactionSynchronizationManager, status: GenericReactiveTransaction) = end("commit")

  override fun doRollback(manager: TransactionSynchronizationManager, status: GenericReactiveTransaction) =
    end("rollback")

  private fun end(how: String) = Mono.delay(Duration.ofMillis(100))
    .doOnNext { ends.add("$how, free: ${coordinator.lock("reactive").withLockIfFree {}}") }
    .then()
}

fun start(properties: List<String>, vararg beans: Class<*>): ConfigurableApplicationContext =
  SpringApplicationBuilder(Application::class.java, *beans).properties(*properties.toTypedArray()).run()

/** Runs in a class loader that lacks a jar. */
class StartWithListener : Runnable {
  override fun run() =
    start(listOf("cornerstone.embedded.enabled=true", "cornerstone.embedded.voters=1"), Listener::class.java).close()
}

/** Applications that need a context of their own. */
@Timeout(120)
class ContextsTest {
  private val keys = TestNamespace.open()
  private val cluster = listOf(
    "cornerstone.endpoints=${keys.endpoints().joinToString(",")}",
    "cornerstone.key-prefix=${keys.prefix()}",
  )

  @AfterEach
  fun close() = keys.close()

  @Test
  fun aReactiveTransactionEndsUnderTheLock() {
    start(cluster, SlowTransactions::class.java, InTransaction::class.java).use { context ->
      val bean = context.getBean(InTransaction::class.java)
      val ends = context.getBean(SlowTransactions::class.java).ends
      runBlocking {
        bean.locked {}
        assertThrows<ArithmeticException> { bean.locked { throw ArithmeticException() } }
        val lost = assertThrows<IllegalStateException> {
          bean.locked {
            loseHold(context.getBean(Coordinator::class.java))
            awaitCancellation()
          }
        }
        assertThat(lost).hasMessageContaining("a hold was lost")
        assertThat(ends).containsExactly("commit, free: false", "rollback, free: false", "rollback, free: false")
        assertThat(assertThrows<IllegalStateException> { bean.unlocked { bean.locked {} } })
          .hasMessageContaining("would end before the caller's transaction")
      }
    }
  }

  /** WebFlux calls its handlers without a dispatcher, so the lock moves them to pooled threads. */
  @Test
  fun aLockedMethodHasItsCallersTenantAndLeavesNoneBehind() {
    val tenant = ThreadLocal<String>()
    ContextRegistry.getInstance().registerThreadLocalAccessor("caller", tenant)
    try {
      start(cluster, Guarded::class.java).use { context ->
        val guarded = context.getBean(Guarded::class.java)
        fun visit() = runBlocking(Dispatchers.Unconfined) {
          guarded.under("a") {
            withContext(Dispatchers.Default) { "${tenant.get()}".also { tenant.set("anna") } }
          }
        }
        assertThat(List(20) { visit() }).containsOnly("null")
        tenant.set("bert")
        assertThat(visit()).isEqualTo("bert")
      }
    } finally {
      ContextRegistry.getInstance().removeThreadLocalAccessor("caller")
    }
  }

  @Test
  fun methodsThatWouldRunUnguardedEndTheStart() {
    assertThatThrownBy { start(cluster, InTransaction::class.java) }.hasMessageContaining("outside its transaction")
    assertThatThrownBy { start(cluster, Flowing::class.java) }.hasMessageContaining("cannot return a Flow")
    assertThatThrownBy { start(cluster, Launching::class.java) }.hasMessageContaining("before it returns")
    assertThatThrownBy { start(cluster, Leading::class.java) }.hasMessageContaining("must not be suspend")
  }

  @Test
  fun aDisabledStarterGivesAStandInHold() {
    start(listOf("cornerstone.enabled=false"), Guarded::class.java).use { context ->
      val guarded = context.getBean(Guarded::class.java)
      val token =
        runBlocking { guarded.under("a") { withContext(Dispatchers.IO) { CurrentHold.get().fencingToken() } } }
      assertThat(token).isZero()
    }
  }

  @Test
  fun withoutBackgroundWorkLockedMethodsRunAndListenersDoNot() {
    val off = cluster + "cornerstone.background.enabled=false"
    start(off, Guarded::class.java, Inbox::class.java).use { web ->
      val items = web.getBean(Coordinator::class.java).queue("inbox", Codec.UTF8)
      runBlocking { web.getBean(Guarded::class.java).under("a") { items.put("\"hello\"") } }
      assertThat(items.counts().waiting()).isOne()

      start(cluster, Inbox::class.java).use { worker ->
        assertThat(worker.getBean(Inbox::class.java).received.take()).isEqualTo("hello")
      }
      assertThat(web.getBean(Inbox::class.java).received).isEmpty()
    }
    assertThatThrownBy { start(off, Leading::class.java) }.hasMessageContaining("must not be suspend")
  }

  @ParameterizedTest
  @ValueSource(strings = ["cornerstone-client-kotlin", "kotlinx-coroutines-reactor", "kotlin-reflect"])
  fun aMissingJarIsNamed(jar: String) {
    val rest = System.getProperty("java.class.path").split(File.pathSeparator).map(::File).filter { jar !in it.name }
    val thread = Thread.currentThread()
    val before = thread.contextClassLoader
    URLClassLoader(rest.map { it.toURI().toURL() }.toTypedArray(), ClassLoader.getPlatformClassLoader()).use { loader ->
      val application = loader.loadClass(StartWithListener::class.java.name).getConstructor().newInstance() as Runnable
      thread.contextClassLoader = loader
      try {
        assertThatThrownBy(application::run).hasMessageContainingAll("The suspend method", "Listener.handle", jar)
      } finally {
        thread.contextClassLoader = before
      }
    }
  }
}
