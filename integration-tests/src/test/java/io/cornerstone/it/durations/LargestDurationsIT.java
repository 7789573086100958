package io.cornerstone.it.durations;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertTimeoutPreemptively;

import com.google.common.reflect.ClassPath;
import io.cornerstone.client.Client;
import io.cornerstone.recipes.Coordinator;
import io.cornerstone.testkit.cluster.TestCluster;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.reflect.Executable;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.io.TempDir;

/** A wait saturates, and a value that cannot be stored is refused at once with its limit. */
class LargestDurationsIT {
  private static final String MODULES = "io\\.cornerstone\\.(client|recipes|testkit)\\b.*";
  private static final String NOT_EXPORTED =
      ".*\\.(internal|testkit\\.(container|event|host|seam|tap|wire))\\b.*";
  private static final Duration ROW_TIME_MAX = Duration.ofMinutes(1);

  private final Rows rows = new Rows();

  LargestDurationsIT() {
    new ClientRows(rows).add();
    new ObserverRows(rows).add();
    new LockRows(rows).add();
    new WorkRows(rows).add();
    new KitRows(rows).add();
  }

  @TestFactory
  Stream<DynamicTest> forEver() {
    return tests(ChronoUnit.FOREVER.getDuration());
  }

  @TestFactory
  Stream<DynamicTest> mostMilliseconds() {
    return tests(Duration.ofMillis(Long.MAX_VALUE));
  }

  private Stream<DynamicTest> tests(Duration time) {
    return rows.all().entrySet().stream()
        .map(row ->
            DynamicTest.dynamicTest(
                row.getKey(),
                () -> assertTimeoutPreemptively(ROW_TIME_MAX, () -> row.getValue().check(time))));
  }

  /** The rows of timeouts have a simulated network, and no stream. */
  @Test
  void anEndlessTimeoutWorksOnASocket(@TempDir Path folder) {
    Duration time = ChronoUnit.FOREVER.getDuration();
    try (TestCluster cluster = TestCluster.start(1)) {
      Client client = cluster.newClient();
      assertThat(client.kv().withTimeout(time).put("key", "value")).succeedsWithin(ROW_TIME_MAX);
      assertThat(client.maintenance().withTimeout(time).snapshot(folder.resolve("snapshot")))
          .succeedsWithin(ROW_TIME_MAX);
    }
  }

  @Test
  void eachPublicMethodHasARow() throws IOException {
    List<String> modules =
        Stream.of(Client.class, Coordinator.class, TestCluster.class)
            .map(type -> type.getResource(type.getSimpleName() + ".class").toString())
            .map(LargestDurationsIT::rootOf)
            .toList();
    List<String> methods =
        ClassPath.from(getClass().getClassLoader()).getAllClasses().stream()
            .filter(type -> type.getPackageName().matches(MODULES))
            .filter(type -> !type.getPackageName().matches(NOT_EXPORTED))
            .filter(type -> modules.contains(rootOf(type.url().toString())))
            .filter(LargestDurationsIT::mentionsDuration)
            .map(ClassPath.ClassInfo::load)
            .filter(LargestDurationsIT::isPublic)
            .flatMap(type ->
                Stream.<Executable>concat(
                    Stream.of(type.getDeclaredMethods()), Stream.of(type.getConstructors())))
            .filter(method -> Modifier.isPublic(method.getModifiers()) && !method.isSynthetic())
            .filter(method ->
                List.of(method.getGenericParameterTypes())
                    .toString()
                    .contains("java.time.Duration"))
            .map(LargestDurationsIT::signature)
            .toList();

    assertThat(rows.all().keySet()).containsExactlyInAnyOrderElementsOf(methods);
  }

  private static String rootOf(String classUrl) {
    return classUrl.substring(0, classUrl.lastIndexOf("io/cornerstone/"));
  }

  /** Other classes are not loaded, since they may need an optional library. */
  private static boolean mentionsDuration(ClassPath.ClassInfo type) {
    try {
      return type.asCharSource(StandardCharsets.ISO_8859_1).read().contains("Ljava/time/Duration;");
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private static boolean isPublic(Class<?> type) {
    return Modifier.isPublic(type.getModifiers())
        && (type.getEnclosingClass() == null || isPublic(type.getEnclosingClass()));
  }

  private static String signature(Executable method) {
    return method.getDeclaringClass().getSimpleName()
        + (method instanceof Method ? "." + method.getName() : "")
        + Stream.of(method.getParameterTypes())
            .map(Class::getSimpleName)
            .collect(Collectors.joining(", ", "(", ")"));
  }
}
