package io.cornerstone.recipes.internal.coordinator;

import io.cornerstone.client.Client;
import io.cornerstone.internal.environment.CleanThreads;
import io.cornerstone.internal.environment.Environment;
import io.cornerstone.internal.environment.ParkingFuture;
import io.cornerstone.recipes.internal.hold.HeldWork;
import io.cornerstone.recipes.internal.plumbing.Blocking;
import io.cornerstone.recipes.internal.plumbing.Deadline;
import java.util.concurrent.CompletableFuture;

/** Closes a coordinator once, on a thread that the closing does not wait for. Thread-safe. */
public final class Closer {
  private final Context context;
  private final boolean ownsClient;
  private final CompletableFuture<Void> closed = new ParkingFuture<>();

  public Closer(Context context, boolean ownsClient) {
    this.context = context;
    this.ownsClient = ownsClient;
  }

  public void closeOnShutdown() {
    Thread hook = CleanThreads.create("cornerstone-shutdown", false, this::close);
    Runtime.getRuntime().addShutdownHook(hook);
    var _ = closed.thenRun(() -> removeHook(hook));
  }

  private static void removeHook(Thread hook) {
    try {
      Runtime.getRuntime().removeShutdownHook(hook);
    } catch (IllegalStateException expected) {
      // The JVM is shutting down.
    }
  }

  public void awaitClose() throws InterruptedException {
    Blocking.get(context.client(), closed.copy());
  }

  public void close() {
    Client client = context.client();
    boolean isWorking = context.work().includesCaller();
    if (!context.lifecycle().beginClosing()) {
      if (!isWorking) { // Otherwise the first call waits for this thread.
        Deadline.after(context.lifecycle().closeTimeout(), client).awaitUninterruptibly(closed);
      }
    } else if (isWorking && (HeldWork.isOnThisThread() || context.work().isVisitedByCaller())) {
      Environment.of(client).startThread("cornerstone-close", this::closeNow);
    } else {
      closeNow();
    }
  }

  private void closeNow() {
    try {
      context.lifecycle().close();
      if (ownsClient) {
        context.client().close();
      }
    } finally {
      closed.complete(null);
    }
  }
}
