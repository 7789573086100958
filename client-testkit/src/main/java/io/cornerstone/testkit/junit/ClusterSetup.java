package io.cornerstone.testkit.junit;

import io.cornerstone.testkit.cluster.Backend;
import io.cornerstone.testkit.cluster.Capability;
import io.cornerstone.testkit.cluster.TestClusterConfig;
import java.lang.reflect.AnnotatedElement;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.extension.ExtensionContext;

/** The cluster that a test asks for. */
record ClusterSetup(Isolation isolation, TestClusterConfig config, Set<Capability> needs) {
  /**
   * A test that needs faults of links gets the proxies for them. A cluster with a fixed port is not
   * shared, since it would keep the port until the JVM exits.
   */
  ClusterSetup {
    isolation = config.clientPort().isPresent() ? Isolation.CLUSTER : isolation;
    config = needs.contains(Capability.LINKS) ? config.withLinkFaults() : config;
  }

  /** Returns the same setup, but tests that declare the cluster itself have one of their own. */
  ClusterSetup forTests(AnnotatedElement tests, ExtensionContext context) {
    return isolation == Isolation.NAMESPACE && OwnCluster.isDeclaredBy(tests, context)
        ? new ClusterSetup(Isolation.CLUSTER, config, needs)
        : this;
  }

  static ClusterSetup of(WithCluster annotation) {
    TestClusterConfig config =
        TestClusterConfig.DEFAULT.withMembers(annotation.members()).withFlags(annotation.flags());
    config = annotation.clientPort() == 0 ? config : config.withClientPort(annotation.clientPort());
    config = annotation.tls() ? config.withTls() : config;
    config = annotation.accessControl() ? config.withAccessControl() : config;
    return new ClusterSetup(
        annotation.isolation(),
        annotation.backend().isEmpty()
            ? config
            : config.withBackend(Backend.parse(annotation.backend())),
        Set.copyOf(List.of(annotation.needs())));
  }

  /** Returns the reason to skip the test; empty if it must run. */
  Optional<String> obstacle() {
    Set<Capability> all = EnumSet.noneOf(Capability.class);
    all.addAll(needs);
    if (isolation == Isolation.CLUSTER) {
      all.add(Capability.START);
    }
    Optional<String> obstacle = config.obstacle(all);
    // A build that has chosen containers must not pass without them. The start names the cause.
    boolean mustStart =
        obstacle.isPresent()
            && config.requestedBackend().isEmpty()
            && obstacle.equals(TestClusterConfig.DEFAULT.obstacle(Set.of()));
    return mustStart ? Optional.empty() : obstacle;
  }
}
