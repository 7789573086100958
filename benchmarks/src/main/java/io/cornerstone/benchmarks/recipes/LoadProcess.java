package io.cornerstone.benchmarks.recipes;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.cornerstone.benchmarks.PeerResult;
import io.cornerstone.benchmarks.recipes.RecipePlan.Contestant;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.Writer;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** A process that runs {@link RecipeLoad} with one library, a line at a time. */
final class LoadProcess implements AutoCloseable {
  static final Path CURATOR_JAR = Path.of("benchmarks/baselines/curator/target/peer-curator.jar");
  static final Path ADAPTERS_JAR =
      Path.of("benchmarks/baselines/adapters/target/peer-adapters.jar");
  static final String ONLY_ERRORS = "-Dorg.slf4j.simpleLogger.defaultLogLevel=error";

  private final Process process;

  private LoadProcess(Contestant who, String classPath, String mainClass) throws IOException {
    this.process =
        new ProcessBuilder(
                java("-XX:+UseG1GC", ONLY_ERRORS, "-cp", classPath, mainClass, who.argument()))
            .redirectError(ProcessBuilder.Redirect.INHERIT)
            .start();
  }

  static LoadProcess of(Contestant who) throws IOException {
    String root = "io.cornerstone.benchmarks.";
    return switch (who) {
      case CORNERSTONE, ETCD ->
          new LoadProcess(
              who, System.getProperty("java.class.path"), CornerstoneRecipes.class.getName());
      case CURATOR -> new LoadProcess(who, CURATOR_JAR.toString(), root + "curator.CuratorRecipes");
      case SPRING -> new LoadProcess(who, ADAPTERS_JAR.toString(), root + "adapters.SpringRecipes");
      case KOTLIN, COROUTINES ->
          new LoadProcess(who, ADAPTERS_JAR.toString(), root + "adapters.KotlinRecipes");
    };
  }

  /** The command for a JVM of the comparison. */
  static List<String> java(String... arguments) {
    String java = Path.of(System.getProperty("java.home"), "bin", "java").toString();
    return Stream.concat(Stream.of(java, "-Xms512m", "-Xmx512m"), Stream.of(arguments)).toList();
  }

  /** Runs one line against a server, and waits for its result. */
  PeerResult measure(RecipeLine line, String endpoint, Duration duration) throws IOException {
    Writer orders = process.outputWriter(UTF_8);
    orders.write(line.name() + " " + endpoint + " " + duration.toMillis() + "\n");
    orders.flush();
    BufferedReader answers = process.inputReader(UTF_8);
    for (String answer = answers.readLine(); answer != null; answer = answers.readLine()) {
      Optional<PeerResult> result = PeerResult.parse(answer);
      if (result.isPresent()) {
        return result.get();
      }
      System.err.println(answer);
    }
    throw new IllegalStateException("the load has failed in the line " + line.argument());
  }

  @Override
  public void close() {
    process.destroy();
    process.onExit().join();
  }
}
