package io.cornerstone.recipes;

import static java.util.concurrent.TimeUnit.SECONDS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.cornerstone.client.Bytes;
import io.cornerstone.client.Client;
import io.cornerstone.client.codec.Codec;
import io.cornerstone.recipes.election.Candidate;
import io.cornerstone.recipes.election.Election;
import io.cornerstone.recipes.election.Leadership;
import io.cornerstone.recipes.lock.Mutex;
import io.cornerstone.recipes.queue.Delivery;
import io.cornerstone.recipes.queue.WorkQueue;
import io.cornerstone.recipes.session.Session;
import io.cornerstone.recipes.session.SessionExpiredException;
import io.cornerstone.recipes.session.SessionKeeper;
import io.cornerstone.testkit.junit.WithCluster;
import java.io.IOException;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The end of a hold, and the work that runs under it. */
@WithCluster
class ReleaseIT {
  private static <T> T get(CompletableFuture<T> future) throws Exception {
    return future.get(30, SECONDS);
  }

  @ParameterizedTest
  @EnumSource
  void interruptsTheWorkBeforeItDeletesTheKey(Recipe recipe, Client client) throws Exception {
    try (Session session = get(Session.open(client))) {
      Hold hold = get(recipe.acquire(session, "stopped"));
      AtomicLong keysAfterInterrupt = new AtomicLong();
      assertThatThrownBy(() ->
              hold.call(() -> {
                var _ = CompletableFuture.runAsync(hold::release);
                try {
                  return get(new CompletableFuture<String>());
                } finally {
                  keysAfterInterrupt.set(client.kv().get(hold.key()).join().count());
                }
              }))
          .isInstanceOf(HoldLostException.class)
          .hasCauseInstanceOf(InterruptedException.class);
      assertThat(keysAfterInterrupt).hasValue(1);
      assertThat(get(hold.release())).isEqualTo(ReleaseOutcome.RELEASED);
    }
  }

  @ParameterizedTest
  @EnumSource
  void letsWorkReleaseItsOwnHold(Recipe recipe, Client client) throws Exception {
    try (Session session = get(Session.open(client))) {
      Hold hold = get(recipe.acquire(session, "own"));
      ReleaseOutcome outcome = hold.call(() -> get(hold.release()));
      assertThat(outcome).isEqualTo(ReleaseOutcome.RELEASED);
    }
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void letsWorkEndItsOwnDelivery(boolean isDone, Client client) throws Exception {
    try (SessionKeeper sessions = SessionKeeper.start(client, Duration.ofSeconds(60));
        WorkQueue<String> queue = new WorkQueue<>(sessions, "own-" + isDone, Codec.UTF8)) {
      get(queue.put("job"));
      Delivery<String> item = get(queue.take());
      String result =
          item.call(() -> get((isDone ? item.ack() : item.nack()).thenApply(none -> "ended")));
      assertThat(result).isEqualTo("ended");
    }
  }

  @Test
  void aStageThatBlocksAfterALossDoesNotDelayTheInterrupt(Client client) throws Exception {
    CompletableFuture<Void> gate = new CompletableFuture<>();
    try (Session session = get(Session.open(client))) {
      Hold hold = get(new Mutex(session, "blocked").acquire());
      var _ = hold.lost().thenRun(gate::join);
      assertThatThrownBy(() ->
              hold.call(() -> {
                var _ = client.kv().delete(hold.key());
                return get(new CompletableFuture<String>());
              }))
          .hasCauseInstanceOf(InterruptedException.class);
    } finally {
      gate.complete(null);
    }
  }

  @Test
  void aStageThatBlocksAfterTheEndOfASessionStopsNoRecipe(Client client) throws Exception {
    CompletableFuture<Void> gate = new CompletableFuture<>();
    try (Session session = get(Session.open(client, Duration.ofMinutes(10)))) {
      CompletableFuture<Object> heard = new CompletableFuture<>();
      var _ = session.onEnded(heard::complete);
      var _ = session.ended().thenRun(gate::join);
      get(client.leases().revoke(session.leaseId()));

      assertThatThrownBy(() -> get(new Mutex(session, "gone").acquire()))
          .hasCauseInstanceOf(SessionExpiredException.class);
      get(heard);
    } finally {
      gate.complete(null);
    }
  }

  @SuppressWarnings("unchecked") // Other JVM languages throw checked exceptions freely.
  private static <E extends Throwable> void throwUnchecked(Throwable failure) throws E {
    throw (E) failure;
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void aLeaderWhoseListenerThrowsResigns(boolean isChecked, Client client) throws Exception {
    Election election = new Election(client, "broken");
    CompletableFuture<Leadership> ended = new CompletableFuture<>();
    Candidate.Listener listener =
        new Candidate.Listener() {
          @Override
          public void onElected(Leadership leadership) {
            throwUnchecked(
                isChecked
                    ? new IOException("of the test")
                    : new NoClassDefFoundError("of the test"));
          }

          @Override
          public void onEnded(Leadership leadership) {
            ended.complete(leadership);
          }
        };
    try (SessionKeeper sessions = SessionKeeper.start(client, Duration.ofSeconds(60));
        Candidate _ = Candidate.start(election, sessions, Bytes.of("broken"), listener)) {
      assertThat(get(ended).isHeld()).isFalse();
    }
  }
}
