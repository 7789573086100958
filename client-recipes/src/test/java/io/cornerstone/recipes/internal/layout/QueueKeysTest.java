package io.cornerstone.recipes.internal.layout;

import static org.assertj.core.api.Assertions.assertThat;

import io.cornerstone.client.Bytes;
import java.util.List;
import org.junit.jupiter.api.Test;

class QueueKeysTest {
  private final QueueKeys layout = new QueueKeys("a/b");

  @Test
  void idsAreInTheOrderOfTheQueue() {
    assertThat(
            List.of(
                ItemIds.id(Integer.MAX_VALUE, 9, "w", 0),
                ItemIds.id(1, 9, "w", 0),
                ItemIds.id(0, 9, "w", 0),
                ItemIds.id(0, 9, "w", 39),
                ItemIds.id(0, 10, "w", 0),
                ItemIds.id(0, 1L << 40, "w", 0),
                ItemIds.id(-1, 1, "w", 0),
                ItemIds.id(Integer.MIN_VALUE, 1, "w", 0)))
        .isSorted();
  }

  @Test
  void aKeyTellsItsItemAndItsTime() {
    String id = ItemIds.id(0, 1, "694d-0", 0);
    assertThat(ItemIds.idOf(layout.ready(id))).isEqualTo(id);
    assertThat(ItemIds.idOf(layout.later(1234, id))).isEqualTo(id);
    assertThat(QueueKeys.dueMillis(layout.later(1234, id))).isEqualTo(1234);
  }

  @Test
  void onlyItemsCountForTheCapacity() {
    assertThat(layout.backlog().contains(layout.ready("x"))).isTrue();
    assertThat(layout.backlog().contains(layout.later(1, "x"))).isTrue();
    assertThat(layout.takeable().contains(layout.taken().concat(Bytes.of("x")))).isTrue();
    assertThat(layout.takeable().contains(layout.takersInLine())).isTrue();
    for (Bytes other :
        List.of(
            layout.body("x"),
            layout.dead("x"),
            layout.gate(),
            layout.writers(),
            layout.consumers(),
            layout.writersInLine())) {
      assertThat(layout.takeable().contains(other)).as(other.toString()).isFalse();
    }
  }
}
