package io.cornerstone.recipes.internal.plumbing;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.cornerstone.recipes.internal.plumbing.PersistentSortedMap.Change;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class PersistentSortedMapTest {
  private record Copy(PersistentSortedMap<Integer, Integer> map, Map<Integer, Integer> model) {}

  /** Few values, so that different keys often give equal lists. */
  @ParameterizedTest
  @ValueSource(ints = {3, 20, 200})
  void eachCopyAgreesWithATreeMap(int keys) {
    SplittableRandom random = new SplittableRandom(keys);
    List<Copy> copies = new ArrayList<>(List.of(new Copy(PersistentSortedMap.empty(), Map.of())));
    for (int step = 1; step <= 2_000; step++) {
      Copy last = copies.get(step - 1);
      Map<Integer, Integer> model = new TreeMap<>(last.model());
      int key = random.nextInt(keys);
      Integer value =
          model.compute(key, (k, old) -> random.nextInt(3) == 0 ? null : random.nextInt(2));
      Copy next =
          new Copy(value == null ? last.map().without(key) : last.map().with(key, value), model);
      copies.add(next);

      assertAgree(last, next, keys);
      assertAgree(copies.get(random.nextInt(step)), next, keys);
    }
  }

  private static void assertAgree(Copy earlier, Copy later, int keys) {
    List<Integer> expected = List.copyOf(earlier.model().values());
    List<Integer> values = earlier.map().values();
    assertThat(values).isEqualTo(expected).hasSameHashCodeAs(expected);
    assertThat(values.stream().toList()).isEqualTo(expected);
    assertThat(earlier.map().keys())
        .toIterable()
        .containsExactlyElementsOf(earlier.model().keySet());
    assertThat(values.equals(later.map().values()))
        .isEqualTo(expected.equals(List.copyOf(later.model().values())));
    assertThat(later.map().changesSince(earlier.map()))
        .isEqualTo(
            IntStream.range(0, keys)
                .mapToObj(key -> new Change<>(earlier.model().get(key), later.model().get(key)))
                .filter(change -> !Objects.equals(change.before(), change.after()))
                .toList());
  }

  @Test
  void theValuesCannotBeChanged() {
    List<String> values = PersistentSortedMap.<Integer, String>empty().with(1, "a").values();

    List<Runnable> changes =
        List.of(
            () -> values.add("b"),
            () -> values.set(0, "b"),
            () -> values.remove("a"),
            () -> values.sort(null),
            values::clear);
    changes.forEach(change ->
        assertThatThrownBy(change::run).isInstanceOf(UnsupportedOperationException.class));
    assertThatThrownBy(() -> values.get(1)).isInstanceOf(IndexOutOfBoundsException.class);
  }

  /** Members of a group join at one end, which is the worst order for a tree. */
  @ParameterizedTest
  @ValueSource(ints = {1, -1})
  void aChangeAndItsDifferenceTakeFewComparisons(int direction) {
    AtomicInteger comparisons = new AtomicInteger();
    PersistentSortedMap<Counted, Integer> map = PersistentSortedMap.empty();
    for (int i = 0; i < 20_000; i++) {
      comparisons.set(0);
      PersistentSortedMap<Counted, Integer> next =
          map.with(new Counted(direction * i, comparisons), i)
              .without(new Counted(direction * (i - 10_000), comparisons));

      assertThat(next.changesSince(map)).hasSize(i < 10_000 ? 1 : 2);
      assertThat(comparisons.get()).isBetween(1, 150);
      map = next;
    }
  }

  private record Counted(int number, AtomicInteger comparisons) implements Comparable<Counted> {
    @Override
    public int compareTo(Counted other) {
      comparisons.incrementAndGet();
      return Integer.compare(number, other.number);
    }
  }
}
