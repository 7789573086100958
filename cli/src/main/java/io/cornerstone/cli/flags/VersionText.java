package io.cornerstone.cli.flags;

/** Output of {@code --version}. */
public final class VersionText {
  /** The etcd release whose API this server implements; tools parse it from the first line. */
  static final String ETCD_VERSION = "3.6.0";

  private VersionText() {}

  public static String get() {
    // The version is in the manifest of the jar; classes outside a jar have none.
    String own = VersionText.class.getPackage().getImplementationVersion();
    return "etcd Version: "
        + ETCD_VERSION
        + "\nCornerstone Version: "
        + (own == null ? "development" : own)
        + "\nJava Version: "
        + System.getProperty("java.version")
        + "\nOS/Arch: "
        + System.getProperty("os.name")
        + "/"
        + System.getProperty("os.arch")
        + "\n";
  }
}
