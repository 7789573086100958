package io.cornerstone.kotlin.internal

import io.cornerstone.kotlin.runSuspending
import io.cornerstone.recipes.CoordinatedHold
import io.cornerstone.recipes.Coordinator
import io.cornerstone.recipes.internal.context.WorkContext
import io.cornerstone.spring.internal.methods.Coroutines
import io.cornerstone.spring.internal.methods.LockedCoroutine
import kotlinx.coroutines.CancellationException
import kotlinx.coroutines.CompletableDeferred
import kotlinx.coroutines.CoroutineScope
import kotlinx.coroutines.CoroutineStart
import kotlinx.coroutines.Job
import kotlinx.coroutines.NonCancellable
import kotlinx.coroutines.currentCoroutineContext
import kotlinx.coroutines.ensureActive
import kotlinx.coroutines.launch
import kotlinx.coroutines.withContext
import reactor.core.publisher.Mono
import reactor.util.context.ContextView
import java.util.concurrent.atomic.AtomicBoolean
import java.util.function.Supplier
import kotlin.coroutines.Continuation
import kotlin.coroutines.CoroutineContext
import kotlin.coroutines.EmptyCoroutineContext
import kotlin.coroutines.intrinsics.suspendCoroutineUninterceptedOrReturn

/** Runs the suspend methods of the Spring starter, which loads this class by its name. */
internal class SpringCoroutines : Coroutines {
  override fun await(coordinator: Coordinator, carrier: Coroutines.Carrier, call: Coroutines.Call): Any? =
    coordinator.runSuspending {
      withContext(fromThisThread(carrier::enter)) { suspendCoroutineUninterceptedOrReturn<Any?>(call::start) }
    }

  override fun carrying(continuation: Any, work: WorkContext): Any {
    @Suppress("UNCHECKED_CAST") // The result is only passed on.
    val caller = continuation as Continuation<Any?>
    return Continuation<Any?>(caller.context + working(work), caller::resumeWith)
  }

  override fun locked(continuation: Any, calls: Supplier<LockedCoroutine>): Any =
    LockedCalls.of((continuation as Continuation<*>).context, calls)
}

/** A class of its own, so that the starter can load the one above to find that Reactor is missing. */
private object LockedCalls {
  private val CALLER = ThreadState.Key()

  fun of(caller: CoroutineContext, calls: Supplier<LockedCoroutine>): Any = Mono.create<Any> { sink ->
    val isAbandoned = AtomicBoolean()
    // As a child of the caller, so that the caller's scope ends only after the release.
    val job =
      CoroutineScope(caller).launch(start = CoroutineStart.UNDISPATCHED) {
        runCatching { perform(calls.get(), sink.contextView()) }
          .fold({ if (it == null) sink.success() else sink.success(it) }, { if (!isAbandoned.get()) sink.error(it) })
      }
    sink.onCancel {
      isAbandoned.set(true)
      job.cancel()
    }
  }

  private suspend fun perform(call: LockedCoroutine, subscriber: ContextView): Any? {
    call.requireNoTransaction { subscriber.getOrEmpty(it) }
    // Without a dispatcher, the lock moves the method from its caller's thread to pooled ones.
    val state = if (isUnconfined()) ThreadState(CALLER, call.stateOfCaller()::enter) else EmptyCoroutineContext
    val ofLock = runCatching { underLock(call.lock(), call.timeout()) { runMethod(call, it, subscriber, state) } }
    currentCoroutineContext().ensureActive()
    return call.outcome(ofLock.exceptionOrNull())
  }

  private suspend fun runMethod(
    call: LockedCoroutine,
    hold: CoordinatedHold,
    subscriber: ContextView,
    state: CoroutineContext,
  ) {
    val carrier = working(call.begin(hold)) + state
    var ended: Result<Any?>? = null // A cancelled withContext drops the result of a method that has committed.
    val failure = runCatching { withContext(carrier) { ended = awaitEnd(call, subscriber) } }
    val outcome = ended ?: failure
    call.end(outcome.getOrNull(), outcome.exceptionOrNull())
  }

  /**
   * A cancellation cancels the method, but not the subscription. So the advice around the method
   * runs to its end, and a commit or a rollback takes place under the lock.
   */
  private suspend fun awaitEnd(call: LockedCoroutine, subscriber: ContextView): Result<Any?> {
    val method = MethodJob()
    val returned = call.proceed(Continuation<Any?>(currentCoroutineContext() + method) {})
    if (returned !is Mono<*>) return Result.success(returned)
    val end = CompletableDeferred<Result<Any?>>()
    returned.contextWrite(subscriber).toFuture().whenComplete { value, failure ->
      end.complete(if (failure == null) Result.success(value) else Result.failure(failure))
    }
    return try {
      end.await()
    } catch (e: CancellationException) {
      method.cancel()
      withContext(NonCancellable) { end.await() }
    }
  }
}

/** Finds the coroutine of the method itself: the first one, or the next one after a retry. */
private class MethodJob : ProxyObserver() {
  companion object Key : CoroutineContext.Key<MethodJob>

  override val key = Key

  @Volatile private var current: Job? = null

  @Volatile private var isCancelled = false

  override fun onResume(job: Job) {
    if (current?.isCompleted != false) {
      current = job
      if (isCancelled) job.cancel()
    }
  }

  fun cancel() {
    isCancelled = true
    current?.cancel()
  }
}
