package io.cornerstone.recipes;

import static org.assertj.core.api.Assertions.assertThat;

import io.cornerstone.client.Bytes;
import io.cornerstone.client.Client;
import io.cornerstone.client.EtcdException;
import io.cornerstone.client.KeyRange;
import io.cornerstone.client.txn.Op;
import io.cornerstone.recipes.internal.plumbing.Failures;
import io.cornerstone.testkit.junit.WithCluster;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.CompletionException;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** A stand-in refuses the transactions that a cluster refuses. */
@WithCluster
class StandInRefusalIT {
  private static final Op PUT = Op.put("a/1", "1");
  private static final List<List<Op>> TRANSACTIONS =
      List.of(
          List.of(PUT, Op.put("a/1", "2")),
          List.of(PUT, Op.delete("a/1")),
          List.of(Op.delete(KeyRange.prefix("a/")), PUT),
          List.of(Op.delete("a/1"), Op.delete(KeyRange.prefix("a/")), Op.put("b", "")),
          List.of(Op.put(Bytes.of("large"), Bytes.of(new byte[1_500_000]))),
          List.of(Op.put(Bytes.of("large"), Bytes.of(new byte[1_600_000]))),
          puts(128),
          puts(129));

  private interface Write {
    void run() throws InterruptedException;
  }

  private static List<Op> puts(int count) {
    return IntStream.range(0, count).mapToObj(i -> Op.put("key" + i, "")).toList();
  }

  private static String outcome(Write write) throws InterruptedException {
    try {
      write.run();
      return "written";
    } catch (EtcdException | CompletionException e) {
      return ((EtcdException) Failures.unwrap(e)).error().orElseThrow().name();
    }
  }

  @Test
  void aWriteEndsAsOnACluster(Client client) throws Exception {
    try (Coordinator coordinator = Coordinator.of(client)) {
      for (List<Op> transaction : TRANSACTIONS) {
        Op[] ops = transaction.toArray(Op[]::new);
        String real =
            coordinator
                .lock("lock")
                .call(Duration.ofSeconds(30), hold -> outcome(() -> hold.write(ops)));
        StandIn standIn = StandIn.create();

        assertThat(outcome(() -> standIn.hold().write(ops))).isEqualTo(real);
        assertThat(standIn.writes().isEmpty()).isEqualTo(!real.equals("written"));
      }
    }
  }

  @Test
  void aRefusedCompletionLeavesTheWorkOpen() throws Exception {
    StandIn standIn = StandIn.create();
    JobRun run = standIn.jobRun(Instant.EPOCH);

    assertThat(outcome(() -> run.complete(PUT, PUT))).isEqualTo("DUPLICATE_KEY");
    assertThat(outcome(() -> run.complete(puts(127).toArray(Op[]::new)))).isEqualTo("TOO_MANY_OPS");
    assertThat(outcome(standIn.delivery("order").ack(PUT, PUT)::join)).isEqualTo("DUPLICATE_KEY");
    assertThat(standIn.isComplete()).isFalse();
    assertThat(outcome(() -> run.complete(puts(126).toArray(Op[]::new)))).isEqualTo("written");
  }
}
