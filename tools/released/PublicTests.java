import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Finds the tests of a source tree that name only the types of its API baseline. Prints {@code run
 * FILE} for each, and {@code support FILE} for each other test source that they need. A supporting
 * class, such as a fake server, may use internal types. A superclass counts as part of the test.
 *
 * <p>The arguments are the tree, and patterns for the simple names of tests to leave out.
 */
final class PublicTests {
  private static final Pattern SOURCE = Pattern.compile(".*/src/(main|simulation|test)/java/(.*)");
  private static final Pattern COMMENT_OR_TEXT =
      Pattern.compile(
          "(?s)/\\*.*?\\*/|//[^\\n]*|\"\"\".*?\"\"\"|\"(?:[^\"\\\\]++|\\\\.)*+\"|'\\\\?.'");
  private static final Pattern TYPE =
      Pattern.compile("(?<![\\w.])(io\\.cornerstone(\\.[a-z]\\w*)*\\.)?[A-Z]\\w*");
  private static final Pattern SUPERCLASS = Pattern.compile("class \\w+\\s+extends (\\w+)");

  private final Set<String> api;
  private final Set<String> product = new HashSet<>();
  private final Map<String, Path> tests = new TreeMap<>();
  private final Map<String, String> code = new HashMap<>();

  private PublicTests(Path tree) throws IOException {
    api = new HashSet<>(Files.readAllLines(tree.resolve("tools/api-check/baseline/java.txt")));
    List<Path> files;
    try (Stream<Path> all = Files.walk(tree)) {
      files = all.filter(file -> file.toString().endsWith(".java")).toList();
    }
    for (Path file : files) {
      var source = SOURCE.matcher(file.toString());
      if (!source.matches()) {
        continue;
      }
      String name = source.group(2).replace(".java", "").replace('/', '.');
      if (source.group(1).equals("test")) {
        // Two modules can have a class of the same name.
        String key = tree.relativize(file).getName(0) + ":" + name;
        tests.put(key, tree.relativize(file));
        code.put(key, COMMENT_OR_TEXT.matcher(Files.readString(file)).replaceAll(" "));
      } else {
        product.add(name);
      }
    }
  }

  public static void main(String[] arguments) throws IOException {
    String leftOut = Stream.of(arguments).skip(1).collect(Collectors.joining("|"));
    new PublicTests(Path.of(arguments[0]).toAbsolutePath())
        .print(Pattern.compile(".*\\.(" + leftOut.replace("*", "\\w*") + ")"));
  }

  private void print(Pattern leftOut) {
    Set<String> chosen = new TreeSet<>();
    tests.keySet().stream()
        .filter(test -> test.matches(".*(Test|IT)") && !leftOut.matcher(test).matches())
        .filter(this::isPublic)
        .forEach(chosen::add);
    Set<String> needed = new TreeSet<>(chosen);
    Deque<String> open = new ArrayDeque<>(chosen);
    while (!open.isEmpty()) {
      testSourcesIn(open.remove()).stream().filter(needed::add).forEach(open::add);
    }
    for (String one : needed) {
      System.out.println((chosen.contains(one) ? "run " : "support ") + tests.get(one));
    }
  }

  private boolean isPublic(String test) {
    Set<String> internal = typesIn(test);
    internal.retainAll(product);
    internal.removeAll(api);
    List<String> parents =
        SUPERCLASS.matcher(code.get(test)).results().map(found -> "." + found.group(1)).toList();
    return internal.isEmpty()
        && testSourcesIn(test).stream()
            .filter(other -> !other.equals(test) && parents.stream().anyMatch(other::endsWith))
            .allMatch(this::isPublic);
  }

  private List<String> testSourcesIn(String test) {
    Set<String> types = typesIn(test);
    return tests.keySet().stream()
        .filter(other -> types.contains(other.substring(other.indexOf(':') + 1)))
        .toList();
  }

  /** Returns the qualified names. A simple name that is not imported belongs to the package. */
  private Set<String> typesIn(String test) {
    String own = test.substring(test.indexOf(':') + 1, test.lastIndexOf('.') + 1);
    String text = code.get(test);
    return TYPE.matcher(text)
        .results()
        .map(MatchResult::group)
        .distinct()
        .filter(name -> name.contains(".") || !text.contains("." + name + ";\n"))
        .map(name -> name.contains(".") ? name : own + name)
        .collect(Collectors.toCollection(HashSet::new));
  }
}
