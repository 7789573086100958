package io.cornerstone.server.boot.instance;

import static org.assertj.core.api.Assertions.assertThat;

import io.cornerstone.server.ServerConfig;
import io.cornerstone.server.Waits;
import java.nio.file.Path;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A voter on whose disk no operation returns, not even on the file of its instance. */
class HungDiskIT extends RunningInstances {
  @TempDir private Path directory;

  @Test
  void aStandbyReplacesItAndItVotesAgainWhenItsDiskIsBack() {
    for (int count : new int[] {3, 1}) {
      start(
          count,
          join(3),
          i -> ServerConfig.singleMember(directory.resolve("m" + i)).withRaft(FAST));
    }
    final Instance sick = all.get(0);
    final Instance other = all.get(1);
    final CompletableFuture<Void> isBack = new CompletableFuture<>();
    sick.disk().set((operation, path) -> isBack.join());
    try {
      put(other, "during");
      awaitVoters(other, "m1", "m2", "m3");

      Waits.until(
          "the news", DEADLINE, () -> sick.run().tolerance().getOrDefault("voters", -1) == 1);
      put(sick, "from the sick instance");
      assertThat(sick.run().obstacle()).isEmpty();
      all.get(2).run().kill();
      Waits.until(
          "more news", DEADLINE, () -> sick.run().tolerance().getOrDefault("voters", -1) == 0);
    } finally {
      isBack.complete(null);
    }

    awaitVoters(other, "m0", "m1", "m3");
    assertThat(count(sick, "during")).isOne();
    assertThat(sick.run().stopped()).isNotDone();
  }

  private static void awaitVoters(Instance at, String... names) {
    Waits.until("the voters", DEADLINE, () -> voters(at).keySet().equals(Set.of(names)));
  }
}
