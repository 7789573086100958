package io.cornerstone.server.sim;

import static org.assertj.core.api.Assertions.assertThat;

import io.cornerstone.server.env.SystemClock;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.api.io.TempDir;

/**
 * Runs tests of the build against mutated servers, two at a time and each in its own process.
 * Enabled by {@code -Dmutations}. The tests must detect every mutation and must pass without one.
 */
@EnabledIfSystemProperty(named = "mutations", matches = ".*")
class MutationSimulationTest {
  private static final long SECONDS_MAX = 900;

  private final SystemClock clock = new SystemClock();

  /** {@code finding} is empty if the mutation was not detected. */
  private record Outcome(String name, String finding, double seconds) {}

  @Test
  void theBuildDetectsEveryMutation(@TempDir Path directory) {
    final String only = System.getProperty("mutations", "");
    final List<CompletableFuture<Outcome>> runs = new ArrayList<>();
    final ExecutorService threads = Executors.newFixedThreadPool(2);
    for (Mutation mutation : Mutations.ALL) {
      if (mutation.name().contains(only)) {
        final Path own = directory.resolve("m" + runs.size());
        runs.add(CompletableFuture.supplyAsync(() -> print(run(mutation, own)), threads));
      }
    }
    threads.shutdown();
    CompletableFuture.allOf(runs.toArray(CompletableFuture<?>[]::new)).join();
    assertThat(runs.stream().map(CompletableFuture::join).filter(one -> one.finding().isEmpty()))
        .as("mutations that were not found")
        .isEmpty();
  }

  @Test
  void theUnmodifiedServerPasses(@TempDir Path directory) {
    final Outcome outcome = run(new Mutation("none", List.of()), directory);
    print(outcome);
    assertThat(outcome.finding()).isEmpty();
  }

  private static Outcome print(Outcome outcome) {
    System.out.printf(
        "| %s | %s | %.0f s |%n",
        outcome.name(),
        outcome.finding().isEmpty() ? "not found" : outcome.finding(),
        outcome.seconds());
    return outcome;
  }

  private Outcome run(Mutation mutation, Path directory) {
    final String classPath =
        System.getProperty("surefire.test.class.path", System.getProperty("java.class.path"));
    final long start = clock.monotonicNanos();
    try {
      Files.createDirectories(directory);
      mutation.compileInto(directory, classPath);
      final Path output = directory.resolve("output.txt");
      final List<String> command =
          new ArrayList<>(
              List.of(
                  Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                  "-Xmx512m",
                  "-XX:+UseSerialGC",
                  "-XX:TieredStopAtLevel=1",
                  "-Dcornerstone.long=true",
                  "-Dorg.slf4j.simpleLogger.defaultLogLevel=off",
                  "-cp",
                  directory + java.io.File.pathSeparator + classPath,
                  MutantRun.class.getName()));
      mutation.tests().forEach(tests -> command.add(tests.name()));
      final Process process =
          new ProcessBuilder(command)
              .redirectErrorStream(true)
              .redirectOutput(output.toFile())
              .start();
      final boolean hasEnded = process.waitFor(SECONDS_MAX, TimeUnit.SECONDS);
      process.destroyForcibly();
      final double seconds = (clock.monotonicNanos() - start) / 1e9;
      if (hasEnded && process.exitValue() == 0) {
        return new Outcome(mutation.name(), "", seconds);
      }
      final String last =
          Files.readString(output, StandardCharsets.UTF_8).lines().reduce("", (a, b) -> b);
      assertThat(hasEnded).as("%s ends within %d s", mutation.name(), SECONDS_MAX).isTrue();
      assertThat(process.exitValue())
          .as("%s: %s", mutation.name(), Files.readString(output))
          .isEqualTo(MutantRun.DETECTED);
      return new Outcome(mutation.name(), last, seconds);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new IllegalStateException(e);
    }
  }
}
