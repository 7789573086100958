package io.cornerstone.testkit.host;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URL;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Checks the class path of {@code cornerstone-testkit-standalone}. That jar has its own copy of the
 * client and the server, linked to relocated libraries, so their classes must not mix with those of
 * the ordinary jars.
 */
public final class StandaloneJar {
  private static final String MARK = "META-INF/cornerstone/standalone";

  /** A class of the client, which all our jars depend on, and one of each other jar. */
  private static final List<String> CLASSES =
      Stream.of(
              "client/Client",
              "server/EmbeddedServer",
              "testkit/cluster/TestCluster",
              "recipes/Coordinator")
          .map(name -> "io/cornerstone/" + name + ".class")
          .toList();

  private StandaloneJar() {}

  /**
   * Does nothing unless the standalone jar is on the class path.
   *
   * @throws IllegalStateException if another jar of Cornerstone is there too, or no SLF4J
   */
  public static void requireAlone() {
    requireAlone(StandaloneJar.class.getClassLoader());
  }

  static void requireAlone(ClassLoader loader) {
    List<String> own = placesOf(loader, MARK).toList();
    if (own.isEmpty()) {
      return;
    }
    Optional<String> other =
        CLASSES.stream()
            .flatMap(name -> placesOf(loader, name))
            .filter(place -> !place.equals(own.get(0)))
            .findFirst();
    if (other.isPresent()) {
      throw new IllegalStateException(
          "cornerstone-testkit-standalone is for projects without another jar of Cornerstone, but"
              + " the class path also has "
              + other.get()
              + ": use cornerstone-client-testkit instead");
    }
    if (loader.getResource("org/slf4j/LoggerFactory.class") == null) {
      throw new IllegalStateException(
          "cornerstone-testkit-standalone needs org.slf4j:slf4j-api among the test dependencies");
    }
  }

  /** Returns the jars and directories that have a resource. */
  private static Stream<String> placesOf(ClassLoader loader, String resource) {
    try {
      return Collections.list(loader.getResources(resource)).stream()
          .map(URL::toString)
          .map(url -> url.replace(resource, "").replaceAll("^jar:|!/$", ""));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
