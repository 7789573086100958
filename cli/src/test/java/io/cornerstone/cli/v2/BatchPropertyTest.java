package io.cornerstone.cli.v2;

import static org.assertj.core.api.Assertions.assertThat;

import io.cornerstone.cli.v2.tree.Action;
import io.cornerstone.cli.v2.tree.Batch;
import io.cornerstone.cli.v2.tree.Edit;
import io.cornerstone.cli.v2.tree.Keys;
import io.cornerstone.cli.v2.tree.Layout;
import io.cornerstone.cli.v2.tree.Node;
import io.cornerstone.cli.v2.tree.V2Exception;
import io.cornerstone.cli.v2.tree.Write;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/** Merged edits must have the same results as single ones, and form a valid transaction. */
class BatchPropertyTest {
  private static final class MapKeys implements Keys {
    private final TreeMap<String, byte[]> map = new TreeMap<>();

    @Override
    public byte @Nullable [] get(String key) {
      return map.get(key);
    }

    @Override
    public List<String> list(String prefix, String after, int limit) {
      return map.subMap(after, false, Layout.end(prefix), false).keySet().stream()
          .limit(limit)
          .toList();
    }

    /** Deletes last, so that a key that is also put gets lost. */
    void commit(Batch batch) {
      map.putAll(batch.puts());
      batch.deletes().forEach(map::remove);
      batch.deletedPrefixes().forEach(prefix -> map.subMap(prefix, Layout.end(prefix)).clear());
    }
  }

  @Test
  void theSizeOfBatchesDoesNotChangeResults() {
    final int firstSeed = Integer.getInteger("cornerstone.seed", 0);
    for (int seed = firstSeed; seed < firstSeed + 20; seed++) {
      assertThat(run(seed, 60)).as("seed %d", seed).isEqualTo(run(seed, 1));
    }
  }

  private static List<String> run(int seed, int operationsMax) {
    Random random = new Random(seed);
    MapKeys keys = new MapKeys();
    List<String> results = new ArrayList<>();
    Batch batch = new Batch(keys, operationsMax, Long.MAX_VALUE);
    for (int i = 0; i < 500; i++) {
      try {
        Edit edit = Edit.of(batch, write(random), 0);
        while (!batch.add(edit)) {
          keys.commit(batch);
          batch = new Batch(keys, operationsMax, Long.MAX_VALUE);
        }
        results.add(edit.change().toString());
      } catch (V2Exception e) {
        results.add(e.json().toString());
      }
    }
    keys.commit(batch);
    keys.map.forEach((key, value) -> results.add(key + Arrays.toString(value)));
    return results;
  }

  private static Write write(Random random) {
    String path =
        random
            .ints(random.nextInt(1, 4), 0, 2)
            .mapToObj(name -> "/" + name)
            .collect(Collectors.joining());
    Set<Write.Option> options =
        Stream.of(Write.Option.values())
            .filter(option -> random.nextInt(4) == 0)
            .collect(Collectors.toSet());
    return new Write(
        Action.values()[random.nextInt(Action.values().length)],
        path,
        "",
        random.nextBoolean() ? Node.NEVER : random.nextInt(2),
        "",
        0,
        options);
  }
}
