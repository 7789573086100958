package io.cornerstone.recipes.prefetch;

import static io.cornerstone.recipes.prefetch.Backlog.NAME;
import static org.assertj.core.api.Assertions.assertThat;

import io.cornerstone.client.IndeterminateException;
import io.cornerstone.client.codec.Codec;
import io.cornerstone.client.txn.OpResult;
import io.cornerstone.client.txn.TxnResult;
import io.cornerstone.protocol.StatusCode;
import io.cornerstone.recipes.Coordinator;
import io.cornerstone.recipes.Schedule;
import io.cornerstone.recipes.TappedClient;
import io.cornerstone.recipes.prefetch.Backlog.Kind;
import io.cornerstone.recipes.queue.QueueOptions;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A worker whose link carries only some payloads within the call timeout. */
class SlowLinkSimulationTest {
  private static final int COUNT = 240;
  private static final String PADDING = "x".repeat(1_000);

  @ParameterizedTest
  @CsvSource({"TIMERS, 45, 55", "TIMERS, 1, 55", "QUEUE, 25, 32", "QUEUE, 1, 32"})
  void eachItemRunsOnceWithItsOwnPayload(Kind kind, int payloadsMax, int largestClaim) {
    Backlog.run(
        kind,
        backlog -> {
          List<String> payloads = IntStream.range(0, COUNT).mapToObj(i -> i + PADDING).toList();
          for (String payload : payloads) {
            add(backlog.producer, kind, payload);
          }
          ClaimSizes claims = backlog.watchClaims();
          TappedClient slow = new TappedClient(backlog.cluster.newClient());
          slow.loseAnswers(
              "commit",
              5_000,
              answer -> payloadsIn(answer) > payloadsMax,
              new IndeterminateException(StatusCode.DEADLINE_EXCEEDED, null, "no answer in time"));
          List<String> runs = new ArrayList<>();

          handle(Coordinator.of(slow.client()), kind, runs);

          backlog.world.await("all have run", () -> runs.size() >= COUNT);
          backlog.pass(5_000);
          assertThat(runs).containsExactlyInAnyOrderElementsOf(payloads);
          assertThat(claims.all().stream().filter(size -> size == largestClaim))
              .as("a timeout does not end the largest claims")
              .hasSizeGreaterThan(1);
          assertThat(backlog.left()).isZero();
        });
  }

  private static void add(Coordinator producer, Kind kind, String payload) throws Exception {
    if (kind == Kind.QUEUE) {
      producer.queue(NAME, Codec.UTF8).put(payload);
    } else {
      String key = payload.replace(PADDING, "");
      producer.timers(NAME, Codec.UTF8).set(key, Schedule.at(Instant.EPOCH), payload);
    }
  }

  private static void handle(Coordinator worker, Kind kind, List<String> runs) {
    QueueOptions options = Backlog.prefetch(300);
    if (kind == Kind.QUEUE) {
      worker.queue(NAME, Codec.UTF8, options).onItem(COUNT, runs::add);
    } else {
      worker
          .timers(NAME, Codec.UTF8, options)
          .onDue(
              COUNT,
              timer -> {
                assertThat(timer.payload()).isEqualTo(timer.key() + PADDING);
                runs.add(timer.payload());
              });
    }
  }

  private static long payloadsIn(Object result) {
    if (result instanceof OpResult.Get get) {
      return get.result().kvs().stream().filter(kv -> kv.value().size() > PADDING.length()).count();
    } else if (result instanceof OpResult.Nested nested) {
      return payloadsIn(nested.result());
    } else if (result instanceof TxnResult txn) {
      return txn.results().stream().mapToLong(SlowLinkSimulationTest::payloadsIn).sum();
    }
    return 0;
  }
}
