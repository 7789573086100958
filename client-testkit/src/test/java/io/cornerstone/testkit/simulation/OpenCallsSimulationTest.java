package io.cornerstone.testkit.simulation;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.cornerstone.client.EtcdException;
import io.cornerstone.client.kv.GetResult;
import io.cornerstone.client.kv.Kv;
import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class OpenCallsSimulationTest {
  private final ByteArrayOutputStream log = new ByteArrayOutputStream();

  @Test
  void warnsOnceAMinuteAboveTenThousandOpenCalls() {
    PrintStream before = System.err;
    System.setErr(new PrintStream(log, true, UTF_8));
    try {
      Simulation.run(1, this::run);
    } finally {
      System.setErr(before);
    }
  }

  private void run(World world) {
    log.reset();
    Kv kv = world.cluster(1).newClient().kv();
    // A call that has ended does not count, however it has ended.
    world.await(kv.put("a", ""));
    assertThatThrownBy(() -> world.await(kv.put("", ""))).hasCauseInstanceOf(EtcdException.class);
    assertThat(warningsAfterBurst(kv, 1)).isZero();
    world.advance(Duration.ofSeconds(1));

    assertThat(warningsAfterBurst(kv, 10_000)).isZero();
    assertThat(warningsAfterBurst(kv, 10_001)).isOne();
    world.advance(Duration.ofSeconds(59));
    assertThat(warningsAfterBurst(kv, 10_001)).isOne();
    world.advance(Duration.ofSeconds(2));
    assertThat(warningsAfterBurst(kv, 10_100)).isEqualTo(2);
  }

  private long warningsAfterBurst(Kv kv, int calls) {
    List<CompletableFuture<GetResult>> open =
        IntStream.range(0, calls).mapToObj(i -> kv.get("")).toList();
    open.forEach(call -> call.cancel(false));
    return log.toString(UTF_8)
        .lines()
        .filter(line -> line.matches(".*WARN.*all clients in this JVM.*putAll"))
        .count();
  }
}
