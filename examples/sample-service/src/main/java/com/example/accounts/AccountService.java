package com.example.accounts;

import io.cornerstone.client.Client;
import io.cornerstone.client.EtcdException;
import io.cornerstone.client.IndeterminateException;
import io.cornerstone.client.txn.Compare;
import io.cornerstone.client.txn.Op;
import io.cornerstone.recipes.CoordinatedHold;
import io.cornerstone.recipes.Coordinator;
import io.cornerstone.recipes.CoordinatorOptions;
import io.cornerstone.recipes.HoldLostException;
import io.cornerstone.recipes.LeaderTask;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeoutException;

/**
 * One instance of a service that keeps accounts. All instances share the accounts, and one of them
 * is the leader. Two rules hold even if a server, a connection or an instance fails: each payment
 * is booked exactly once, and each day is closed exactly once, by the leader.
 */
public final class AccountService implements AutoCloseable {
  private static final Duration WAIT = Duration.ofSeconds(10);
  private static final Duration RETRY_PAUSE = Duration.ofMillis(20);

  private final Client client;
  private final Coordinator coordinator;
  private volatile Optional<CoordinatedHold> leadership = Optional.empty();

  /**
   * Starts an instance, which takes part in the election of the leader.
   *
   * @param name identifies the instance, for example a host name
   */
  public AccountService(Client client, String name) {
    this.client = client;
    this.coordinator = Coordinator.of(client, CoordinatorOptions.DEFAULT.withInstanceName(name));
    coordinator.lead(
        "accounts/leader",
        new LeaderTask.Listener() {
          @Override
          public void onElected(CoordinatedHold hold) {
            leadership = Optional.of(hold);
          }

          @Override
          public void onRevoked(CoordinatedHold hold) {
            leadership = Optional.empty();
          }
        });
  }

  /** Returns the sum of the payments to an account. */
  public long balance(String account) {
    return client.kv().get("balance/" + account).join().first().stream()
        .mapToLong(kv -> Long.parseLong(kv.value().utf8()))
        .sum();
  }

  /**
   * Books a payment. Returns when it is certain that it was booked, and that it was booked once.
   */
  public void pay(String paymentId, String account, long amount) throws InterruptedException {
    while (!isBooked(paymentId, account, amount)) {
      Thread.sleep(RETRY_PAUSE.toMillis());
    }
  }

  /** Returns false if the attempt has to be repeated. */
  private boolean isBooked(String paymentId, String account, long amount)
      throws InterruptedException {
    String payment = "payment/" + paymentId;
    try (CoordinatedHold lock = coordinator.lock("lock/" + account).acquire(WAIT)) {
      if (client.kv().get(payment).join().count() > 0) {
        return true; // By an earlier attempt whose answer was lost.
      }
      return client
          .txn()
          .guardedBy(lock) // The lock may have been lost in the meantime.
          .when(Compare.missing(payment))
          .then(
              Op.put("balance/" + account, Long.toString(balance(account) + amount)),
              Op.put(payment, account))
          .commit()
          .join()
          .succeeded();
    } catch (TimeoutException | HoldLostException e) {
      return false;
    } catch (CompletionException e) {
      if (isRefused(e.getCause())) {
        throw e;
      }
      return false;
    }
  }

  /** Returns whether an attempt has failed for a reason that will not go away. */
  private static boolean isRefused(Throwable failure) {
    return failure instanceof EtcdException refused
        && !refused.isTransient()
        && !(refused instanceof IndeterminateException);
  }

  /**
   * Closes a day. Returns false if this instance does not lead, or if the day was closed before.
   */
  public boolean closeDay(String day) {
    return leadership()
        .map(held ->
            client
                .txn()
                .guardedBy(held)
                .when(Compare.missing("closed/" + day))
                .then(Op.put("closed/" + day, "yes"))
                .commit()
                .join()
                .succeeded())
        .orElse(false);
  }

  /** Returns the leadership of this instance, if it leads. */
  Optional<CoordinatedHold> leadership() {
    return leadership;
  }

  @Override
  public void close() {
    coordinator.close();
  }
}
