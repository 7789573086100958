package io.cornerstone.testkit.cluster;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/**
 * A server program that takes etcd's flags.
 *
 * @param label name of the server in test names and messages
 * @param command the program and the arguments before the flags. The server runs in a directory of
 *     its own, so paths in the arguments must be absolute; that of the program may be relative
 * @param hasTls whether the server uses TLS, for clients and for other members
 */
public record ServerBinary(String label, List<String> command, boolean hasTls) {
  /** For short runs of several servers on one machine: a small heap and a fast start. */
  private static final List<String> JVM_FLAGS =
      List.of("-Xmx256m", "-XX:+UseSerialGC", "-XX:TieredStopAtLevel=1");

  public ServerBinary {
    command = List.copyOf(command);
  }

  /** Creates a server without TLS. */
  public ServerBinary(String label, List<String> command) {
    this(label, command, false);
  }

  /**
   * Returns the same program with TLS. Its clients trust {@link TestCertificates#trustedCa}. Not
   * for programs that get URLs in their own flags.
   */
  public ServerBinary withTls() {
    return new ServerBinary(label, command, true);
  }

  /** Returns an executable jar, run by the JVM of the caller. */
  public static ServerBinary jar(Path jar) {
    List<String> command = new ArrayList<>();
    command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
    command.addAll(JVM_FLAGS);
    command.add("-jar");
    command.add(jar.toAbsolutePath().toString());
    return new ServerBinary("cornerstone", command);
  }

  /**
   * Returns the executable jar that the build of a checkout has created.
   *
   * @param root root directory of the checkout
   * @throws IllegalStateException if the jar has not been built
   */
  public static ServerBinary ofCheckout(Path root) {
    Path jar = root.resolve("cli/target/cornerstone-server.jar");
    if (!Files.isRegularFile(jar)) {
      throw new IllegalStateException(
          "no executable jar at " + jar + ": build it with mvn package -pl cli -am");
    }
    return jar(jar);
  }

  /** Returns the real etcd. */
  public static ServerBinary of(RealEtcd etcd) {
    return new ServerBinary("etcd", List.of(etcd.etcd().toString()));
  }

  /** Returns the complete command line with these flags. */
  public List<String> with(List<String> flags) {
    List<String> whole = new ArrayList<>(command);
    whole.addAll(hasTls ? MemberTls.flags(flags) : flags);
    return whole;
  }

  @Override
  public String toString() {
    return label;
  }
}
