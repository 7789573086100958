package io.cornerstone.recipes.internal;

import io.cornerstone.client.Client;
import io.cornerstone.recipes.ReleaseOutcome;
import java.lang.StackWalker.StackFrame;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/** Waits for asynchronous calls, for the blocking methods of the API. */
public final class Blocking {
  private static final String CLIENT_INTERNALS = Client.class.getPackageName() + ".internal.";

  private Blocking() {}

  /**
   * Whether this thread may wait for a response: it runs neither a simulation nor a callback of a
   * client or a recipe. Only the stack shows that, since the user may supply the callback executor.
   */
  public static boolean mayWait(Client client) {
    return !Delays.isSimulated(client.callbackExecutor())
        && StackWalker.getInstance()
            .walk(
                frames -> frames.map(StackFrame::getClassName).noneMatch(Blocking::runsCallbacks));
  }

  private static boolean runsCallbacks(String className) {
    return className.startsWith(CLIENT_INTERNALS)
        || className.equals(SerialExecutor.class.getName())
        || className.equals(Listeners.class.getName());
  }

  /**
   * Waits until something is closed, at most for the client's call timeout. Ignores failures:
   * remaining keys are deleted with the session's lease.
   */
  public static void awaitEnd(Client client, CompletableFuture<?> closing) {
    long timeoutMillis = client.config().callTimeout().toMillis();
    var unused =
        closing
            .handle((done, failure) -> true)
            .completeOnTimeout(false, timeoutMillis, TimeUnit.MILLISECONDS)
            .join();
  }

  /**
   * Waits for a release, at most for the client's call timeout.
   *
   * @throws java.util.concurrent.CompletionException if the cluster refuses it
   */
  public static void awaitRelease(Client client, CompletableFuture<ReleaseOutcome> release) {
    long timeoutMillis = client.config().callTimeout().toMillis();
    var unused =
        release
            .thenApply(outcome -> true)
            .completeOnTimeout(false, timeoutMillis, TimeUnit.MILLISECONDS)
            .join();
  }
}
