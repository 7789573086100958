package io.cornerstone.recipes.lock.internal.thread;

import io.cornerstone.client.Client;
import io.cornerstone.client.Registration;
import io.cornerstone.internal.text.Printable;
import io.cornerstone.recipes.Hold;
import io.cornerstone.recipes.internal.plumbing.Blocking;
import io.cornerstone.recipes.internal.plumbing.Deadline;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeoutException;

/**
 * The lock in the cluster behind a {@link ThreadLock}. It is not reentrant.
 *
 * @param <A> one acquisition
 */
public interface LockSource<A> extends BlockingLock<A> {
  Client client();

  /** Names the lock in errors. */
  String title();

  /** Ends the text of an error if the calling thread holds this lock outside of any call. */
  default String whyHeld() {
    return "";
  }

  Hold hold(A acquisition);

  /** Turns a writer into a reader. Returns false if the hold was lost before. */
  default boolean downgrade(A acquisition) {
    throw new IllegalStateException(Printable.of(title()) + " has no readers");
  }

  /** Starts the release for a thread that has died. Does not block. */
  void abandon(A acquisition);

  /** Whether no acquisition can succeed any longer. */
  boolean isClosed();

  /** As {@link NestedWaits#await}. Throws if the caller's own coroutine holds this lock. */
  Registration beginWait();

  /** Waits for other threads of this process, as {@link Blocking#await} does. */
  default void awaitTurn(CompletableFuture<?> turn, Deadline deadline)
      throws InterruptedException, TimeoutException {
    Blocking.await(turn, deadline);
  }
}
