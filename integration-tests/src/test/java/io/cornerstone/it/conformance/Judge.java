package io.cornerstone.it.conformance;

import io.cornerstone.testkit.cluster.RealEtcd;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The etcd that our server is compared with: the 3.6 built by {@code tools/etcd/build}, or else the
 * one on the {@code PATH}.
 *
 * @param isOlder whether its release is older than 3.6, so that some responses differ
 */
record Judge(Path binary, boolean isOlder) {
  static final String MISSING = "skipped, no etcd found; tools/etcd/build builds one";

  private static final Pattern VERSION = Pattern.compile("etcd Version: 3\\.(\\d+)\\.");
  private static final int MINOR_FOLLOWED = 6;

  static Optional<Judge> find() {
    Path built = Path.of(System.getProperty("cornerstone.root", "."), "target", "etcd", "etcd");
    return Files.isExecutable(built)
        ? Optional.of(of(built))
        : RealEtcd.find().map(etcd -> of(etcd.etcd()));
  }

  private static Judge of(Path binary) {
    try {
      Process process = new ProcessBuilder(binary.toString(), "--version").start();
      String text = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
      Matcher version = VERSION.matcher(text);
      if (!version.find()) {
        throw new IllegalStateException(binary + " does not print its version: " + text);
      }
      return new Judge(binary, Integer.parseInt(version.group(1)) < MINOR_FOLLOWED);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
