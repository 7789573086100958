package io.cornerstone.benchmarks.weight;

import java.nio.file.Files;
import java.nio.file.Path;

/** A library with a {@link Locker}. */
enum Library {
  CORNERSTONE("Cornerstone", System.getProperty("java.class.path"), "weight.CornerstoneLocker"),
  TEMPORARY(
      "Cornerstone, temporary",
      System.getProperty("java.class.path"),
      "weight.CornerstoneLocker$Temporary"),
  STUBS("bare gRPC stubs", System.getProperty("java.class.path"), "weight.StubLocker"),
  HAZELCAST("Hazelcast", baseline("hazelcast"), "hazelcast.HazelcastLocker"),
  CURATOR("Curator", baseline("curator"), "curator.CuratorLocker");

  final String title;
  final String classPath;
  final String mainClass;

  Library(String title, String classPath, String mainClass) {
    this.title = title;
    this.classPath = classPath;
    this.mainClass = "io.cornerstone.benchmarks." + mainClass;
  }

  private static String baseline(String name) {
    return "benchmarks/baselines/" + name + "/target/peer-" + name + ".jar";
  }

  /** Throws {@link IllegalArgumentException} if its jar is missing. */
  void requireBuilt() {
    if ((this == HAZELCAST || this == CURATOR) && !Files.exists(Path.of(classPath))) {
      throw new IllegalArgumentException("there is no " + classPath + "; build with -Pbaselines");
    }
  }
}
