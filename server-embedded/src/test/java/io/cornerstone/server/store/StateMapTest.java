package io.cornerstone.server.store;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Random;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

final class StateMapTest {
  private static final int KEYS = 1000; // Several chunks.

  private final StateMap map = new StateMap();
  private final NavigableMap<ByteString, ByteString> model =
      new TreeMap<>(ByteString.unsignedLexicographicalComparator());

  private static List<Map.Entry<ByteString, ByteString>> entries(StateMap map) {
    List<Map.Entry<ByteString, ByteString>> entries = new ArrayList<>();
    map.forEach((key, value) -> entries.add(Map.entry(key, value)));
    return entries;
  }

  @Test
  void equalsASortedMapAfterRandomChanges() {
    Random random = new Random(Long.getLong("cornerstone.seed", 1));
    for (int i = 0; i < 20_000; i++) {
      boolean isShrinking = i / 4000 % 2 == 1;
      ByteString key = ByteString.copyFromUtf8("é" + random.nextInt(KEYS));
      if (random.nextInt(10) < (isShrinking ? 8 : 2)) {
        assertThat(map.remove(key)).isEqualTo(model.remove(key) != null);
      } else {
        ByteString value = ByteString.copyFromUtf8("v" + i);
        map.put(key, value);
        model.put(key, value);
      }
      if (i % 500 == 0) {
        assertThat(entries(map)).isEqualTo(List.copyOf(model.entrySet()));
      }
    }
    List.copyOf(model.keySet()).forEach(key -> assertThat(map.remove(key)).isTrue());
    assertThat(entries(map)).isEmpty();
  }

  @Test
  void aCopyKeepsItsContent() {
    for (int i = 0; i < KEYS; i++) {
      map.put(ByteString.copyFromUtf8("k" + i), ByteString.EMPTY);
    }
    StateMap copy = map.copy();
    List<Map.Entry<ByteString, ByteString>> before = entries(map);
    for (int i = 0; i < KEYS; i += 2) {
      map.remove(ByteString.copyFromUtf8("k" + i));
      map.put(ByteString.copyFromUtf8("k" + (i + 1)), ByteString.copyFromUtf8("new"));
    }
    assertThat(entries(copy)).isEqualTo(before);
    assertThat(entries(map)).hasSize(KEYS / 2);
  }
}
