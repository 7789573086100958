package io.cornerstone.it.process;

import static org.assertj.core.api.Assertions.assertThat;

import io.cornerstone.testkit.cluster.process.ProcessCluster;
import io.cornerstone.testkit.cluster.process.ServerProcess;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.SortedMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestReporter;

/**
 * Kills one, two or all members (SIGKILL) again and again while a client writes. At the end, all
 * acknowledged writes must exist, and all members must have the same history.
 *
 * <p>A build kills all members once, and the long run a few times more; {@code
 * -Dcornerstone.kills=200 -Dcornerstone.seed=7} runs for longer and chooses other members.
 */
class KillLoopIT {
  private static final Duration PATIENCE = Duration.ofSeconds(60);
  private static final int KILLS =
      Integer.getInteger("cornerstone.kills", Boolean.getBoolean("cornerstone.long") ? 12 : 3);
  private static final long SEED = Long.getLong("cornerstone.seed", 1);

  /** Short logs, so that members that were down also need snapshots, and segments are cut often. */
  private static final String[] FLAGS = {"--snapshot-count=500", "--snapshot-catchup-entries=200"};

  private final Random random = new Random(SEED);

  @Test
  void noAcknowledgedWriteIsLost(TestReporter reporter) {
    try (ProcessCluster cluster = ProcessCluster.start(Target.checkoutJar(), 3, FLAGS)) {
      final SortedMap<String, String> acknowledged;
      int kills = 0;
      try (WritingClient client = WritingClient.start("k/", cluster.endpoints())) {
        client.awaitMore(100, PATIENCE);
        while (kills < KILLS) {
          kills += killSome(cluster, client, kills == 0 ? 3 : victimsOfRound());
        }
        client.close();
        acknowledged = client.acknowledged();
      }
      reporter.publishEntry(
          "seed %d: %d kills, %d acknowledged writes".formatted(SEED, kills, acknowledged.size()));
      Agreement.assertEveryMemberHas(cluster, acknowledged);
      Agreement.assertEqualHistories(cluster.members());
      assertThat(kills).isGreaterThanOrEqualTo(KILLS);
    }
  }

  /** Kills some members, waits for writes if a quorum is left, and restarts the members. */
  private int killSome(ProcessCluster cluster, WritingClient client, int count) {
    List<ServerProcess> victims = new ArrayList<>(cluster.members());
    Collections.shuffle(victims, random);
    victims = victims.subList(0, count);
    victims.forEach(ServerProcess::kill);
    if (victims.size() == 1) {
      client.awaitMore(random.nextInt(400), PATIENCE); // The other two continue.
    }
    cluster.startAgain(victims);
    client.awaitMore(1 + random.nextInt(100), PATIENCE);
    return victims.size();
  }

  private int victimsOfRound() {
    int die = random.nextInt(10);
    return die < 6 ? 1 : die < 8 ? 2 : 3;
  }
}
