package io.cornerstone.recipes.internal.coordinator;

import io.cornerstone.client.Client;
import io.cornerstone.client.Diagnosis;
import io.cornerstone.internal.text.Printable;
import io.cornerstone.recipes.internal.plumbing.Blocking;
import io.cornerstone.recipes.internal.plumbing.Deadline;
import io.cornerstone.recipes.internal.plumbing.OpeningFailure;
import io.cornerstone.recipes.session.SessionKeeper;
import io.cornerstone.recipes.session.internal.SessionAccess;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeoutException;
import java.util.stream.Collectors;

/** Explains why there is no session, for the message of a timeout. It sends no request. */
public final class NoSession {
  private static final Duration DIAGNOSIS_TIMEOUT = Duration.ofSeconds(1);

  private NoSession() {}

  /** Returns a timeout with this message. It also names a failure that prevents a session. */
  public static TimeoutException timeout(SessionKeeper sessions, String message)
      throws InterruptedException {
    String cause = sessions.current().isPresent() ? "" : cause(sessions);
    return new TimeoutException(
        Printable.of(
            cause.isEmpty()
                ? message
                : message + "; there is no session with the cluster" + cause));
  }

  /**
   * Returns a colon and the cause; an empty text if nothing has failed yet. The endpoints come
   * first, since an attempt to open a session reports them only after its call timeout.
   */
  static String cause(SessionKeeper sessions) throws InterruptedException {
    OpeningFailure opening =
        SessionAccess.get().attachment(sessions, OpeningFailure.class, OpeningFailure::new);
    return ofEndpoints(sessions.client())
        .or(() -> opening.get().map(Throwable::getMessage))
        .map(cause -> ": " + cause)
        .orElse("");
  }

  /** The last failure of each endpoint; empty if one of them may work. */
  private static Optional<String> ofEndpoints(Client client) throws InterruptedException {
    List<Diagnosis.Endpoint> all;
    try {
      all =
          Blocking.await(client.diagnose(), Deadline.after(DIAGNOSIS_TIMEOUT, client)).endpoints();
    } catch (TimeoutException | CompletionException e) {
      return Optional.empty();
    }
    if (all.isEmpty() || !all.stream().allMatch(Diagnosis.Endpoint::isAvoided)) {
      return Optional.empty();
    }
    return Optional.of(
        all.stream()
            .map(one -> one.address() + ": " + one.lastFailure().orElse("no answer"))
            .collect(Collectors.joining("; ")));
  }
}
