package io.cornerstone.client.internal.watch;

import static org.assertj.core.api.Assertions.assertThat;

import io.cornerstone.client.Bytes;
import io.cornerstone.client.Header;
import io.cornerstone.client.internal.history.History;
import io.cornerstone.client.kv.KeyValue;
import io.cornerstone.client.lease.LeaseId;
import io.cornerstone.client.watch.ResyncOptions;
import io.cornerstone.client.watch.WatchBatch;
import io.cornerstone.client.watch.WatchEvent;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

class KnownKeysTest {
  @Test
  void reportsNewPutsAndMissingKeys() {
    KnownKeys known = knownKeys(ResyncOptions.DEFAULT.withKnownKeys(Set.of(key("old"))));
    known.apply(batch(put("a", 3), put("b", 4), put("c", 5), delete("c", 6)));
    KnownKeys.Comparison comparison = known.compare(7, 20);
    assertThat(comparison.add(kv("a", 15))).isTrue();
    assertThat(comparison.add(kv("d", 9))).isTrue();
    assertThat(comparison.add(kv("never reported", 2))).isTrue();
    assertThat(comparison.finish(true, true))
        .containsExactly(
            new WatchEvent.Put(kv("d", 9), Optional.empty(), true),
            new WatchEvent.Put(kv("a", 15), Optional.empty(), true),
            new WatchEvent.Delete(key("b"), 20, Optional.empty(), true),
            new WatchEvent.Delete(key("old"), 20, Optional.empty(), true));
  }

  @Test
  void reportsVersionsThatWentBackAndKeysThatCameBack() {
    KnownKeys known = knownKeys(ResyncOptions.DEFAULT);
    known.startAt(1);
    known.apply(batch(put("a", 2), put("b", 3), put("same", 4), put("a", 5), delete("b", 6)));
    KnownKeys.Comparison comparison = known.compare(7, 1004);
    List.of(kv("a", 2), kv("b", 3), kv("same", 4)).forEach(comparison::add);
    assertThat(comparison.finish(true, true))
        .containsExactly(
            new WatchEvent.Put(kv("a", 2), Optional.empty(), true),
            new WatchEvent.Put(kv("b", 3), Optional.empty(), true));
  }

  /** The backup may be older than the list that the user has made before the watcher started. */
  @Test
  void reportsVersionsFromBeforeItsStartOnlyAfterARestore() {
    ResyncOptions options = ResyncOptions.DEFAULT.withKnownKeys(Set.of(key("a"), key("b")));
    KnownKeys compacted = knownKeys(options);
    KnownKeys noticed = knownKeys(options);
    noticed.restoredAs(new History());
    KnownKeys cameBack = knownKeys(options);
    cameBack.apply(batch(delete("b", 8)));

    assertThat(keysReportedBy(compacted)).isEmpty();
    assertThat(keysReportedBy(noticed)).containsExactly(key("a"), key("b"));
    assertThat(keysReportedBy(cameBack)).containsExactly(key("a"), key("b"));
    assertThat(keysReportedBy(noticed)).as("in the next resync").isEmpty();
  }

  private static List<Bytes> keysReportedBy(KnownKeys known) {
    KnownKeys.Comparison comparison = known.compare(9, 1004);
    List.of(kv("a", 2), kv("b", 3)).forEach(comparison::add);
    return comparison.finish(true, true).stream().map(WatchEvent::key).toList();
  }

  @Test
  void knowsTheListedKeysAfterAComparison() {
    KnownKeys known = knownKeys(ResyncOptions.DEFAULT);
    KnownKeys.Comparison first = known.compare(5, 10);
    first.add(kv("a", 2));
    assertThat(first.finish(true, true)).isEmpty();
    assertThat(known.compare(11, 20).finish(true, true))
        .containsExactly(new WatchEvent.Delete(key("a"), 20, Optional.empty(), true));
  }

  @Test
  void appliesTheFiltersOfTheWatcher() {
    KnownKeys known = knownKeys(ResyncOptions.DEFAULT.withKnownKeys(Set.of(key("gone"))));
    KnownKeys.Comparison comparison = known.compare(1, 10);
    comparison.add(kv("a", 2));
    assertThat(comparison.finish(false, true)).hasOnlyElementsOfType(WatchEvent.Delete.class);
    KnownKeys again = knownKeys(ResyncOptions.DEFAULT.withKnownKeys(Set.of(key("gone"))));
    KnownKeys.Comparison putsOnly = again.compare(1, 10);
    putsOnly.add(kv("a", 2));
    assertThat(putsOnly.finish(true, false)).hasOnlyElementsOfType(WatchEvent.Put.class);
  }

