package io.cornerstone.manual;

import static org.assertj.core.api.Assertions.assertThat;

import io.cornerstone.recipes.Coordinator;
import java.io.IOException;
import java.nio.file.FileVisitResult;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.SimpleFileVisitor;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** The pages show only code that compiles, and their links lead somewhere. */
class ManualTest {
  private static final Path ROOT = Path.of(System.getProperty("cornerstone.root", ".."));
  private static final Set<String> GENERATED = Set.of("target", "node_modules", ".git");
  private static final Pattern JAVA = Pattern.compile("(?s)```java\\R(.*?)```");
  private static final Pattern KOTLIN = Pattern.compile("(?s)```kotlin\\R(.*?)```");
  private static final Pattern JAVADOC = Pattern.compile("(?s)<pre>\\{@code\\R(.*?)}</pre>");
  private static final Pattern CODE = Pattern.compile("(?s)```.*?```");
  private static final Pattern LINK = Pattern.compile("]\\((?!https?:)([^)#\\s]*)#?([^)\\s]*)\\)");
  private static final Pattern OMISSION = Pattern.compile("(?m)^ *// \\.\\.\\.$");
  private static final Pattern HEADING = Pattern.compile("(?m)^#+ (.*)");

  /** The site shows this many characters of a line of code, at a width of 1,400 pixels. */
  private static final int COLUMNS = 90;

  @Test
  void allJavaCodeIsPartOfASource() throws IOException {
    String sources = sources();
    List<String> missing = new ArrayList<>();
    int blocks = 0;
    for (Path page : files(".md")) {
      for (MatchResult block : JAVA.matcher(Files.readString(page)).results().toList()) {
        String code = block.group(1);
        blocks++;
        if (!isPartOfASource(code, sources)) {
          missing.add(ROOT.relativize(page) + ":\n" + code);
        }
      }
    }
    assertThat(blocks).isPositive();
    assertThat(missing).as("code that no example and no class of this package has").isEmpty();
  }

  /** A line {@code // ...} stands for any code between two parts of the same source file. */
  private static boolean isPartOfASource(String code, String sources) {
    String parts =
        OMISSION
            .splitAsStream(code)
            .map(part -> Pattern.quote(withoutLayout(part)))
            .collect(Collectors.joining("[^\\n]*?"));
    return Pattern.compile(parts).matcher(sources).find();
  }

  @Test
  void anOmissionJoinsOnlyThePartsOfOneFileInTheirOrder() {
    String sources = "a();b();c();\nd();\n";

    assertThat(isPartOfASource("a();\n// ...\nc();\n", sources)).isTrue();
    assertThat(isPartOfASource("a();\nc();\n", sources)).isFalse();
    assertThat(isPartOfASource("c();\n// ...\na();\n", sources)).isFalse();
    assertThat(isPartOfASource("a();\n// ...\nd();\n", sources)).isFalse();
  }

  @Test
  void theCodeOfTheGuidesAndRecipesFitsThePage() throws IOException {
    assertThat(codeOfGuidesAndRecipes().stream().flatMap(String::lines))
        .isNotEmpty()
        .filteredOn(line -> line.length() > COLUMNS)
        .isEmpty();
  }

  @Test
  void theCodeOfTheGuidesAndRecipesClosesItsBraces() throws IOException {
    assertThat(codeOfGuidesAndRecipes())
        .isNotEmpty()
        .filteredOn(code -> code.replace("{", "").length() != code.replace("}", "").length())
        .isEmpty();
  }

  /** Returns the blocks of Java and Kotlin, also those of the front page. */
  private static List<String> codeOfGuidesAndRecipes() throws IOException {
    List<String> blocks = new ArrayList<>();
    for (Path page : files(".md")) {
      if (ROOT.relativize(page).toString().matches("README.md|docs.(guide|recipes).*")) {
        String text = Files.readString(page);
        Stream.of(JAVA, KOTLIN)
            .flatMap(language -> language.matcher(text).results())
            .forEach(block -> blocks.add(block.group(1)));
      }
    }
    return blocks;
  }

  @Test
  void allCodeOfTheKotlinGuideIsPartOfItsConsumer() throws IOException {
    StringBuilder sources = new StringBuilder();
    for (Path file : files(".kt")) {
      sources.append(withoutLayout(Files.readString(file))).append('\n');
    }
    String page = Files.readString(ROOT.resolve("docs/guide/kotlin.md"));
    assertThat(KOTLIN.matcher(page).results().map(block -> block.group(1)))
        .isNotEmpty()
        .filteredOn(code -> sources.indexOf(withoutLayout(code)) < 0)
        .isEmpty();
  }

