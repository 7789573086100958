package io.cornerstone.server.lease;

import static org.assertj.core.api.Assertions.assertThat;

import io.cornerstone.testkit.simulation.internal.env.SimSeeds;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.TreeSet;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Compares the table and the heap of leases with the JDK's sorted collections. */
class LeasePropertyTest {
  private static final Comparator<Lease> BY_NOTICE =
      Comparator.<Lease>comparingLong(lease -> lease.noticeNanos)
          .thenComparingLong(lease -> lease.id);

  @ParameterizedTest
  @MethodSource("seeds")
  void theTableIsAMap(long seed) {
    final SplittableRandom random = new SplittableRandom(seed);
    final LeaseTable table = new LeaseTable();
    final Map<Long, Lease> model = new TreeMap<>();
    for (int step = 0; step < 20_000; step++) {
      // Grows at first, then shrinks; ids that follow each other and ids far apart.
      final long id = random.nextLong(500) * (random.nextBoolean() ? 1 : 1L << 40);
      final boolean adds = random.nextInt(10) < (step < 10_000 ? 8 : 2);
      if (adds && !model.containsKey(id)) {
        final Lease lease = new Lease(id, 1);
        table.add(lease);
        model.put(id, lease);
      } else if (!adds) {
        assertThat(table.remove(id)).isSameAs(model.remove(id));
      }
      assertThat(table.get(id)).isSameAs(model.get(id));
    }
    assertThat(table.ids()).isEqualTo(List.copyOf(model.keySet()));
    model.forEach((id, lease) -> assertThat(table.get(id)).isSameAs(lease));
  }

  /** Clients may choose the ids, and count in any of their bits. */
  @ParameterizedTest
  @ValueSource(ints = {0, 16, 32, 40, 48})
  void theTableSpreadsIdsWhateverBitsTheyDifferIn(int shift) {
    final LeaseTable table = new LeaseTable();
    final Set<Integer> homes = new HashSet<>();
    for (long i = 0; i < 10_000; i++) {
      table.add(new Lease(i << shift, 1));
    }
    for (long i = 0; i < 10_000; i++) {
      homes.add(table.home(i << shift));
    }
    assertThat(homes.size()).isGreaterThan(5000);
  }

  @ParameterizedTest
  @MethodSource("seeds")
  void theHeapIsASortedSet(long seed) {
    final SplittableRandom random = new SplittableRandom(seed);
    final LeaseHeap heap = new LeaseHeap(LeaseHeap.Order.NOTICE);
    final TreeSet<Lease> model = new TreeSet<>(BY_NOTICE);
    final List<Lease> all = new ArrayList<>();
    for (int id = 0; id < 300; id++) {
      all.add(new Lease(id, 1));
    }
    for (int step = 0; step < 20_000; step++) {
      final Lease lease = all.get(random.nextInt(all.size()));
      heap.remove(lease);
      model.remove(lease);
      if (random.nextInt(10) < (step < 10_000 ? 8 : 2)) {
        lease.noticeNanos = random.nextLong(100);
        heap.add(lease);
        model.add(lease);
      }
      assertThat(heap.first()).isSameAs(model.isEmpty() ? null : model.first());
    }
    while (!model.isEmpty()) {
      final Lease first = model.pollFirst();
      assertThat(heap.first()).isSameAs(first);
      heap.remove(first);
    }
    assertThat(heap.first()).isNull();
  }

  static List<Long> seeds() {
    return SimSeeds.chosenOr(3);
  }
}
