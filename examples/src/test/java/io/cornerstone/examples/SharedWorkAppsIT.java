package io.cornerstone.examples;

import static org.assertj.core.api.Assertions.assertThat;

import io.cornerstone.testkit.cluster.TestCluster;
import io.cornerstone.testkit.junit.Isolation;
import io.cornerstone.testkit.junit.WithCluster;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.ProcessBuilder.Redirect;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** The programs that share out work, in two child processes, through a rolling deployment. */
@WithCluster(isolation = Isolation.CLUSTER)
@Timeout(300)
@Tag("long")
class SharedWorkAppsIT {
  private static final Duration WAIT = Duration.ofSeconds(90);

  /** Runs each program on a thread of its own. */
  static final class AllApps {
    private AllApps() {}

    public static void main(String[] endpoints) throws InterruptedException {
      ExecutorService threads = Executors.newCachedThreadPool();
      var _ =
          threads.submit(() -> {
            PartitionsApp.main(endpoints);
            return null;
          });
      new QuotaApp().main(endpoints);
      new OrdersApp().main(endpoints);
    }
  }

  @Test
  void theSuccessorContinuesWhereTheOldProcessEnded(TestCluster cluster, @TempDir Path directory)
      throws Exception {
    Path output = Files.createFile(directory.resolve("output"));
    Process old = start(cluster, output);
    Process next = old;
    try {
      cluster.await(WAIT, "the first order", () -> lines(output, "shipped ").size() == 1);
      next = start(cluster, output);
      cluster.await(WAIT, "the second order", () -> lines(output, "shipped ").size() >= 2);
      old.toHandle().destroy();
      assertThat(old.waitFor(WAIT.toSeconds(), TimeUnit.SECONDS)).isTrue();

      for (int partition = 0; partition < 8; partition++) {
        String start = "partition " + partition + " processed ";
        int before = lines(output, start).size();
        cluster.await(WAIT, start, () -> lines(output, start).size() > before);
      }
      assertThat(lines(output, "partition ")).doesNotHaveDuplicates();
      assertThat(lines(output, "registered")).hasSize(1);
      assertThat(lines(output, "call ")).hasSize(20);
    } finally {
      old.destroyForcibly();
      next.destroyForcibly();
    }
  }

  private static Process start(TestCluster cluster, Path output) throws IOException {
    return new ProcessBuilder(
            Path.of(System.getProperty("java.home"), "bin", "java").toString(),
            "-Xmx128m",
            "-XX:TieredStopAtLevel=1",
            "-cp",
            System.getProperty("java.class.path"),
            AllApps.class.getName(),
            cluster.member(0).endpoint())
        .redirectErrorStream(true)
        .redirectOutput(Redirect.appendTo(output.toFile()))
        .start();
  }

  private static List<String> lines(Path output, String start) {
    try {
      return Files.readAllLines(output).stream().filter(line -> line.startsWith(start)).toList();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
