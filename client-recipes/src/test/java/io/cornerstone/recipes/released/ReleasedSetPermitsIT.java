package io.cornerstone.recipes.released;

import static io.cornerstone.recipes.released.PermitsProcess.ACQUIRE;
import static io.cornerstone.recipes.released.PermitsProcess.ANSWER;
import static io.cornerstone.recipes.released.PermitsProcess.COUNT;
import static io.cornerstone.recipes.released.PermitsProcess.RELEASE_OLDEST;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import io.cornerstone.client.Client;
import io.cornerstone.client.KeyRange;
import io.cornerstone.client.fake.Eventually;
import io.cornerstone.client.kv.KeyValue;
import io.cornerstone.recipes.CoordinatedSemaphore;
import io.cornerstone.recipes.Coordinator;
import io.cornerstone.recipes.CoordinatorOptions;
import io.cornerstone.recipes.Hold;
import io.cornerstone.recipes.internal.layout.KeyParts;
import io.cornerstone.testkit.cluster.TestCluster;
import io.cornerstone.testkit.junit.WithCluster;
import java.io.BufferedReader;
import java.io.File;
import java.io.IOException;
import java.io.PrintStream;
import java.io.UncheckedIOException;
import java.net.URISyntaxException;
import java.net.URL;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;

/** A process of a release shares a semaphore with one that changes the number of permits. */
@WithCluster
@EnabledIfSystemProperty(named = "cornerstone.released", matches = ".+")
class ReleasedSetPermitsIT {
  private static final String NAME = "resized";
  private static final Duration PATIENCE = Duration.ofSeconds(30);

  @Test
  void eachProcessAppliesItsOwnNumber(TestCluster cluster, Client client) throws Exception {
    CoordinatorOptions options = CoordinatorOptions.DEFAULT.withSessionTtl(Duration.ofMinutes(5));
    try (OldProcess old = new OldProcess(cluster);
        Coordinator coordinator = Coordinator.of(client, options)) {
      CoordinatedSemaphore semaphore = coordinator.semaphore(NAME, 3);
      for (int i = 1; i <= 3; i++) {
        old.send(ACQUIRE);
        old.awaitHolds(i);
      }
      CompletableFuture<Hold> two = semaphore.async().acquire(2);
      awaitNumbers(client, "3 3 3 3 3");
      old.send(ACQUIRE);
      awaitNumbers(client, "3 3 3 3 3 3");
      assertThat(two).isNotDone();

      semaphore.setPermits(5);
      Hold raised = RecipesPeer.get(two);
      awaitNumbers(client, "3 3 3 5 5 3");
      old.send(RELEASE_OLDEST);
      assertThat(old.send(COUNT)).as("four permits are ahead of its waiter").isEqualTo(2);
      raised.close();
      old.awaitHolds(3);

      semaphore.setPermits(3);
      CompletableFuture<Hold> one = semaphore.async().acquire();
      awaitNumbers(client, "3 3 3 3");
      old.send(ACQUIRE);
      awaitNumbers(client, "3 3 3 3 3");
      semaphore.setPermits(1);
      awaitNumbers(client, "3 3 3 1 3");
      old.send(RELEASE_OLDEST);
      old.send(RELEASE_OLDEST);
      old.awaitHolds(2); // Its waiter has overtaken ours, which needs the first place.
      assertThat(one).isNotDone();

      old.send(RELEASE_OLDEST);
      RecipesPeer.get(one).close();
      old.send(RELEASE_OLDEST);
      awaitNumbers(client, "");
    }
  }

  /** Waits until the keys, oldest first, have these numbers of permits. */
  private static void awaitNumbers(Client client, String expected) {
    Eventually.holds(
        "the numbers " + expected,
        PATIENCE,
        () ->
            String.join(
                    " ",
                    client.kv().get(KeyRange.prefix(NAME + "/")).join().kvs().stream()
                        .sorted(Comparator.comparingLong(KeyValue::createRevision))
                        .map(kv -> KeyParts.permits(kv.value()))
                        .toList())
                .equals(expected));
  }

  /** A {@link PermitsProcess} in a JVM of its own. */
  private static final class OldProcess implements AutoCloseable {
    private final Process process;
    private final PrintStream commands;
    private final BufferedReader output;

    OldProcess(TestCluster cluster) throws IOException, URISyntaxException {
      List<String> path = new ArrayList<>();
      Path tree = Path.of(System.getProperty("cornerstone.released"));
      for (URL entry : RecipesPeer.loaderOf(tree).getURLs()) {
        path.add(Path.of(entry.toURI()).toString());
      }
      List<String> command = new ArrayList<>();
      command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
      command.addAll(List.of("-cp", String.join(File.pathSeparator, path)));
      command.addAll(List.of(PermitsProcess.class.getName(), NAME));
      command.addAll(cluster.endpoints());
      process = new ProcessBuilder(command).redirectErrorStream(true).start();
      commands = new PrintStream(process.getOutputStream(), true, UTF_8);
      output = process.inputReader(UTF_8);
    }

    /** Returns how many permits the process holds afterwards. */
    @CanIgnoreReturnValue
    int send(String command) {
      commands.println(command);
      List<String> log = new ArrayList<>();
      try {
        for (String line = output.readLine(); line != null; line = output.readLine()) {
          if (line.startsWith(ANSWER)) {
            return Integer.parseInt(line.substring(ANSWER.length()));
          }
          log.add(line);
        }
      } catch (IOException e) {
        throw new UncheckedIOException(e);
      }
      throw new AssertionError("the process has ended:\n" + String.join("\n", log));
    }

    void awaitHolds(int count) {
      Eventually.holds(count + " holds of the release", PATIENCE, () -> send(COUNT) == count);
    }

    @Override
    public void close() {
      process.destroyForcibly().onExit().join();
    }
  }
}
