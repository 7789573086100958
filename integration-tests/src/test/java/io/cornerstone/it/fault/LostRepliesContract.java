package io.cornerstone.it.fault;

import static io.cornerstone.it.view.LiveTarget.await;
import static org.assertj.core.api.Assertions.assertThat;

import io.cornerstone.client.Bytes;
import io.cornerstone.client.Client;
import io.cornerstone.client.ClientConfig;
import io.cornerstone.client.IndeterminateException;
import io.cornerstone.client.kv.GetResult;
import io.cornerstone.client.kv.PutResult;
import io.cornerstone.client.watch.WatchEvent;
import io.cornerstone.it.view.LiveTarget;
import io.cornerstone.testkit.cluster.Polling;
import io.cornerstone.testkit.fault.Direction;
import io.cornerstone.testkit.fault.FaultProxy;
import io.cornerstone.testkit.history.client.ClientHistory;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestReporter;
import org.junit.jupiter.api.Timeout;

/**
 * Sends puts whose replies are dropped, and in one of four rounds the puts as well, while other
 * calls succeed. Continues until 500 puts have an unknown outcome, or as many as the property
 * {@code cornerstone.lost.replies} says.
 */
@Timeout(600)
abstract class LostRepliesContract {
  private static final int PUTS = Integer.getInteger("cornerstone.lost.replies", 500);
  private static final int ROUND = 100;
  private static final int KEYS = 10;
  private static final Duration PATIENT = Duration.ofSeconds(25);

  private final SplittableRandom random =
      new SplittableRandom(Long.getLong("cornerstone.seed", 20));
  private final ClientHistory history = new ClientHistory();
  private final Set<String> seen = ConcurrentHashMap.newKeySet();
  private final Map<String, Boolean> outcomes = new ConcurrentHashMap<>(); // True if acknowledged.
  private final Queue<Throwable> unexpected = new ConcurrentLinkedQueue<>();
  private int values;

  abstract LiveTarget target();

  /** Returns the endpoint through which the client reaches the link with the faults. */
  String entrance(FaultProxy link) {
    return link.endpoint();
  }

  @Test
  void putsWithoutAReplyAreIndeterminateAndLinearizable(TestReporter reporter) {
    Client direct = history.record("direct", target().client());
    try (FaultProxy proxy = FaultProxy.before(target().endpoints().get(0));
        Client client = history.record("behind the proxy", connect(entrance(proxy)))) {
      await(direct.watch().prefix("lost/").listen(this::saw).created());
      int unknown = 0;
      while (unknown < PUTS) {
        unknown += round(proxy, client, direct);
      }
      await(put(direct));
      assertThat(unexpected).as("puts with an unexpected failure").isEmpty();
      // Also waits until the watcher has received all changes.
      history.verdict(Duration.ofSeconds(60)).orThrow();
      long applied = seen.stream().filter(value -> !outcomes.getOrDefault(value, true)).count();
      reporter.publishEntry(
          "%d puts without a reply, of which %d were applied; %d changes in total"
              .formatted(unknown, applied, seen.size()));
      assertThat(applied).isBetween(1L, unknown - 1L);
    }
  }

  /** Runs a round and returns the number of puts that were indeterminate. */
  private int round(FaultProxy proxy, Client client, Client direct) {
    await(client.kv().get(Bytes.of("lost/connected")));
    proxy.drop(Direction.TO_CLIENT);
    final boolean arrives = random.nextInt(4) > 0;
    if (!arrives) {
      proxy.drop(Direction.TO_SERVER);
    }
    List<CompletableFuture<?>> calls = new ArrayList<>();
    Set<String> dropped = new HashSet<>();
    for (int i = 0; i < ROUND; i++) {
      dropped.add("v" + values);
      calls.add(put(client));
      if (i % 10 == 0) {
        calls.add(put(direct));
        calls.add(get(direct));
      }
    }
    int enough = arrives ? random.nextInt(ROUND / 2, ROUND + 1) : 0;
    Polling.await(
        PATIENT,
        enough + " puts to be applied",
        () -> dropped.stream().filter(seen::contains).count() >= enough);
    Set<String> carriedOut = new HashSet<>(dropped);
    carriedOut.retainAll(seen);
    proxy.refuse();
    proxy.heal();
    calls.forEach(call -> await(call.handle((result, failure) -> true)));
    assertThat(carriedOut).allSatisfy(value -> assertThat(outcomes).containsEntry(value, false));
    return (int) dropped.stream().filter(value -> !outcomes.getOrDefault(value, true)).count();
  }

  private CompletableFuture<PutResult> put(Client client) {
    String key = "lost/" + random.nextInt(KEYS);
    String value = "v" + values++;
    return client
        .kv()
        .withTimeout(PATIENT)
        .put(Bytes.of(key), Bytes.of(value))
        .whenComplete((result, failure) -> {
          outcomes.put(value, failure == null);
          if (failure != null && !(failure instanceof IndeterminateException)) {
            unexpected.add(failure);
          }
        });
  }

  private CompletableFuture<GetResult> get(Client client) {
    return client.kv().withTimeout(PATIENT).get("lost/" + random.nextInt(KEYS));
  }

  private void saw(WatchEvent event) {
    seen.add(((WatchEvent.Put) event).kv().value().utf8());
  }

  private static Client connect(String endpoint) {
    return Client.connect(
        ClientConfig.DEFAULT.withEndpoints(List.of(endpoint)).withCallTimeout(PATIENT));
  }
}
