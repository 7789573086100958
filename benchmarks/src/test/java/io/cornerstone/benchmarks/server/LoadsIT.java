package io.cornerstone.benchmarks.server;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.cornerstone.testkit.cluster.ServerBinary;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

class LoadsIT {
  @Test
  @Tag("long")
  void everyKindOfLoadCompletesStepsWithoutFailures() throws InterruptedException {
    ServerBinary binary = ServerBinary.ofCheckout(Path.of(System.getProperty("cornerstone.root")));
    try (Subject subject = Subject.start(binary, 1)) {
      // The first request to a new JVM may take longer than the timeout of a load.
      subject.client(0).kv().withTimeout(Duration.ofMinutes(1)).put("first", "").join();
      Load.fill(subject, 100);
      for (Load load :
          Plan.parse("--loads", ", [0-9]{1,3} outstanding|one key").select(Load.all())) {
        Rate rate = Rate.measure(subject, load, load.prepare().apply(subject), Duration.ZERO);
        assertThat(rate.perSecond()).as(load.name()).isPositive();
        subject.disconnect();
      }
    }
  }

  @Test
  void rejectsInvalidArguments() {
    assertThatThrownBy(() -> Plan.parse("--parts", "load,fast"))
        .hasMessage("--parts has an unknown name: fast");
    assertThatThrownBy(() -> Plan.parse("--rounds", "0"))
        .hasMessage("--rounds must be from 1 to 999999, not 0");
  }
}