  @Test
  void stopsTrackingTooManyKeysPermanently() {
    KnownKeys known = knownKeys(ResyncOptions.DEFAULT.withKeysMax(2));
    known.apply(batch(put("a", 1), put("b", 2)));
    assertThat(known.isComplete()).isTrue();
    KnownKeys.Comparison comparison = known.compare(3, 10);
    assertThat(comparison.add(kv("a", 1))).isTrue();
    assertThat(comparison.add(kv("b", 2))).isTrue();
    assertThat(comparison.add(kv("c", 3))).isFalse();
    known.apply(batch(put("c", 3)));
    assertThat(known.isComplete()).isFalse();
    known.apply(batch(delete("c", 4), delete("b", 5), delete("a", 6)));
    assertThat(known.isComplete()).isFalse();
    assertThat(
            knownKeys(
                    ResyncOptions.DEFAULT.withKnownKeys(Set.of(key("a"), key("b"))).withKeysMax(1))
                .isComplete())
        .isFalse();
  }

  /** A mirror that applies events and resyncs equals the store, whichever events are lost. */
  @Test
  void restoresAMirrorThatMissedEvents() {
    final long firstSeed = Long.getLong("cornerstone.seed", 0);
    for (long seed = firstSeed; seed < firstSeed + 500; seed++) {
      Random random = new Random(seed);
      Map<Bytes, KeyValue> store = new TreeMap<>();
      Map<Bytes, Bytes> mirror = new HashMap<>();
      KnownKeys known = knownKeys(ResyncOptions.DEFAULT);
      long revision = 1;
      long next = 2;
      for (int round = 0; round < 5; round++) {
        List<WatchEvent> history = new ArrayList<>();
        for (int i = random.nextInt(12); i > 0; i--) {
          history.add(step(random, store, ++revision));
        }
        int delivered = random.nextInt(history.size() + 1);
        if (delivered > 0) {
          known.apply(new WatchBatch(Header.NONE, history.subList(0, delivered)));
          next = history.get(delivered - 1).modRevision() + 1;
        }
        history.subList(0, delivered).forEach(event -> follow(mirror, event));
        KnownKeys.Comparison comparison = known.compare(next, revision);
        store.values().forEach(comparison::add);
        comparison.finish(true, true).forEach(event -> follow(mirror, event));
        next = revision + 1;
        Map<Bytes, Bytes> expected = new HashMap<>();
        store.forEach((key, kv) -> expected.put(key, kv.value()));
        assertThat(mirror).as("seed %d, round %d", seed, round).isEqualTo(expected);
      }
    }
  }

  private static KnownKeys knownKeys(ResyncOptions options) {
    return new KnownKeys(options, new History());
  }

  private static WatchEvent step(Random random, Map<Bytes, KeyValue> store, long revision) {
    String name = String.valueOf(random.nextInt(4));
    if (store.containsKey(key(name)) && random.nextInt(3) == 0) {
      store.remove(key(name));
      return delete(name, revision);
    }
    store.put(key(name), kv(name, revision));
    return put(name, revision);
  }

  private static void follow(Map<Bytes, Bytes> mirror, WatchEvent event) {
    if (event instanceof WatchEvent.Put put) {
      mirror.put(put.key(), put.kv().value());
    } else {
      mirror.remove(event.key());
    }
  }

  private static WatchBatch batch(WatchEvent... events) {
    return new WatchBatch(Header.NONE, List.of(events));
  }

  private static WatchEvent put(String key, long revision) {
    return new WatchEvent.Put(kv(key, revision), Optional.empty());
  }

  private static WatchEvent delete(String key, long revision) {
    return new WatchEvent.Delete(key(key), revision, Optional.empty());
  }

  private static KeyValue kv(String key, long revision) {
    return new KeyValue(key(key), Bytes.of("at " + revision), revision, revision, 1, LeaseId.NONE);
  }

  private static Bytes key(String text) {
    return Bytes.of(text);
  }
}
