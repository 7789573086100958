package io.cornerstone.spring.config;

import static org.assertj.core.api.Assertions.assertThat;

import io.cornerstone.client.Bytes;
import io.cornerstone.client.kv.KeyValue;
import io.cornerstone.client.lease.LeaseId;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Imports short documents that expand to huge ones, in a JVM with a small heap. */
final class YamlExpansionIT {
  @Test
  void refusesWhatExpandsTooFarAndReadsOrdinaryAnchors(@TempDir Path directory) throws Exception {
    Path output = directory.resolve("output");
    Process process =
        new ProcessBuilder(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-Xmx64m",
                "-XX:+UseSerialGC",
                "-XX:TieredStopAtLevel=1",
                "-XX:+ExitOnOutOfMemoryError",
                "-cp",
                System.getProperty("java.class.path"),
                YamlExpansionIT.class.getName())
            .redirectErrorStream(true)
            .redirectOutput(output.toFile())
            .start();
    try {
      assertThat(process.waitFor(60, TimeUnit.SECONDS)).isTrue();
    } finally {
      process.destroyForcibly();
    }

    String refused = ": The document in the key a.yaml cannot be read: ";
    assertThat(Files.readString(output))
        .contains("lists" + refused + "its aliases repeat more than 20,000 values (line 5)")
        .contains("documents" + refused + "its aliases repeat more than 20,000 values")
        .contains("cycle" + refused + "an alias is inside its own anchor (line 1)")
        .contains("chain" + refused + "it has more than 100 levels")
        .contains("text" + refused + "its properties have more than 10,000,000 characters")
        .contains("name" + refused + "its properties have more than 10,000,000 characters")
        .contains(
            "merged: 1",
            "redefined: 2",
            "near the limit: 3",
            "without aliases: 4",
            "long names: 5");
  }

  public static void main(String[] arguments) {
    print("lists", levels(9, "[" + "@, ".repeat(8) + "@]"));
    print("documents", (levels(4, "[" + "@, ".repeat(7) + "@]") + "---\n").repeat(500));
    print("cycle", "a: &a {b: *a}");
    print("chain", levels(60, "[".repeat(40) + "@" + "]".repeat(40)));
    print("text", "a: &a " + "x".repeat(100_000) + "\n? [" + "*a, ".repeat(9_000) + "]\n: 1");
    print("name", "? " + "x".repeat(100_000) + "\n: [" + "1, ".repeat(9_000) + "]");
    print("merged", "base: &base {b: 1, c: 1}\na: {<<: *base, c: 2}");
    print("redefined", "c: &x [&x 2, *x]\na: {b: *x}");
    print(
        "near the limit",
        "c: &c [" + "1, ".repeat(989) + "]\nd: [" + "*c, ".repeat(20) + "]\na.b: 3");
    print("without aliases", "c: [" + "1, ".repeat(25_000) + "]\na.b: 4");
    print("long names", "x".repeat(1_000) + ": [" + "1, ".repeat(9_000) + "]\na.b: 5");
  }

  /** Each level has the form, with an alias of the level before it in place of each at sign. */
  private static String levels(int count, String form) {
    StringBuilder text = new StringBuilder("a0: &a0 " + form.replace("@", "x") + "\n");
    for (int i = 1; i < count; i++) {
      text.append("a%d: &a%d %s\n".formatted(i, i, form.replace("@", "*a" + (i - 1))));
    }
    return text.toString();
  }

  private static void print(String title, String text) {
    Layer layer = Layer.of("a.yaml", "shop", List.of()).get(0);
    KeyValue stored = new KeyValue(Bytes.of(layer.key()), Bytes.of(text), 1, 1, 1, LeaseId.NONE);
    try {
      var sources = Values.sources("name", layer, List.of(stored), profiles -> true);
      System.out.println(title + ": " + sources.get(0).getProperty("a.b"));
    } catch (RuntimeException e) {
      System.out.println(title + ": " + e.getMessage());
    }
  }
}
