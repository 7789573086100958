package io.cornerstone.recipes.session;

import io.cornerstone.client.Client;
import io.cornerstone.client.EtcdException;
import io.cornerstone.client.IndeterminateException;
import io.cornerstone.client.Registration;
import io.cornerstone.client.lease.KeepAlive;
import io.cornerstone.recipes.internal.SerialExecutor;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;

/**
 * Revokes a lease whose guaranteed lifetime has passed, so that its keys block nobody. In a
 * restored cluster the lease stays: its keys keep locks closed whose later holders may not have
 * noticed the restore yet.
 *
 * <pre>
 * IN_USE   -> REVOKING  the lease was not renewed in time
 * REVOKING -> SETTLED   the cluster has responded to the revocation, or has another history
 * all      -> SETTLED   the session is detached, or has ended in another way
 * </pre>
 */
final class LostLease {
  private static final Duration PAUSE = Duration.ofMillis(200);

  private final Client client;
  private final KeepAlive keepAlive;
  private final SerialExecutor serial;
  private final CompletableFuture<Void> settled = new CompletableFuture<>();
  private State state = State.IN_USE;
  private Registration wait = () -> {};

  private enum State {
    IN_USE,
    REVOKING,
    SETTLED
  }

  LostLease(Client client, KeepAlive keepAlive) {
    this.client = client;
    this.keepAlive = keepAlive;
    this.serial = new SerialExecutor(client.callbackExecutor());
  }

  /** Revokes the lease once the cluster responds. */
  void revoke() {
    serial.execute(
        () -> {
          if (state == State.IN_USE) {
            state = State.REVOKING;
            checkHistory();
          }
        });
  }

  /** Leaves the lease as it is from now on. */
  void leave() {
    serial.execute(this::settle);
  }

  /** Completes when no further request follows. */
  CompletableFuture<Void> settled() {
    return settled.copy();
  }

  private void checkHistory() {
    CompletableFuture<Boolean> check = keepAlive.isSameHistory();
    wait = () -> check.cancel(false);
    serial.whenDone(check, this::checked, failure -> settle());
  }

  private void checked(boolean isSameHistory) {
    if (isSameHistory && state == State.REVOKING) {
      serial.whenDone(client.leases().revoke(keepAlive.id()), header -> settle(), this::failed);
    } else {
      settle();
    }
  }

  private void failed(Throwable failure) {
    boolean mayRepeat =
        failure instanceof EtcdException e
            && (e.isTransient() || e instanceof IndeterminateException);
    if (mayRepeat && state == State.REVOKING) {
      wait = serial.schedule(PAUSE, this::checkHistory);
    } else {
      settle();
    }
  }

  private void settle() {
    if (state != State.SETTLED) {
      state = State.SETTLED;
      wait.close();
      serial.deliver(() -> settled.complete(null));
    }
  }
}
