package io.cornerstone.client.internal.transport;

import io.cornerstone.client.EtcdException;
import io.cornerstone.client.internal.env.Loop;
import io.cornerstone.internal.text.Log;
import io.cornerstone.internal.text.TokenText;
import io.cornerstone.protocol.StatusCode;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.function.BiConsumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Asks the application's supplier for tokens, in place of a login.
 *
 * <p>The supplier may block, so it runs on a thread for blocking tasks. A request ends only when
 * the supplier has returned, and {@link Tokens} makes one at a time: a supplier that hangs keeps
 * one thread. Requests that follow each other quickly are spaced by the back-off, because each
 * rejected call asks for a token, and the issuer must not get the load of the application.
 *
 * <p>Runs on the client loop.
 */
final class SuppliedTokens {
  private static final Log LOG = Log.of(SuppliedTokens.class);
  private static final long PATIENCE_SECONDS = 30;
  private static final long PAUSE_NANOS_MAX = TimeUnit.SECONDS.toNanos(1);

  /** The number of quick requests in a row that need no pause. */
  private static final int REQUESTS_AT_ONCE = 2;

  private static final String RUNNING = "the token supplier has not returned";
  private static final String REJECTED =
      "a member has rejected the last token of the supplier or token file; it may have expired, or"
          + " users or roles have changed";

  private final Transport transport;
  private final Supplier<String> supplier;
  private int quickRequests;
  private long answeredAt;
  private boolean isFailureLogged;
  private String whyMissing = RUNNING;

  SuppliedTokens(Transport transport, Supplier<String> supplier) {
    this.transport = transport;
    this.supplier = supplier;
  }

  /** Calls back on the client loop, with a token or with a failure. */
  void request(BiConsumer<@Nullable String, @Nullable Throwable> then) {
    long idleNanos = transport.seams().clock().nanos() - answeredAt;
    boolean isQuick = idleNanos < 2 * PAUSE_NANOS_MAX;
    quickRequests = isQuick ? Math.min(quickRequests + 1, Short.MAX_VALUE) : 1;
    long pause =
        quickRequests <= REQUESTS_AT_ONCE
            ? 0
            : Math.min(
                    PAUSE_NANOS_MAX,
                    transport.backoff().pauseNanos(quickRequests - REQUESTS_AT_ONCE))
                - idleNanos;
    transport.pauses().begin(Math.max(0, pause), () -> ask(then));
  }

  /** Why there is no token, if there is none. */
  String whyMissing() {
    return whyMissing;
  }

  private void ask(BiConsumer<@Nullable String, @Nullable Throwable> then) {
    if (transport.isClosed()) {
      then.accept(null, new EtcdException(StatusCode.CANCELLED, null, "the client is closed"));
      return;
    }
    whyMissing = RUNNING;
    FutureTask<String> task = new FutureTask<>(this::supply);
    Loop loop = transport.seams().loop();
    Loop.Timer limit =
        transport.pauses().begin(TimeUnit.SECONDS.toNanos(PATIENCE_SECONDS), () -> giveUp(task));
    Runnable ended =
        () -> {
          limit.cancel();
          answeredAt = transport.seams().clock().nanos();
          report(task, then);
        };
    transport
        .seams()
        .blocking()
        .execute(() -> {
          task.run();
          loop.execute(ended);
        });
  }

  private String supply() {
    String token = supplier.get();
    return TokenText.parse(token == null ? "" : token);
  }

  /** Also runs when the client is closed. */
  private void giveUp(FutureTask<String> task) {
    if (task.cancel(true) && !transport.isClosed()) {
      log("it has not returned within " + PATIENCE_SECONDS + " s, and is interrupted");
    }
  }

  private void report(
      FutureTask<String> task, BiConsumer<@Nullable String, @Nullable Throwable> then) {
    String token = null;
    String problem = "it was interrupted";
    try {
      token = task.isCancelled() ? null : task.get();
    } catch (ExecutionException e) {
      problem =
          TokenText.hide(String.valueOf(e.getCause())); // Not as a cause, which is not hidden.
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
    if (token == null) {
      log(problem);
      whyMissing = "the token supplier has failed: " + problem;
      then.accept(null, new EtcdException(StatusCode.UNAVAILABLE, null, whyMissing));
      return;
    }
    whyMissing = REJECTED; // Nothing else discards a supplied token.
    if (isFailureLogged) {
      isFailureLogged = false;
      LOG.info("the token supplier works again");
    }
    then.accept(token, null);
  }

  private void log(String problem) {
    if (!isFailureLogged && !transport.isClosed()) {
      isFailureLogged = true;
      LOG.warn("the token supplier has failed: {}", problem);
    }
  }
}
