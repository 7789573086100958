package io.cornerstone.testkit.history.client;

import static org.assertj.core.api.Assertions.assertThat;

import io.cornerstone.client.Bytes;
import io.cornerstone.client.fake.TestSeeds;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

class KeyMapTest {
  private static KeyMap<Integer> mapOf(List<Integer> numbers) {
    KeyMap<Integer> map = KeyMap.empty();
    for (int number : numbers) {
      map = map.with(Bytes.of("key" + number), -1).with(Bytes.of("key" + number), number);
    }
    return map;
  }

  @Test
  void equalContentIsEqualInAnyOrder() {
    List<Integer> numbers = new ArrayList<>();
    TreeMap<Bytes, Integer> expected = new TreeMap<>();
    for (int i = 0; i < 1_000; i++) {
      numbers.add(i);
      expected.put(Bytes.of("key" + i), i);
    }
    KeyMap<Integer> ascending = mapOf(numbers);
    Collections.shuffle(numbers, new Random(TestSeeds.vary(1)));
    KeyMap<Integer> shuffled = mapOf(numbers);

    assertThat(shuffled).isEqualTo(ascending).hasSameHashCodeAs(ascending);
    List<Bytes> keys = new ArrayList<>();
    shuffled.forEach((key, value) -> keys.add(key));
    assertThat(keys).containsExactlyElementsOf(expected.keySet());
    assertThat(shuffled.get(Bytes.of("key7"))).isEqualTo(7);
    assertThat(shuffled.get(Bytes.of("other"))).isNull();
  }

  @Test
  void aChangeDoesNotAffectTheOriginal() {
    KeyMap<Integer> original = mapOf(List.of(1, 2, 3));
    KeyMap<Integer> changed = original.with(Bytes.of("key2"), 5);
    assertThat(original.get(Bytes.of("key2"))).isEqualTo(2);
    assertThat(changed).isNotEqualTo(original);
    assertThat(changed.with(Bytes.of("key2"), 2)).isEqualTo(original);
  }
}
