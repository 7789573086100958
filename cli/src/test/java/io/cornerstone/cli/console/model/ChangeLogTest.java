package io.cornerstone.cli.console.model;

import static org.assertj.core.api.Assertions.assertThat;

import io.cornerstone.client.Bytes;
import io.cornerstone.client.watch.WatchEvent;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class ChangeLogTest {
  private final ChangeLog log = new ChangeLog(100);

  private void add(String key, int times) {
    log.add(
        Collections.nCopies(times, new WatchEvent.Delete(Bytes.of(key), 7, Optional.empty())), 0);
  }

  private ChangeLog.Changes read(long position, String prefix) {
    return log.read(position, key -> key.startsWith(Bytes.of(prefix)));
  }

  @Test
  void aPageGetsItsChangesOnceAndInOrder() {
    List.of("a1", "b", "a2").forEach(key -> add(key, 1));
    ChangeLog.Changes first = read(100, "a");
    assertThat(first.hasGap()).isFalse();
    assertThat(first.changes()).map(change -> change.key().utf8()).containsExactly("a1", "a2");
    assertThat(read(first.position(), "a")).isEqualTo(new ChangeLog.Changes(103, false, List.of()));
  }

  @Test
  void aStormCostsASlowPageItsChangesButNoMemory() {
    add("a", 1);
    add("b", ChangeLog.CHANGES_MAX);
    assertThat(read(100, "a").hasGap()).isTrue();
    assertThat(read(101, "a").hasGap()).isFalse();
    assertThat(read(101, "b").hasGap()).isTrue();
    assertThat(read(101, "b").changes()).hasSize(ChangeLog.READ_MAX);
  }

  @Test
  void longKeysCountByTheirSize() {
    add("k".repeat(ChangeLog.KEY_BYTES_MAX / 2), 3);
    assertThat(read(100, "").hasGap()).isTrue();
    assertThat(read(101, "").changes()).hasSize(2);
  }

  @Test
  void aResetOrAForeignPositionIsAGap() {
    assertThat(read(0, "").hasGap()).isTrue();
    assertThat(read(999, "").hasGap()).isTrue();
    log.reset();
    assertThat(read(100, "").hasGap()).isTrue();
  }
}
