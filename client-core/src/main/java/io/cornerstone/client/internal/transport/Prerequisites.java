package io.cornerstone.client.internal.transport;

import io.cornerstone.client.EtcdException;
import io.cornerstone.client.internal.env.Loop;
import io.cornerstone.client.internal.retry.Failure;
import io.cornerstone.client.internal.retry.FailureKind;
import io.cornerstone.protocol.StatusCode;
import java.util.EnumSet;
import java.util.Set;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Waits until a request can be sent: there must be an endpoint, a {@linkplain ClusterChoice chosen
 * cluster} and, if the client logs in, a token.
 *
 * <p>Calls share lookups, questions and logins, which have deadlines of their own. If one of them
 * fails because no member answers, it is repeated until the deadline of this request.
 *
 * <p>Runs on the client loop.
 */
final class Prerequisites {
  /** Codes of a login that no member answered in time. */
  private static final Set<StatusCode> UNANSWERED =
      EnumSet.of(StatusCode.UNAVAILABLE, StatusCode.DEADLINE_EXCEEDED);

  private final Transport transport;
  private final EndpointPool pool;
  private final boolean needsToken;
  private final Consumer<@Nullable Failure> then;
  private Loop.Timer limit = Loop.Timer.NONE;
  private int failedChoices;
  private int failedLogins;
  private String lastLogin = "";
  private boolean over;

  private Prerequisites(
      Transport transport,
      EndpointPool pool,
      boolean needsToken,
      Consumer<@Nullable Failure> then) {
    this.transport = transport;
    this.pool = pool;
    this.needsToken = needsToken;
    this.then = then;
  }

  /** Whether a request can be sent now. Thread-safe. */
  static boolean areMet(Transport transport, EndpointPool pool, boolean needsToken) {
    return !transport.isClosed()
        && !pool.isEmpty()
        && openChoice(transport, pool) == null
        && !(needsToken && transport.tokens().isNeeded());
  }

  /** A call to one endpoint needs no choice: it may go to another cluster on purpose. */
  private static @Nullable ClusterChoice openChoice(Transport transport, EndpointPool pool) {
    return pool == transport.pool() ? transport.openChoice() : null;
  }

  /**
   * Waits until a request can be sent. Thread-safe.
   *
   * @param nanosMax how long to wait
   * @param then called once, on the client loop, with null or with the reason why the request
   *     cannot be sent
   */
  static void await(
      Transport transport,
      EndpointPool pool,
      boolean needsToken,
      long nanosMax,
      Consumer<@Nullable Failure> then) {
    Prerequisites wait = new Prerequisites(transport, pool, needsToken, then);
    transport.seams().loop().execute(() -> wait.start(nanosMax));
  }

  private void start(long nanosMax) {
    limit = transport.pauses().begin(nanosMax, this::stop);
    check();
  }

  private void check() {
    if (over) {
      return;
    }
    ClusterChoice choice = openChoice(transport, pool);
    if (transport.isClosed()) {
      stop();
    } else if (pool.isEmpty()) {
      transport.discovery().await(this::check);
    } else if (choice != null) {
      choice.await(this::asked);
    } else if (needsToken && transport.tokens().isNeeded()) {
      transport.tokens().login(this::loggedIn);
    } else {
      end(null);
    }
  }

  private void asked(@Nullable Failure failure) {
    if (over || failure == null) {
      check();
    } else if (ClusterChoice.isSplit(failure)) {
      end(failure);
    } else {
      failedChoices++;
      transport.pauses().begin(transport.backoff().pauseNanos(failedChoices), this::check);
    }
  }

  private void loggedIn(@Nullable EtcdException failure) {
    if (over || failure == null) {
      check();
      return;
    }
    lastLogin = String.valueOf(failure.getMessage());
    if (UNANSWERED.contains(failure.code())) {
      failedLogins++;
      transport.pauses().begin(transport.backoff().pauseNanos(failedLogins), this::check);
    } else {
      end(
          new Failure(
              FailureKind.REFUSED, failure.code(), failure.error().orElse(null), lastLogin));
    }
  }

  /** Ends the wait, because the time has passed or the client is closed. */
  private void stop() {
    ClusterChoice choice = openChoice(transport, pool);
    if (transport.isClosed()) {
      end(Failure.of(false, StatusCode.CANCELLED, "the client is closed"));
    } else if (pool.isEmpty()) {
      String names = transport.discovery().describe();
      end(Failure.of(false, StatusCode.UNAVAILABLE, "no endpoint is known: " + names));
    } else if (choice != null) {
      end(choice.timeout());
    } else {
      String why = lastLogin.isEmpty() ? transport.tokens().describeWait() : ": " + lastLogin;
      end(Failure.of(false, StatusCode.DEADLINE_EXCEEDED, "no login in time" + why));
    }
  }

  private void end(@Nullable Failure failure) {
    if (!over) {
      over = true;
      limit.cancel();
      then.accept(failure);
    }
  }
}
