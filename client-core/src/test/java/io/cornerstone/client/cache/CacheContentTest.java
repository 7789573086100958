package io.cornerstone.client.cache;

import static org.assertj.core.api.Assertions.assertThat;

import io.cornerstone.client.Bytes;
import io.cornerstone.client.Header;
import io.cornerstone.client.KeyRange;
import io.cornerstone.client.codec.Codec;
import io.cornerstone.client.kv.KeyValue;
import io.cornerstone.client.lease.LeaseId;
import io.cornerstone.client.watch.WatchBatch;
import io.cornerstone.client.watch.WatchEvent;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class CacheContentTest {
  private static final KeyRange ALL = KeyRange.all();

  private final CacheContent<Long> mirror = new CacheContent<>();

  @Test
  void reportsTheDifferenceToAList() {
    assertThat(replace(List.of(kv("a", "1", 3), kv("b", "2", 4)), 5)).hasSize(2);
    List<CacheChange<Long>> changes = replace(List.of(kv("b", "3", 7), kv("c", "4", 6)), 9);
    assertThat(changes).extracting(CacheChange::revision).containsExactly(6L, 7L, 9L);
    assertThat(changes).allMatch(CacheChange::resynced);
    assertThat(changes.get(2).key()).isEqualTo(Bytes.of("a"));
    assertThat(changes.get(2).after()).isEmpty();
    assertThat(mirror.revision()).isEqualTo(9);
  }

  @Test
  void ignoresEventsThatTheListIncludes() {
    replace(List.of(kv("a", "1", 3)), 5);
    assertThat(apply(batch(put("a", "1", 3), put("a", "2", 6))))
        .extracting(CacheChange::revision)
        .containsExactly(6L);
  }

  @Test
  void keepsTheLastVersionThatCouldBeDecoded() {
    replace(List.of(kv("a", "1", 3), kv("x", "no number", 4)), 5);
    List<CacheChange<Long>> changes = apply(batch(put("a", "no number", 6), put("b", "2", 6)));
    assertThat(changes).extracting(CacheChange::key).containsExactly(Bytes.of("b"));
    assertThat(mirror.get(Bytes.of("a")).orElseThrow().value()).isEqualTo(1);
    assertThat(mirror.takeUndecodable())
        .extracting(CacheContent.Undecodable::modRevision)
        .containsExactly(4L, 6L);
    assertThat(mirror.takeUndecodable()).isEmpty();
    apply(batch(put("a", "3", 7), put("x", "4", 7)));
    assertThat(mirror.get(Bytes.of("a")).orElseThrow().value()).isEqualTo(3);
    assertThat(mirror.get(Bytes.of("x")).orElseThrow().value()).isEqualTo(4);
  }

  /** The list does not show that the key was deleted in between. */
  @Test
  void dropsTheOldValueOfAKeyThatWasCreatedAgain() {
    replace(List.of(kv("a", "1", 3)), 5);
    KeyValue anew = new KeyValue(Bytes.of("a"), Bytes.of("no number"), 7, 8, 2, LeaseId.NONE);
    assertThat(replace(List.of(anew), 9))
        .singleElement()
        .satisfies(change -> assertThat(change.after()).isEmpty());
    assertThat(mirror.get(Bytes.of("a"))).isEmpty();
    assertThat(mirror.covers(new RangeDigest(ALL, 12, 1, 8), true)).isTrue();
  }

  @Test
  void countsKeysWithoutAValueWhenComparedWithADigest() {
    replace(List.of(kv("a", "1", 3), kv("x", "no number", 4)), 5);
    assertThat(mirror.covers(new RangeDigest(ALL, 9, 2, 4), true)).isTrue();
    replace(List.of(kv("a", "1", 3)), 11);
    assertThat(mirror.covers(new RangeDigest(ALL, 12, 1, 3), true)).isTrue();
  }

  @Test
  void detectsByADigestWhetherEventsAreMissing() {
    replace(List.of(kv("a", "1", 3), kv("b", "1", 4)), 5);
    assertThat(mirror.covers(new RangeDigest(ALL, 9, 2, 4), true)).isTrue();
    assertThat(mirror.revision()).isEqualTo(9); // The range has not changed since.
    assertThat(mirror.covers(new RangeDigest(ALL, 11, 1, 3), true))
        .isFalse(); // A deletion is missing.
    assertThat(mirror.covers(new RangeDigest(ALL, 11, 2, 10), true)).isFalse(); // A put is missing.
    KeyRange a = KeyRange.single(Bytes.of("a"));
    assertThat(mirror.covers(new RangeDigest(a, 11, 1, 3), false)).isTrue();
    assertThat(mirror.revision()).isEqualTo(9); // One key does not prove the state of the others.
  }

  @Test
  void neverShowsAKeyThatADigestHasProvedDeleted() {
    replace(List.of(kv("a", "1", 3)), 5);
    assertThat(mirror.covers(new RangeDigest(ALL, 9, 1, 3), true)).isTrue();

    assertThat(apply(batch(put("x", "1", 6)))).isEmpty();
    assertThat(mirror.get(Bytes.of("x"))).isEmpty();
    assertThat(apply(batch(delete("x", 7), put("y", "1", 7)))).isEmpty();
    assertThat(mirror.get(Bytes.of("y"))).isEmpty();

    assertThat(apply(batch(delete("y", 8), put("x", "2", 10))))
        .extracting(CacheChange::revision)
        .containsExactly(6L, 7L, 7L, 8L, 10L);
    assertThat(mirror.get(Bytes.of("x")).orElseThrow().value()).isEqualTo(2);
  }

  @Test
  void aListReplacesEventsThatWereHeldBack() {
    replace(List.of(), 5);
    assertThat(mirror.covers(new RangeDigest(ALL, 9, 0, 0), true)).isTrue();
    apply(batch(put("x", "1", 6)));

    assertThat(replace(List.of(), 10)).isEmpty();

    assertThat(apply(batch(put("a", "1", 11))))
        .extracting(CacheChange::revision)
        .containsExactly(11L);
  }

  @Test
  void aDigestDoesNotOvertakeAListThatIsUnderWay() {
    replace(List.of(), 5);
    mirror.gap();

    assertThat(mirror.isCurrent(mirror.position(), new RangeDigest(ALL, 9, 0, 0), true)).isFalse();

    assertThat(mirror.revision()).isEqualTo(5);
  }

  @Test
  void takesAListFromARestoredCluster() {
    replace(List.of(kv("a", "2", 7), kv("b", "2", 3), kv("c", "1", 2), kv("d", "1", 8)), 9);
    mirror.gap();

    assertThat(replace(List.of(kv("a", "1", 4), kv("b", "3", 3), kv("c", "1", 2)), 4))
        .extracting(change -> change.key().utf8() + change.after().map(CacheEntry::value))
        .containsExactlyInAnyOrder("aOptional[1]", "bOptional[3]", "dOptional.empty");

    assertThat(mirror.snapshot().revision()).isEqualTo(4);
    assertThat(apply(batch(put("a", "5", 5)))).hasSize(1);
  }

  @Test
  void isNotCurrentIfADigestShowsOlderVersionsOrALowerRevision() {
    replace(List.of(kv("a", "2", 7)), 9);
    CacheContent.Position atStart = mirror.position();
    RangeDigest lower = new RangeDigest(ALL, 4, 1, 4);

    assertThat(mirror.isCurrent(atStart, new RangeDigest(ALL, 1004, 1, 4), true)).isFalse();
    assertThat(mirror.isCurrent(atStart, lower, true)).isFalse();

    mirror.gap();
    replace(List.of(kv("a", "1", 4)), 4);
    assertThat(mirror.isCurrent(atStart, lower, true)).isTrue();
  }

  private static WatchEvent delete(String key, long revision) {
    return new WatchEvent.Delete(Bytes.of(key), revision, Optional.empty(), false);
  }

  private static WatchBatch batch(WatchEvent... events) {
    return new WatchBatch(Header.NONE, List.of(events));
  }

  private static WatchEvent put(String key, String value, long revision) {
    return new WatchEvent.Put(kv(key, value, revision), Optional.empty());
  }

  /** A version of a key that was created at revision 1. */
  private static KeyValue kv(String key, String value, long revision) {
    return new KeyValue(Bytes.of(key), Bytes.of(value), 1, revision, 1, LeaseId.NONE);
  }

  private List<CacheChange<Long>> replace(List<KeyValue> kvs, long revision) {
    List<KeyValue> lacking = kvs.stream().filter(mirror::lacks).toList();
    return mirror.replace(kvs, revision, DecodedValues.of(Codec.DECIMAL, lacking));
  }

  private List<CacheChange<Long>> apply(WatchBatch batch) {
    return mirror.apply(batch, DecodedValues.of(Codec.DECIMAL, batch));
  }
}
