package io.cornerstone.cli.inspect;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.InstanceOfAssertFactories.MAP;

import io.cornerstone.client.Bytes;
import io.cornerstone.client.kv.KeyValue;
import io.cornerstone.client.lease.LeaseId;
import io.cornerstone.client.watch.WatchEvent;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class TimelineBoundsTest {
  private static final LeaseId LEASE = new LeaseId(0x1234_5678_9abc_def0L);

  private final Timeline timeline =
      new Timeline(
          new RecipeId(RecipeId.Shape.LINE, "a"), new Reads.Keys(Map.of(), true, 1), Map.of());

  private void put(String start, int count, LeaseId lease) {
    long revision = timeline.revision() + 1;
    timeline.apply(
        IntStream.range(0, count)
            .mapToObj(i -> Bytes.of(start + i))
            .map(key -> new KeyValue(key, Bytes.of(""), revision, revision, 1, lease))
            .map(kv -> new WatchEvent.Put(kv, Optional.empty(), false))
            .toList(),
        Instant.EPOCH);
  }

  @Test
  void keepsNoNumberedData() {
    put("a/1", 10, LeaseId.NONE);
    put("a/2", 10, LEASE);
    put("a/" + LEASE.hex() + "-", 1, LEASE);

    assertThat(timeline).extracting("keys", MAP).hasSize(1);
    assertThat(timeline.current().orElseThrow().holders()).hasSize(1);
    assertThat(timeline.current().orElseThrow().isComplete()).isTrue();
  }

  @Test
  void becomesIncompleteInsteadOfGrowing() {
    put("a/" + LEASE.hex() + "-", 1, LEASE);
    put("a!release/", 20_010, LEASE);

    assertThat(timeline.current().orElseThrow().isComplete()).isFalse();
    assertThat(timeline).extracting("keys", MAP).hasSize(20_000);
  }
}
