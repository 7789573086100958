package io.cornerstone.compatibility;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.DynamicTest.dynamicTest;

import com.sun.source.util.JavacTask;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import javax.tools.JavaCompiler;
import javax.tools.ToolProvider;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.io.TempDir;

/** Compiles both sides of each change in {@code changes.txt}, and compares their class files. */
class JavaApiTest {
  private final JavaCompiler compiler = ToolProvider.getSystemJavaCompiler();

  @TestFactory
  Stream<DynamicTest> judgesEachChange(@TempDir Path directory) throws IOException {
    List<String[]> changes = changes();
    JavaApi before = compile(directory.resolve("before"), changes, 0);
    JavaApi after = compile(directory.resolve("after"), changes, 1);
    return IntStream.range(0, changes.size())
        .mapToObj(i ->
            dynamicTest(
                String.join(" | ", changes.get(i)),
                () -> check(changes.get(i), baseline(before, i).breaksIn(list(after, i)))));
  }

  private static void check(String[] change, List<String> breaks) {
    if (change[2].equals("compatible")) {
      assertThat(breaks).as(change[1]).isEmpty();
    } else {
      assertThat(breaks).as(change[1]).anyMatch(complaint -> complaint.contains(change[2]));
    }
  }

  private static List<String[]> changes() throws IOException {
    try (InputStream in = requireNonNull(JavaApiTest.class.getResourceAsStream("/changes.txt"))) {
      return new String(in.readAllBytes(), UTF_8)
          .lines()
          .filter(line -> !line.isEmpty() && !line.startsWith("#"))
          .map(line -> line.split(" \\| ", -1))
          .toList();
    }
  }

  private static String packageOf(int change) {
    return "io.cornerstone.change" + change;
  }

  private JavaApi compile(Path directory, List<String[]> changes, int side) throws IOException {
    String classes = Files.createDirectories(directory.resolve("classes")).toString();
    List<String> options = List.of("-proc:none", "-classpath", classes);
    List<String> arguments = new ArrayList<>(options);
    arguments.addAll(List.of("-d", classes));
    for (int i = 0; i < changes.size(); i++) {
      Path file = Files.createDirectory(directory.resolve(packageOf(i))).resolve("A.java");
      Files.writeString(
          file,
          "package %s; import java.lang.annotation.*; %s"
              .formatted(packageOf(i), changes.get(i)[side]));
      arguments.add(file.toString());
    }
    assertThat(compiler.run(null, null, null, arguments.toArray(String[]::new))).isZero();
    return new JavaApi((JavacTask) compiler.getTask(null, null, null, options, null, null));
  }

  /** Goes through the text, as a baseline does. */
  private static Listing baseline(JavaApi api, int change) {
    return Listing.parse(list(api, change).text());
  }

  private static Listing list(JavaApi api, int change) {
    Listing listing = new Listing();
    api.typesOf(packageOf(change)).forEach(type -> api.list(type, listing));
    return listing;
  }
}
