package io.cornerstone.it.process;

import io.cornerstone.testkit.cluster.process.ServerProcess;
import java.util.EnumMap;
import java.util.Map;
import java.util.Objects;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;

/**
 * Base class of tests that need the executable jar and a real etcd at the same time. Both start
 * empty.
 */
abstract class OnBothServers {
  private static final Map<Target, ServerProcess> SERVERS = new EnumMap<>(Target.class);

  @BeforeAll
  static void start() {
    Target.etcdOrSkip();
    for (Target target : Target.values()) {
      SERVERS.put(target, ServerProcess.start(target.binary(), "--bcrypt-cost=4"));
    }
  }

  @AfterAll
  static void stop() {
    SERVERS.values().forEach(ServerProcess::close);
    SERVERS.clear();
  }

  /** Returns etcdctl for one of the two servers. */
  static Etcdctl ctl(Target target) {
    ServerProcess server = Objects.requireNonNull(SERVERS.get(target), target.name());
    return new Etcdctl(Target.etcdOrSkip(), server.clientUrl());
  }
}
