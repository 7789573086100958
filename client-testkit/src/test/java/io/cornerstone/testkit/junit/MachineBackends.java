package io.cornerstone.testkit.junit;

import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.cornerstone.testkit.cluster.Backend;
import io.cornerstone.testkit.cluster.RealEtcd;
import io.cornerstone.testkit.cluster.TestClusterConfig;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * The backends of this machine that start clusters, as values of the system property. {@code
 * -Dcornerstone.image=IMAGE} names the image of the containers.
 */
public final class MachineBackends {
  private MachineBackends() {}

  /**
   * Returns all backends; a real etcd only if it is installed. Containers need more, which {@link
   * #assumeUsable} checks. If the system property names a backend, returns that one only.
   */
  public static List<String> all() {
    String chosen = System.getProperty(Backend.PROPERTY, "");
    if (!chosen.isEmpty()) {
      return List.of(chosen);
    }
    Path root = Path.of(System.getProperty("cornerstone.root", ".."));
    List<String> backends = new ArrayList<>();
    backends.add("jvm");
    backends.add("process:" + root.resolve("cli/target/cornerstone-server.jar"));
    if (RealEtcd.isAvailable()) {
      backends.add("etcd");
    }
    backends.add(container());
    // A module leaves out the kinds that another module tests.
    String kinds = System.getProperty("cornerstone.backends", "jvm,process,etcd,container");
    backends.removeIf(backend -> !kinds.contains(backend.replaceFirst(":.*", "")));
    return backends;
  }

  /** Returns the backend for containers. */
  public static String container() {
    return "container:" + System.getProperty("cornerstone.image", "etcd");
  }

  /** Skips the test, with the reason, if the backend cannot run here. */
  public static void assumeUsable(String backend) {
    Optional<String> obstacle =
        TestClusterConfig.DEFAULT.withBackend(Backend.parse(backend)).obstacle(Set.of());
    assumeTrue(obstacle.isEmpty(), () -> obstacle.orElse(""));
  }
}
