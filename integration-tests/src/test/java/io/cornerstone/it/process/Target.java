package io.cornerstone.it.process;

import io.cornerstone.testkit.cluster.RealEtcd;
import io.cornerstone.testkit.cluster.ServerBinary;
import io.cornerstone.testkit.cluster.process.ServerProcess;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** The servers that a test runs against. */
enum Target {
  CORNERSTONE,
  ETCD;

  /** Longer than the limit of {@code prepare} itself. */
  static final Duration PREPARE_TIMEOUT = Duration.ofMinutes(3);

  /**
   * Flags for clusters whose leader is not to change by itself on a busy machine. That would fail
   * requests, and by design, etcdctl ends its watches if there is no leader for three election
   * timeouts.
   */
  static final String[] CALM = {"--heartbeat-interval=250", "--election-timeout=5000"};

  /** The flags of {@link #startQuickly}. */
  static final String[] QUICK = {
    "--bcrypt-cost=4", "--heartbeat-interval=20", "--election-timeout=200"
  };

  /**
   * Returns the servers for tests with fixed expectations. A run on etcd only confirms those, so it
   * is left to the long run.
   */
  static List<Target> withEtcdIf(boolean isLong) {
    return isLong ? List.of(values()) : List.of(CORNERSTONE);
  }

  /**
   * Starts a single member with cheap password hashes and a short election timeout, since etcd
   * waits for that timeout at every start. The minimum lease TTL is then one second instead of two.
   */
  ServerProcess startQuickly() {
    return ServerProcess.start(binary(), QUICK);
  }

  /**
   * Returns the server to run. Skips the test if it needs a real etcd and none is installed; fails
   * if the build has not created our own jar.
   */
  ServerBinary binary() {
    return this == CORNERSTONE ? checkoutJar() : ServerBinary.of(etcdOrSkip());
  }

  /** With {@code -Dcornerstone.launcher=true}, uses the launcher and its default JVM flags. */
  static ServerBinary checkoutJar() {
    return Boolean.getBoolean("cornerstone.launcher")
        ? launcher(root().resolve("cli/target/cache").toString(), "")
        : Checkout.JAR;
  }

  /** Returns the launcher with the class-data archive of the build. */
  static ServerBinary launcher() {
    var _ = checkoutJar(); // Creates the archive if it is missing.
    return launcher(cacheOfBuild());
  }

  private static String cacheOfBuild() {
    return root().resolve("cli/target/cache").toString();
  }

  /**
   * Returns the launcher of the checkout, with the jar that the build has created and a small JVM.
   *
   * @param cache directory of the class-data archive, or {@code off}
   */
  static ServerBinary launcher(String cache) {
    return launcher(cache, "-Xmx256m -XX:+UseSerialGC -XX:TieredStopAtLevel=1");
  }

  private static ServerBinary launcher(String cache, String jvmFlags) {
    return new ServerBinary(
        "launcher",
        List.of(
            "/usr/bin/env",
            "CORNERSTONE_CACHE=" + cache,
            "CORNERSTONE_JAVA_OPTS=" + jvmFlags,
            "JAVA_HOME=" + System.getProperty("java.home"),
            root().resolve("bin/cornerstone").toString()));
  }

  /**
   * The jar of the checkout with its class-data archive, since the tests start hundreds of JVMs.
   */
  private static final class Checkout {
    static final ServerBinary JAR = withArchive(ServerBinary.ofCheckout(root()).command());

    private static ServerBinary withArchive(List<String> plain) {
      List<String> command = new ArrayList<>(plain);
      // A JVM that cannot use the archive starts without it. It must not mention that.
      command.addAll(
          1,
          List.of(
              "-XX:AOTCache=" + archive(),
              "-Xlog:cds*=off,aot*=off",
              "--sun-misc-unsafe-memory-access=allow")); // As the launcher does.
      return new ServerBinary("cornerstone", command);
    }

    /** Returns the path of the archive. Waits if the JVM of other tests is creating it. */
    private static String archive() {
      List<String> prepare = launcher(cacheOfBuild()).with(List.of("prepare"));
      List<CommandResult> results = new ArrayList<>();
      Until.holds(
          "the class-data archive",
          PREPARE_TIMEOUT,
          () -> {
            results.add(0, RunningCommand.run(prepare, Map.of(), "", PREPARE_TIMEOUT));
            return !results.get(0).err().contains("another process");
          },
          () -> results);
      return results.get(0).out().strip();
    }
  }

  private static Path root() {
    String root = System.getProperty("cornerstone.root");
    if (root == null) {
      throw new IllegalStateException(
          "the system property cornerstone.root must name the root of the checkout");
    }
    return Path.of(root);
  }

  /** Returns the installed etcd 3.4 with its etcdctl, or skips the test. */
  static RealEtcd etcdOrSkip() {
    return InstalledEtcd.version34OrSkip();
  }
}
