package io.cornerstone.it.process;

import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.cornerstone.testkit.cluster.RealEtcd;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The etcd on the {@code PATH}, for tests that compare its output word for word. */
public final class InstalledEtcd {
  private static final Pattern VERSION = Pattern.compile("[Vv]ersion: 3\\.(\\d+)\\.");
  private static final Optional<RealEtcd> FOUND = RealEtcd.find();
  private static final int SERVER = FOUND.map(etcd -> minor(etcd.etcd(), "--version")).orElse(0);
  private static final int CTL = FOUND.map(etcd -> minor(etcd.etcdctl(), "version")).orElse(0);

  private InstalledEtcd() {}

  /** Returns the installed etcd if its version is 3.{@code minor}. */
  public static Optional<RealEtcd> ofMinor(int minor) {
    return FOUND.filter(etcd -> SERVER == minor);
  }

  /** Skips the test unless etcd and etcdctl 3.4 are installed; later ones print other words. */
  public static RealEtcd version34OrSkip() {
    assumeTrue(SERVER == 4 && CTL == 4, "etcd and etcdctl 3.4 are not installed");
    return FOUND.orElseThrow();
  }

  private static int minor(Path binary, String argument) {
    List<String> command = List.of(binary.toString(), argument);
    Matcher version =
        VERSION.matcher(RunningCommand.run(command, Map.of(), "", Duration.ofMinutes(1)).out());
    return version.find() ? Integer.parseInt(version.group(1)) : 0;
  }
}
