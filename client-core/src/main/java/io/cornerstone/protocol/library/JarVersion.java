package io.cornerstone.protocol.library;

import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The version of a library, from the name of its jar. Manifests are not used: a merged jar has only
 * that of the application, and the module path hides them.
 *
 * @param text the whole version, such as 1.83.1
 */
record JarVersion(String artifact, String text, int major, int minor) {
  private static final Pattern VERSION =
      Pattern.compile("((\\d{1,4})\\.(\\d{1,4})[^/!]*)\\.jar/?!");

  /**
   * Returns the version in the URL of a class file; empty if the class is in a jar with another
   * name, or in none.
   */
  static Optional<JarVersion> parse(String artifact, String classUrl) {
    int name = classUrl.lastIndexOf(artifact + "-");
    if (name < 0) {
      return Optional.empty();
    }
    Matcher version = VERSION.matcher(classUrl.substring(name + artifact.length() + 1));
    return version.lookingAt()
        ? Optional.of(
            new JarVersion(
                artifact,
                version.group(1),
                Integer.parseInt(version.group(2)),
                Integer.parseInt(version.group(3))))
        : Optional.empty();
  }

  boolean isBefore(int otherMajor, int otherMinor) {
    return major < otherMajor || (major == otherMajor && minor < otherMinor);
  }

  /** Returns whether the versions differ at most in the patch level. */
  boolean isSameRelease(JarVersion other) {
    return major == other.major && minor == other.minor;
  }

  @Override
  public String toString() {
    return artifact + " " + text;
  }
}
