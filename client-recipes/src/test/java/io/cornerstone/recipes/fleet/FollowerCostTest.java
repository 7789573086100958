package io.cornerstone.recipes.fleet;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import com.sun.management.ThreadMXBean;
import io.cornerstone.client.Bytes;
import io.cornerstone.client.Client;
import io.cornerstone.client.codec.Codec;
import io.cornerstone.client.kv.PutOptions;
import io.cornerstone.client.lease.LeaseId;
import io.cornerstone.recipes.Coordinator;
import io.cornerstone.recipes.SimulatedEtcd;
import io.cornerstone.testkit.simulation.SimulatedCluster;
import io.cornerstone.testkit.simulation.Simulation;
import io.cornerstone.testkit.simulation.World;
import java.lang.management.ManagementFactory;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.IntStream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * Counts what a change costs the listener of a group or a service with 200 and with 2,000 keys.
 * Allocated bytes stand for work, since the load of the machine does not change them. They include
 * those of the simulated cluster.
 */
class FollowerCostTest {
  private static final int ROUNDS = 20;
  private static final ThreadMXBean THREADS = (ThreadMXBean) ManagementFactory.getThreadMXBean();

  private record Cost(int calls, int decodings, int comparisons, long bytes) {}

  @ParameterizedTest
  @EnumSource
  void aChangeCostsAboutTheSameForAnySize(FollowerKind kind) {
    Cost few = count(kind, 200);
    Cost many = count(kind, 2_000);

    boolean isService = kind == FollowerKind.SERVICE || kind == FollowerKind.COORDINATED_SERVICE;
    assertThat(List.of(few.calls(), many.calls())).containsOnly(3 * ROUNDS);
    assertThat(List.of(few.decodings(), many.decodings())).containsOnly(isService ? 2 * ROUNDS : 0);
    assertThat(many.comparisons()).isBetween(isService ? ROUNDS : 0, 2 * few.comparisons());
    assertThat(many.bytes()).isBetween(few.bytes() / 2, few.bytes() * 3 / 2);
  }

  private static Cost count(FollowerKind kind, int size) {
    AtomicReference<Cost> cost = new AtomicReference<>();
    Simulation.run(1, world -> cost.set(new Rig(world).count(kind, size)));
    return requireNonNull(cost.get());
  }

  private static final class Rig {
    private final World world;
    private final Client client;
    private final LeaseId lease;
    private int calls;
    private int decodings;
    private int comparisons;
    private int reportedSize;

    Rig(World world) {
      SimulatedEtcd.only(); // The calls are counted.
      this.world = world;
      SimulatedCluster cluster = world.cluster(1);
      cluster.awaitReady();
      this.client = cluster.newClient();
      this.lease = world.await(client.leases().grant(Duration.ofHours(1))).id();
    }

    /** Each round adds a key, changes another one, and deletes a third. */
    Cost count(FollowerKind kind, int size) throws InterruptedException {
      IntStream.range(0, size).mapToObj(i -> put(i, "host:" + i)).toList().forEach(world::await);
      kind.listen(
          Coordinator.of(client),
          "api",
          Codec.of(d -> Bytes.of(d.text), this::decode),
          this::onList);
      world.await("all are known", () -> reportedSize == size);
      calls = 0;
      decodings = 0;
      comparisons = 0;
      long before = THREADS.getCurrentThreadAllocatedBytes();
      for (int i = 0; i < ROUNDS; i++) {
        int old = i * size / ROUNDS;
        awaitReport(put(size + i, "new:" + i), 3 * i + 1);
        awaitReport(put(old, "changed:" + i), 3 * i + 2);
        awaitReport(client.kv().delete(FollowerKind.key("api", lease, old + 1)), 3 * i + 3);
      }
      long bytes = THREADS.getCurrentThreadAllocatedBytes() - before;
      return new Cost(calls, decodings, comparisons, bytes);
    }

    private void onList(List<?> all) {
      calls++;
      reportedSize = all.size();
    }

    private Description decode(Bytes value) {
      decodings++;
      return new Description(value.utf8());
    }

    private CompletableFuture<?> put(int number, String value) {
      Bytes key = Bytes.of(FollowerKind.key("api", lease, number));
      return client.kv().put(key, Bytes.of(value), PutOptions.DEFAULT.withLease(lease));
    }

    private void awaitReport(CompletableFuture<?> write, int number) {
      world.await(write);
      world.await("the change is reported", () -> calls >= number);
    }

    private final class Description {
      final String text;

      Description(String text) {
        this.text = text;
      }

      @Override
      public boolean equals(Object other) {
        comparisons++;
        return other instanceof Description same && text.equals(same.text);
      }

      @Override
      public int hashCode() {
        return text.hashCode();
      }
    }
  }
}
