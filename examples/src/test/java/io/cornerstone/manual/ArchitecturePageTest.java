package io.cornerstone.manual;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The tables of {@code ARCHITECTURE.md} name each top package, and only packages that exist. */
class ArchitecturePageTest {
  private static final Pattern NAME = Pattern.compile("`([^`]+)`");

  @ParameterizedTest
  @CsvSource({
    "The client, client-core, client",
    "The member, server-embedded, server",
    "Server process and command line, cli, cli",
    "The test kit, client-testkit, testkit"
  })
  void aTableMatchesTheFoldersOfItsModule(String heading, String module, String base)
      throws IOException {
    Path root = Tables.ROOT.resolve(module + "/src/main/java/io/cornerstone/" + base);
    List<String> named =
        Tables.rowsAfter("ARCHITECTURE.md", "## " + heading).stream()
            .flatMap(row -> NAME.matcher(row.get(0)).results())
            .map(name -> name.group(1))
            .filter(name -> !name.equals(base)) // The row of the root package itself.
            .toList();

    assertThat(named)
        .allSatisfy(name -> assertThat(root.resolve(name.replace('.', '/'))).isDirectory());
    assertThat(named.stream().map(name -> name.replaceFirst("\\..*", "")))
        .containsAll(foldersIn(root));
  }

  private static List<String> foldersIn(Path root) throws IOException {
    try (Stream<Path> files = Files.list(root)) {
      return files.filter(Files::isDirectory).map(path -> path.getFileName().toString()).toList();
    }
  }
}
