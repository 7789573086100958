package io.cornerstone.server.token;

import static org.assertj.core.api.Assertions.assertThat;

import io.cornerstone.client.fake.TestSeeds;
import io.cornerstone.server.auth.Identity;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

class SimpleTokensTest {
  private static final Duration TTL = Duration.ofSeconds(300);

  private final ManualClock clock = new ManualClock();
  private final SimpleTokens tokens = new SimpleTokens(TTL, clock, new Random(TestSeeds.vary(1)));

  private String login(String user) {
    final String token = tokens.create(user, 1, 17);
    tokens.activate(token, user);
    return token;
  }

  private boolean isValid(String token) {
    return tokens.identify(token, 1).isPresent();
  }

  @Test
  void createsTokensInEtcdsFormat() {
    final Set<String> seen = new HashSet<>();
    for (int i = 0; i < 1000; i++) {
      final String token = tokens.create("ann", 1, 17);
      assertThat(token).matches("[a-zA-Z]{16}\\.17");
      assertThat(seen.add(token)).isTrue();
    }
  }

  @Test
  void identifiesTheUserOnceTheLoginIsApplied() {
    final String token = tokens.create("ann", 3, 17);
    assertThat(tokens.identify(token, 3)).isEmpty();
    tokens.activate(token, "ann");
    assertThat(tokens.identify(token, 3)).contains(new Identity("ann", 3));
    assertThat(tokens.identify(token, 9)).contains(new Identity("ann", 9));
    assertThat(tokens.identify(token + "1", 3)).isEmpty();
  }

  @Test
  void expiresWithoutUse() {
    final String token = login("ann");
    clock.pass(TTL);
    assertThat(isValid(token)).isTrue();
    clock.pass(TTL.plus(TTL.dividedBy(64)));
    assertThat(isValid(token)).isFalse();
    assertThat(isValid(token)).as("the failed attempt does not count as a use").isFalse();
  }

  @Test
  void isExtendedByUse() {
    final String token = login("ann");
    for (int i = 0; i < 20; i++) {
      clock.pass(TTL.dividedBy(3));
      assertThat(isValid(token)).isTrue();
      clock.pass(Duration.ofMillis(1));
      assertThat(isValid(token)).isTrue();
    }
    clock.pass(TTL);
    assertThat(isValid(token)).as("the whole lifetime after the last use").isTrue();
  }

  @Test
  void revokesTheTokensOfOneUser() {
    final String first = login("ann");
    final String second = login("ann");
    final String other = login("bob");
    tokens.revoke("ann");
    tokens.revoke("nobody");
    assertThat(List.of(isValid(first), isValid(second), isValid(other)))
        .containsExactly(false, false, true);
    assertThat(isValid(login("ann"))).isTrue();
  }

  @Test
  void revokesAllTokens() {
    final String first = login("ann");
    final String other = login("bob");
    tokens.revokeAll();
    assertThat(isValid(first) || isValid(other)).isFalse();
    assertThat(tokens.size()).isZero();
    assertThat(isValid(login("ann"))).isTrue();
  }

  @Test
  void anEntryThatIsAppliedAgainChangesNothing() {
    final String token = login("ann");
    tokens.activate(token, "ann");
    assertThat(tokens.size()).isEqualTo(1);
    tokens.revoke("ann");
    assertThat(isValid(token)).isFalse();
  }

  @Test
  void laterLoginsRemoveExpiredTokens() {
    final String used = login("ann");
    for (int i = 0; i < 5000; i++) {
      login("user-" + i % 100);
    }
    for (int i = 0; i < 3; i++) {
      clock.pass(TTL.dividedBy(2));
      assertThat(isValid(used)).isTrue();
    }
    for (int i = 0; i < 1000; i++) {
      login("bob");
    }
    assertThat(tokens.size()).isEqualTo(1001);
    assertThat(isValid(used)).isTrue();
  }

  @Test
  void aUserWithTooManyTokensLosesThoseThatAreNotUsed() {
    final String other = login("ann");
    final String used = login("robot");
    final String unused = login("robot");
    clock.pass(Duration.ofSeconds(10));
    assertThat(isValid(used)).isTrue();
    final List<String> latest = new ArrayList<>();
    for (int i = 0; i < 2 * SimpleTokens.TOKENS_PER_USER_MAX; i++) {
      latest.add(login("robot"));
      if (i % 1000 == 0) {
        clock.pass(Duration.ofSeconds(10));
        assertThat(isValid(used)).isTrue();
      }
    }
    assertThat(tokens.size()).isEqualTo(SimpleTokens.TOKENS_PER_USER_MAX + 1);
    assertThat(isValid(other)).isTrue();
    assertThat(isValid(unused)).isFalse();
    assertThat(isValid(latest.getLast())).isTrue();
  }

  @Test
  void threadsDoNotDisturbEachOther() throws Exception {
    final SimpleTokens shared = new SimpleTokens(TTL, clock, new Random(TestSeeds.vary(2)));
    final ExecutorService threads = Executors.newFixedThreadPool(4);
    final List<Future<?>> runs = new ArrayList<>();
    for (int thread = 0; thread < 4; thread++) {
      final String user = "user-" + thread;
      runs.add(
          threads.submit(() -> {
            for (int i = 0; i < 5000; i++) {
              final String token = user + "." + i;
              shared.activate(token, user);
              assertThat(shared.identify(token, 1)).contains(new Identity(user, 1));
              shared.revoke(user);
              assertThat(shared.identify(token, 1)).isEmpty();
            }
          }));
    }
    for (Future<?> run : runs) {
      run.get(60, TimeUnit.SECONDS);
    }
    threads.shutdown();
    assertThat(shared.size()).isZero();
  }
}
