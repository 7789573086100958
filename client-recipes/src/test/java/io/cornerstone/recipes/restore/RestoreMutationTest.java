package io.cornerstone.recipes.restore;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.File;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;
import javax.tools.ToolProvider;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Inserts one bug at a time into the client or the recipes. {@link RestoreSimulationTest} must
 * detect it with the seeds of a normal build. Runs with {@code -Dmutations}, whose value selects
 * the mutations with that text in their names.
 */
@EnabledIfSystemProperty(named = "mutations", matches = ".*")
class RestoreMutationTest {
  private static final String CLIENT = "../client-core/src/main/java/io/cornerstone/client/";
  private static final String RECIPES = "src/main/java/io/cornerstone/recipes/";
  private static final String TRACKER = CLIENT + "internal/history/HistoryTracker.java";
  private static final String DETECTED = "detected by ";

  /**
   * One bug.
   *
   * @param original text that occurs exactly once in the file
   */
  record Mutation(String name, String file, String original, String replacement) {}

  private static final List<Mutation> MUTATIONS =
      List.of(
          new Mutation(
              "a lower revision is not noticed",
              TRACKER,
              "known.clusterId() && header.getRevision() >= floor",
              "known.clusterId()"),
          new Mutation("a raised revision is not noticed", TRACKER, "entries(status) > 0", "false"),
          new Mutation(
              "a lagging member counts as a restore",
              TRACKER,
              "read(this::askOthers);",
              "members.read(endpoint, readableKey,"
                  + " h -> { if (h == null) end(Verdict.UNKNOWN); else changed(h); });"),
          new Mutation(
              "a watcher starts from a lost revision",
              TRACKER,
              "whenAbandoned.accept(change);",
              ""),
          new Mutation(
              "leases outlive a restore",
              CLIENT + "internal/lease/LeaseKeeper.java",
              "List.copyOf(leases.values())",
              "List.<KeptLease>of()"),
          new Mutation(
              "a resync reports only newer versions",
              CLIENT + "internal/watch/KnownKeys.java",
              "!known.equals(version)",
              "kv.modRevision() >= next"),
          new Mutation(
              "a cache ignores a list with a lower revision",
              CLIENT + "cache/CacheContent.java",
              "    Set<Bytes> existing =",
              "    if (listRevision < revision) { awaitsList = false; return List.of(); }\n"
                  + "    Set<Bytes> existing ="),
          new Mutation(
              "a linearizable read of a cache accepts older versions in the cluster",
              CLIENT + "cache/CacheContent.java",
              "== own.stream()",
              "<= own.stream()"),
          new Mutation(
              "versions are compared by their revision alone",
              CLIENT + "internal/history/KeyVersion.java",
              "(int) value.getValue() ^ rest",
              "1"),
          new Mutation(
              "a revision guard keeps a lost revision",
              CLIENT + "view/GuardedRead.java",
              "range != null && at < received",
              "false"),
          new Mutation(
              "recipes stop following their keys",
              RECIPES + "internal/RangeFollower.java",
              " && !refused.isHistoryChange()",
              ""),
          new Mutation(
              "a restored key acknowledges a put to a queue",
              RECIPES + "queue/PutBatch.java",
              " || key.get().modRevision() <= writer.modRevision()",
              ""));

  static List<Mutation> mutations() {
    String wanted = System.getProperty("mutations").replaceFirst("^true$", "");
    return MUTATIONS.stream().filter(mutation -> mutation.name().contains(wanted)).toList();
  }

  @ParameterizedTest(allowZeroInvocations = true)
  @MethodSource("mutations")
  void theSimulationDetects(Mutation mutation, @TempDir Path directory) throws Exception {
    Path file = Path.of(mutation.file());
    String source = Files.readString(file);
    assertThat(source).containsOnlyOnce(mutation.original());
    Path changed = directory.resolve(file.getFileName());
    Files.writeString(changed, source.replace(mutation.original(), mutation.replacement()));
    String jars =
        System.getProperty("surefire.test.class.path", System.getProperty("java.class.path"));
    String[] javac = {"-d", directory.toString(), "-cp", jars, "-proc:none", changed.toString()};
    assertThat(ToolProvider.getSystemJavaCompiler().run(null, null, null, javac)).isZero();

    Process run =
        new ProcessBuilder(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-XX:TieredStopAtLevel=1",
                "-cp",
                directory + File.pathSeparator + jars,
                RestoreMutationTest.class.getName())
            .redirectError(ProcessBuilder.Redirect.DISCARD)
            .start();
    List<String> found = run.inputReader().lines().filter(l -> l.startsWith(DETECTED)).toList();

    System.out.printf("| %s | %s |%n", mutation.name(), found);
    assertThat(found).isNotEmpty();
  }

  /** Runs the tests of the simulation until one fails. */
  public static void main(String[] arguments) throws ReflectiveOperationException {
    var tests =
        Stream.of(RestoreSimulationTest.class.getDeclaredMethods())
            .filter(method -> method.isAnnotationPresent(Test.class))
            .sorted(Comparator.comparing(Method::getName))
            .toList();
    for (var test : tests) {
      try {
        test.invoke(new RestoreSimulationTest());
      } catch (InvocationTargetException e) {
        String failure = String.valueOf(e.getCause()).lines().findFirst().orElse("");
        System.out.println(DETECTED + test.getName() + ": " + failure);
        return;
      }
    }
  }
}
