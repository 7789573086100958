package io.cornerstone.mutation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertAll;
import static org.junit.jupiter.api.DynamicTest.dynamicTest;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.api.io.TempDir;

/**
 * The base of each class that lists planted bugs. Every build checks that the bugs still match the
 * sources. With {@code -Dmutations=TEXT}, each bug with that text in its name must make one of its
 * tests fail, and the same tests must pass without a bug.
 */
public abstract class PlantedBugs {
  /** This only ends a run that hangs. The longest run without a bug goes through 1,000 seeds. */
  private static final Duration LIMIT = Duration.ofHours(1);

  private static final int JVMS = 2;

  protected abstract List<Mutation> mutations();

  /** The directory that the files of the bugs are relative to; by default that of the module. */
  protected Path sources() {
    return Path.of("");
  }

  /** Further options for the JVMs that run the tests. */
  protected List<String> jvmOptions() {
    return List.of();
  }

  @Test
  void everyBugMatchesItsSource() {
    assertThat(mutations()).isNotEmpty().allMatch(bug -> !bug.tests().isEmpty(), "names a test");
    assertAll(mutations().stream().map(bug -> () -> bug.changedSources(sources())));
  }

  @TestFactory
  @EnabledIfSystemProperty(named = "mutations", matches = ".*")
  List<DynamicTest> theTestsFailWithEachBugAndPassWithout(@TempDir Path directory) {
    // Maven turns -Dmutations without a value into "true".
    String wanted = System.getProperty("mutations").replaceFirst("^true$", "");
    List<Mutation> bugs = mutations().stream().filter(bug -> bug.name().contains(wanted)).toList();
    List<Mutation> runs = new ArrayList<>();
    bugs.stream()
        .flatMap(bug -> bug.tests().stream())
        .distinct()
        .forEach(test -> runs.add(new Mutation("no bug: " + test, List.of(test), List.of())));
    runs.addAll(bugs);

    ExecutorService threads = Executors.newFixedThreadPool(JVMS);
    List<DynamicTest> results = new ArrayList<>();
    for (Mutation run : runs) {
      Future<?> result = threads.submit(() -> check(run, directory));
      results.add(dynamicTest(run.name(), result::get));
    }
    threads.shutdown();
    return results;
  }

  private Optional<String> check(Mutation run, Path directory)
      throws IOException, InterruptedException {
    long start = System.nanoTime();
    Optional<String> failure =
        new Mutant(run, sources(), jvmOptions(), LIMIT)
            .firstFailure(Files.createTempDirectory(directory, "mutant"));
    long seconds = Duration.ofNanos(System.nanoTime() - start).toSeconds();
    System.out.printf("| %s | %s | %d s |%n", run.name(), failure.orElse("passed"), seconds);
    if (run.edits().isEmpty()) {
      assertThat(failure).as(run.name()).isEmpty();
    } else {
      assertThat(failure).as("a test that detects '%s'", run.name()).isPresent();
    }
    return failure;
  }
}
