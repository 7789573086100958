package io.cornerstone.recipes;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.File;
import java.io.IOException;
import java.lang.reflect.Constructor;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;
import javax.tools.ToolProvider;
import org.junit.jupiter.api.Test;

/**
 * One bug, which a test inserts on purpose.
 *
 * @param original text that occurs exactly once in the file
 */
public record Mutation(String name, String file, String original, String replacement) {
  private static final String DETECTED = "detected by ";

  /** Returns the mutations whose names contain the value of {@code -Dmutations}. */
  public static List<Mutation> selected(List<Mutation> all) {
    String wanted = System.getProperty("mutations").replaceFirst("^true$", "");
    return all.stream().filter(mutation -> mutation.name().contains(wanted)).toList();
  }

  /** Compiles the changed file into a directory, and runs the tests with it in another JVM. */
  public void assertDetectedBy(Class<?> tests, Path directory) throws IOException {
    String source = Files.readString(Path.of(file));
    assertThat(source).containsOnlyOnce(original);
    Path changed = directory.resolve(Path.of(file).getFileName());
    Files.writeString(changed, source.replace(original, replacement));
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
                Mutation.class.getName(),
                tests.getName())
            .redirectError(ProcessBuilder.Redirect.DISCARD)
            .start();
    List<String> found = run.inputReader().lines().filter(l -> l.startsWith(DETECTED)).toList();

    System.out.printf("| %s | %s |%n", name, found);
    assertThat(found).isNotEmpty();
  }

  /** Runs the tests of the named class until one fails. */
  public static void main(String[] arguments) throws ReflectiveOperationException {
    Class<?> type = Class.forName(arguments[0]);
    Constructor<?> constructor = type.getDeclaredConstructor();
    constructor.setAccessible(true);
    List<Method> tests =
        Stream.of(type.getDeclaredMethods())
            .filter(method -> method.isAnnotationPresent(Test.class))
            .sorted(Comparator.comparing(Method::getName))
            .toList();
    for (Method test : tests) {
      try {
        test.setAccessible(true);
        test.invoke(constructor.newInstance());
      } catch (InvocationTargetException e) {
        String failure = String.valueOf(e.getCause()).lines().findFirst().orElse("");
        System.out.println(DETECTED + test.getName() + ": " + failure);
        return;
      }
    }
  }
}
