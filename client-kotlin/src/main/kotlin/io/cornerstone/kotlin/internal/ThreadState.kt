package io.cornerstone.kotlin.internal

import io.cornerstone.client.Registration
import io.cornerstone.recipes.internal.context.WorkContext
import kotlinx.coroutines.ThreadContextElement
import kotlin.coroutines.CoroutineContext

/** Applies some state to each thread while it runs a coroutine. */
internal class ThreadState(override val key: Key, private val enter: () -> Registration) :
  ThreadContextElement<Registration> {
  /** One for each kind of state. */
  class Key : CoroutineContext.Key<ThreadState>

  override fun updateThreadContext(context: CoroutineContext): Registration = enter()

  override fun restoreThreadContext(context: CoroutineContext, oldState: Registration) = oldState.close()
}

private val WORKING = ThreadState.Key()

/** Puts each thread of a coroutine into this work. It replaces the work of an enclosing coroutine. */
internal fun working(work: WorkContext): CoroutineContext = ThreadState(WORKING, work::enter)

/**
 * Gives the other threads of a coroutine some state of the calling thread. The calling thread keeps
 * its own, including what the coroutine changes there.
 */
internal fun fromThisThread(enter: () -> Registration): CoroutineContext {
  val origin = Thread.currentThread()
  return ThreadState(ThreadState.Key()) { if (Thread.currentThread() === origin) Registration {} else enter() }
}