  @Test
  void allExamplesOfPackagesArePartOfASource() throws IOException {
    List<String> examples = new ArrayList<>();
    for (Path file : files("package-info.java")) {
      examples.addAll(javadocExamples(file));
    }
    String sources = sources();
    assertThat(examples)
        .isNotEmpty()
        .filteredOn(code -> !sources.contains(withoutLayout(code)))
        .isEmpty();
  }

  @Test
  void eachTypeThatTheCoordinatorReturnsHasAnExampleThatIsPartOfASource() throws IOException {
    String sources = sources();
    assertThat(
            Stream.of(Coordinator.class.getMethods())
                .map(method -> method.getReturnType().getName())
                .filter(type -> type.startsWith("io.cornerstone."))
                .distinct())
        .isNotEmpty()
        .allSatisfy(type ->
            assertThat(javadocExamples(sourceOf(type)))
                .isNotEmpty()
                .allMatch(code -> sources.contains(withoutLayout(code))));
  }

  private static Path sourceOf(String type) {
    String module = type.startsWith("io.cornerstone.client.") ? "client-core" : "client-recipes";
    return ROOT.resolve(module + "/src/main/java/" + type.replace('.', '/') + ".java");
  }

  private static List<String> javadocExamples(Path file) throws IOException {
    return JAVADOC
        .matcher(Files.readString(file))
        .results()
        .map(block -> block.group(1).replaceAll("(?m)^ +\\*", ""))
        .toList();
  }

  private static String sources() throws IOException {
    StringBuilder sources = new StringBuilder();
    for (Path file : files(".java")) {
      if (ROOT.relativize(file).toString().matches("(examples|spring-boot|tools.consumers).*")) {
        sources.append(withoutLayout(Files.readString(file))).append('\n');
      }
    }
    return sources.toString();
  }

  /** The formatter moves white space, and wraps comments. */
  private static String withoutLayout(String code) {
    return code.replaceAll("\\s+|//", "");
  }

  @Test
  void allLinksLeadToAFileAndAHeading() throws IOException {
    List<String> broken = new ArrayList<>();
    for (Path page : files(".md")) {
      for (MatchResult link : LINK.matcher(prose(page)).results().toList()) {
        Path target = link.group(1).isEmpty() ? page : page.resolveSibling(link.group(1));
        String anchor = link.group(2);
        if (!Files.exists(target) || !(anchor.isEmpty() || anchors(target).contains(anchor))) {
          broken.add(ROOT.relativize(page) + ": " + link.group());
        }
      }
    }
    assertThat(broken).isEmpty();
  }

  @Test
  void theIndexListsEveryPage() throws IOException {
    String index =
        prose(ROOT.resolve("docs/README.md"))
            + prose(ROOT.resolve("CONTRIBUTING.md")).replace("](docs/internals/", "](internals/");
    List<String> pages =
        files(".md").stream()
            .map(page -> ROOT.relativize(page).toString().replace('\\', '/'))
            .filter(page -> page.startsWith("docs/") && !page.matches("docs/(adr/.*|README.md)"))
            .map(page -> page.substring("docs/".length()))
            .toList();
    assertThat(pages).isNotEmpty().filteredOn(page -> !index.contains("](" + page)).isEmpty();
  }

  private static String prose(Path page) throws IOException {
    return CODE.matcher(Files.readString(page)).replaceAll("");
  }

  /** Returns the anchors that GitHub gives the headings. */
  private static List<String> anchors(Path page) throws IOException {
    return HEADING
        .matcher(prose(page))
        .results()
        .map(heading -> heading.group(1).strip().toLowerCase(Locale.ROOT))
        .map(text -> text.replaceAll("[^\\w\\- ]", "").replace(' ', '-'))
        .toList();
  }

  private static List<Path> files(String ending) throws IOException {
    List<Path> found = new ArrayList<>();
    Files.walkFileTree(
        ROOT,
        new SimpleFileVisitor<>() {
          @Override
          public FileVisitResult preVisitDirectory(Path directory, BasicFileAttributes attributes) {
            boolean isOurs =
                directory.equals(ROOT) || !GENERATED.contains(directory.getFileName().toString());
            return isOurs ? FileVisitResult.CONTINUE : FileVisitResult.SKIP_SUBTREE;
          }

          @Override
          public FileVisitResult visitFile(Path file, BasicFileAttributes attributes) {
            if (file.toString().endsWith(ending)) {
              found.add(file);
            }
            return FileVisitResult.CONTINUE;
          }
        });
    return found;
  }
}
