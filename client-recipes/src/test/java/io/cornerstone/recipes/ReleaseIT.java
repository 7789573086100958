package io.cornerstone.recipes;

import static java.util.concurrent.TimeUnit.SECONDS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.cornerstone.client.Bytes;
import io.cornerstone.client.Client;
import io.cornerstone.recipes.election.Candidate;
import io.cornerstone.recipes.election.Election;
import io.cornerstone.recipes.election.Leadership;
import io.cornerstone.recipes.session.Session;
import io.cornerstone.recipes.session.SessionKeeper;
import io.cornerstone.testkit.junit.WithCluster;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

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
      assertThatThrownBy(
              () ->
                  hold.call(
                      () -> {
                        var unused = CompletableFuture.runAsync(hold::release);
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

  @Test
  void aLeaderWhoseListenerThrowsAnErrorResigns(Client client) throws Exception {
    Election election = new Election(client, "broken");
    CompletableFuture<Leadership> ended = new CompletableFuture<>();
    Candidate.Listener listener =
        new Candidate.Listener() {
          @Override
          public void onElected(Leadership leadership) {
            throw new NoClassDefFoundError("thrown by the test");
          }

          @Override
          public void onEnded(Leadership leadership) {
            ended.complete(leadership);
          }
        };
    try (SessionKeeper sessions = SessionKeeper.start(client, Duration.ofSeconds(60));
        Candidate unused = Candidate.start(election, sessions, Bytes.of("broken"), listener)) {
      assertThat(get(ended).isHeld()).isFalse();
    }
  }
}
