package io.cornerstone.spring.internal;

import io.cornerstone.client.Client;
import io.cornerstone.client.EtcdException;
import io.cornerstone.client.observe.CallObserver;
import io.cornerstone.client.observe.CallOutcome;
import io.cornerstone.client.observe.ClientObserver;
import io.cornerstone.internal.environment.ParkingFuture;
import io.cornerstone.internal.text.Log;
import io.cornerstone.protocol.StatusCode;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import org.springframework.core.env.Environment;

/**
 * Tells a user who has no server yet about the embedded member. An application that has reached a
 * server has an outage instead, in which a private member would be the wrong remedy.
 */
public final class NoServerHint implements Instrumentation {
  private static final Log LOG = Log.of(NoServerHint.class);
  private static final String TEXT =
      "To develop with one instance and no server, add the dependency cornerstone-server-embedded and set cornerstone.embedded.enabled=true and cornerstone.embedded.voters=1 in a profile.";

  private final boolean isEmbedded;
  private final CompletableFuture<Void> answered = new ParkingFuture<>();
  private final AtomicBoolean isLogged = new AtomicBoolean();

  /** False if the application has a client of its own, which the properties do not affect. */
  private volatile boolean isObserving;

  public NoServerHint(Environment environment) {
    this.isEmbedded = environment.getProperty("cornerstone.embedded.enabled", Boolean.class, false);
  }

  /** Logs the hint once, if a call gets no answer before any call has got one. */
  @Override
  public void observe(Client client) {
    isObserving = true;
    var registration =
        client.observe(
            new ClientObserver() {
              @Override
              public CallObserver callStarted(String method) {
                return outcome -> ended(client, outcome);
              }
            });
    var _ = answered.thenRun(registration::close);
  }

  private void ended(Client client, CallOutcome outcome) {
    Throwable failure = outcome.failure().orElse(null);
    if (failure == null || (failure instanceof EtcdException own && own.error().isPresent())) {
      answered.complete(null);
    } else if (failure instanceof EtcdException own && applies(own) && !isLogged.getAndSet(true)) {
      LOG.warn(
          "no server has answered at {}; check cornerstone.endpoints. {}",
          ShownEndpoints.of(client.config().endpoints()),
          TEXT);
    }
  }

  /** The hint for a failure of the observed client. */
  public Optional<String> after(EtcdException failure) {
    return isObserving && applies(failure) ? Optional.of(TEXT) : Optional.empty();
  }

  /** Adds the hint to the message about a failure during the start. */
  public String addTo(String message, EtcdException failure) {
    return applies(failure) ? message + " " + TEXT : message;
  }

  private boolean applies(EtcdException failure) {
    return !isEmbedded
        && !answered.isDone()
        && failure.error().isEmpty()
        && (failure.code() == StatusCode.UNAVAILABLE
            || failure.code() == StatusCode.DEADLINE_EXCEEDED);
  }
}
