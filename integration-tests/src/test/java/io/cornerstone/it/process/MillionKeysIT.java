package io.cornerstone.it.process;

import static org.assertj.core.api.Assertions.assertThat;

import io.cornerstone.client.Bytes;
import io.cornerstone.client.Client;
import io.cornerstone.client.KeyRange;
import io.cornerstone.client.kv.GetOptions;
import io.cornerstone.client.kv.Kv;
import io.cornerstone.recipes.Coordinator;
import io.cornerstone.testkit.cluster.TestCluster;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** An import needs little heap, and does not end the session of its client. */
@Tag("long")
class MillionKeysIT {
  private static final int KEYS = 1_000_000;

  @Test
  @Timeout(660)
  void aClientWith64MegabytesWritesAMillionKeysAndKeepsItsLock() {
    try (TestCluster cluster = TestCluster.start(1)) {
      List<String> command =
          List.of(
              System.getProperty("java.home") + "/bin/java",
              "-Xmx64m",
              "-XX:+ExitOnOutOfMemoryError",
              "-XX:TieredStopAtLevel=1",
              "-cp",
              System.getProperty("java.class.path"),
              Importer.class.getName(),
              cluster.endpoints().get(0));
      try (RunningCommand importer = RunningCommand.startOpen(command, Map.of())) {
        assertThat(importer.awaitOutput("\n", Duration.ofMinutes(10)))
            .contains(KEYS + " written, lock held: true");
      }
      Kv kv = cluster.newClient().kv();
      assertThat(kv.get(KeyRange.prefix("k/"), GetOptions.DEFAULT.withCountOnly()).join().count())
          .isEqualTo(KEYS);
    }
  }

  /** The process of the client. */
  static final class Importer {
    private Importer() {}

    public static void main(String[] arguments) throws Exception {
      try (Client client = Client.connect(arguments[0]);
          Coordinator coordinator = Coordinator.of(client)) {
        coordinator
            .lock("import")
            .run(
                TestCluster.PATIENCE,
                hold -> {
                  Stream<Map.Entry<Bytes, Bytes>> entries =
                      IntStream.range(0, KEYS)
                          .mapToObj(i -> Map.entry(Bytes.of("k/" + i), Bytes.of("v" + i)));
                  long count =
                      client
                          .kv()
                          .withTimeout(TestCluster.PATIENCE)
                          .putAll(entries::iterator)
                          .join()
                          .count();
                  boolean isHeld = hold.isHeld() && client.kv().get(hold.key()).join().count() == 1;
                  System.out.println(count + " written, lock held: " + isHeld);
                });
      }
    }
  }
}
