package io.cornerstone.it.process;

import static org.assertj.core.api.Assertions.assertThat;

import io.cornerstone.testkit.cluster.process.ServerProcess;
import java.util.List;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.params.AfterParameterizedClassInvocation;
import org.junit.jupiter.params.BeforeParameterizedClassInvocation;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Base class of tests that run etcdctl on the executable jar, and in the long run again on a real
 * etcd. That run finds a subclass by its tag "long".
 */
@ParameterizedClass
@MethodSource("targets")
abstract class OnEitherServer {
  private static final Pattern REVISION = Pattern.compile("\"revision\":(\\d+)");

  private static @Nullable ServerProcess server;

  final Etcdctl ctl;

  /** The revision at the start of the test. */
  long base;

  OnEitherServer(Target target) {
    this.ctl =
        new Etcdctl(Target.etcdOrSkip(), Objects.requireNonNull(server, target.name()).clientUrl());
  }

  static List<Target> targets() {
    return Target.withEtcdIf(Boolean.getBoolean("cornerstone.long"));
  }

  @BeforeParameterizedClassInvocation(injectArguments = true)
  static void start(Target target) {
    Target.etcdOrSkip(); // Our own server cannot be tested without etcdctl either.
    server = ServerProcess.start(target.binary());
  }

  @AfterParameterizedClassInvocation
  static void stop() {
    if (server != null) {
      server.close();
      server = null;
    }
  }

  @BeforeEach
  void findRevision() {
    Matcher matcher = REVISION.matcher(ctl.out("get", "no-such-key", "-w", "json"));
    assertThat(matcher.find()).isTrue();
    base = Long.parseLong(matcher.group(1));
  }
}
