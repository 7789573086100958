package io.cornerstone.server.env;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import io.cornerstone.server.env.ClientMemory.Use;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class MemoryBudgetTest {
  private final MemoryBudget first = MemoryBudget.ofHeap();
  private final MemoryBudget second = MemoryBudget.ofHeap();

  @AfterEach
  void leave() {
    first.leave();
    second.leave();
  }

  @Test
  void aMemberThatStartsTakesNoRoomFromTheKeysAndClientsOfAnother() {
    first.share();
    final long index = first.indexBytes();
    final long watchers = first.clients().bytesMax(Use.WATCHER);

    second.share();

    assertThat(first.indexBytes()).isEqualTo(index);
    assertThat(first.clients().bytesMax(Use.WATCHER)).isEqualTo(watchers);
  }

  @Test
  void whatMembersWithTheDefaultBudgetHoldCountsTogether() {
    first.share();
    final long index = first.indexBytes();
    final long work = first.workBytes();
    final long watchers = first.clients().bytesMax(Use.WATCHER);
    second.share();
    assertThat(first.workBytes()).isEqualTo(work / 2);

    second.clients().reserve(Use.WATCHER, 4000);
    assertThat(first.clients().bytesMax(Use.WATCHER)).isEqualTo(watchers - 3000);
    second.lendTo(() -> index / 2);
    first.lendTo(() -> 1000);
    assertThat(first.indexBytes()).isEqualTo(index - index / 2 - 1000);
    assertThat(second.indexBytes()).isEqualTo(index - 2000);
    first.lendTo(() -> 0);

    second.leave();
    assertThat(first.indexBytes()).isEqualTo(index);
    assertThat(first.workBytes()).isEqualTo(work);
  }

  @Test
  void whatTheClientsOfOneMemberHaveBorrowedIsRoomForThoseOfAll() {
    first.share();
    second.share();
    final long index = first.indexBytes();
    final long watchers = first.clients().bytesMax(Use.WATCHER);
    assertThat(first.clients().tryReserve(Use.WATCHER, watchers)).isTrue();

    first.lendTo(first::totalBytes);
    assertThat(second.clients().tryReserve(Use.STREAM, 4096)).isTrue();
    first.lendTo(() -> 0);
    assertThat(second.clients().tryReserve(Use.STREAM, 4096)).isTrue();
    first.clients().release(Use.WATCHER, watchers);

    assertThat(first.indexBytes()).isEqualTo(index);
  }

  @Test
  void whatClientsHaveBorrowedOutlastsTheMemberThatBorrowedIt() {
    first.share();
    second.share();
    final long watchers = first.clients().bytesMax(Use.WATCHER);
    assertThat(first.clients().tryReserve(Use.WATCHER, watchers)).isTrue();
    first.clients().release(Use.WATCHER, 4000);
    assertThat(second.clients().tryReserve(Use.WATCHER, 3000)).isTrue();
    second.clients().reserve(Use.WATCHER, watchers - 4000);
    first.clients().release(Use.WATCHER, watchers - 4000);
    second.lendTo(second::totalBytes);

    first.leave();

    assertThat(second.clients().tryReserve(Use.STREAM, 4096)).isTrue();
  }

  @Test
  void theAdviceForASharedBudgetIsAHeapThatHoldsAllIndexes() {
    first.share();
    second.share();
    final long index = first.indexBytes();
    first.lendTo(() -> index);

    final String heap = second.describeFullIndex(1).replaceAll(".*-Xmx(\\d+)m.*", "$1");

    assertThat(Long.parseLong(heap) << 20).isGreaterThan(2 * first.totalBytes());
  }

  @Test
  void membersThatShareTheBudgetDivideTheLineOfRequests() {
    first.share();
    final long alone = first.waitingBytes();
    second.share();
    assertThat(first.waitingBytes()).isEqualTo(alone / 2);
  }

  @Test
  void aBudgetThatIsSetIsNotShared() {
    final MemoryBudget set = new MemoryBudget(64L << 20);
    first.share();
    first.lendTo(() -> 1 << 20);
    set.share();
    assertThat(set.indexBytes()).isEqualTo(51L << 20);
  }

  @ParameterizedTest
  @ValueSource(longs = {16L << 20, 72L << 20, 1L << 30})
  void eachFloodLeavesRoomForTheOtherUsesInAnyOrder(long budget) {
    final List<Use> order = Arrays.asList(Use.values());
    for (int i = 0; i < order.size(); i++) {
      final ClientMemory clients = new MemoryBudget(budget).clients();
      Collections.rotate(order, 1);
      for (Use use : order) {
        assertThat(clients.bytesMax(use)).isGreaterThan(16 << 10);
        assertThat(clients.tryReserve(use, clients.bytesMax(use))).isTrue();
        assertThat(clients.tryReserve(use, 8)).isFalse();
      }
    }
  }

  @Test
  void theIndexGetsAllButTheCacheAndAReserve() {
    assertThat(new MemoryBudget(64L << 20).indexBytes()).isEqualTo(51L << 20);
    assertThat(new MemoryBudget(16L << 30).indexBytes()).isGreaterThan(13L << 30);
  }

  @Test
  void theOtherSharesShrinkToTheReserveAsTheIndexGrows() {
    final MemoryBudget memory = new MemoryBudget(64L << 20);
    final AtomicLong index = new AtomicLong();
    memory.lendTo(index::get);
    assertThat(memory.responseBytes()).isEqualTo(16L << 20);
    for (; index.get() <= memory.indexBytes(); index.addAndGet(1 << 20)) {
      assertThat(index.get() + others(memory)).isLessThanOrEqualTo(memory.totalBytes());
    }
    index.set(2 * memory.totalBytes());
    assertThat(others(memory)).isBetween(11L << 20, 13L << 20);
  }

  @Test
  void besideAFullIndexClientsBorrowFromTheOtherShares() {
    final MemoryBudget memory = new MemoryBudget(1L << 30);
    final long index = memory.indexBytes();
    memory.lendTo(() -> index);
    final long clients = memory.clients().bytesMax(Use.CALL);
    assertThat(clients).isEqualTo(192L << 20);
    memory.clients().reserve(Use.CALL, clients / 4);
    assertThat(index + clients / 4 + others(memory)).isLessThanOrEqualTo(memory.totalBytes());
    assertThat(memory.indexBytes()).isEqualTo(index);
  }

  /**
   * The budget of the program with 512 MB of heap, and clients of a proxy with one watcher each.
   */
  @Test
  void tenThousandClientsFitWhileTheIndexIsSmall() {
    final MemoryBudget memory = new MemoryBudget(352L << 20);
    memory.lendTo(() -> 20L << 20);
    assertThat(memory.clients().tryReserve(Use.WATCHER, 10_000 * 16_000L)).isTrue();
  }

  @Test
  void clientsThatTakeAllTheyMayLetTheIndexDouble() {
    for (long used = 0; used < 400L << 20; used += 10L << 20) {
      final MemoryBudget memory = new MemoryBudget(1L << 30);
      final long index = used;
      memory.lendTo(() -> index);
      final long clients = memory.clients().bytesMax(Use.CALL);
      assertThat(memory.clients().tryReserve(Use.CALL, clients)).isTrue();
      assertThat(memory.clients().tryReserve(Use.CALL, 8)).isFalse();
      assertThat(memory.indexBytes()).isGreaterThanOrEqualTo(2 * index);
      assertThat(memory.indexBytes() + clients).isLessThan(memory.totalBytes() / 8 * 9);
    }
  }

  @Test
  void aGrowingIndexLeavesCallsTheirRoomAboveTheWatchers() {
    final MemoryBudget memory = new MemoryBudget(512L << 20);
    final ClientMemory clients = memory.clients();
    final long watchers = clients.bytesMax(Use.WATCHER);
    assertThat(clients.tryReserve(Use.WATCHER, watchers)).isTrue();
    memory.lendTo(() -> 250L << 20);
    assertThat(clients.tryReserve(Use.STREAM, 4096)).isTrue();
    assertThat(clients.tryReserve(Use.CALL, 4096)).isTrue();
    clients.release(Use.WATCHER, watchers);
    clients.release(Use.STREAM, 4096);
    assertThat(clients.bytesMax(Use.CALL)).isEqualTo(96L << 20);
  }

  @Test
  void besideAFullIndexClientsGetNoMoreThanTheyHaveBorrowed() {
    for (long third = 1; third < 20L << 20; third *= 8) {
      final MemoryBudget memory = new MemoryBudget(512L << 20);
      final ClientMemory clients = memory.clients();
      final long limitOfIndex = memory.indexBytes();
      final long watchers = (96L << 20) + 3 * third;
      assertThat(clients.tryReserve(Use.WATCHER, watchers)).isTrue();
      final long index = memory.indexBytes();
      memory.lendTo(() -> index);

      assertThat(index).isEqualTo(limitOfIndex - 4 * third);
      assertThat(clients.bytesMax(Use.WATCHER)).isEqualTo(watchers);
      clients.release(Use.WATCHER, 3);
      assertThat(clients.bytesMax(Use.WATCHER)).isEqualTo(watchers - 3);
    }
  }

  @Test
  void theMessageOfAFullIndexNamesWhatClientsHaveBorrowed() {
    final MemoryBudget memory = new MemoryBudget(512L << 20);
    assertThat(memory.clients().tryReserve(Use.WATCHER, 96L << 20)).isTrue();
    assertThat(memory.describeFullIndex(1))
        .contains(memory.indexBytes() + " bytes", "delete and compact")
        .doesNotContain("watchers");

    assertThat(memory.clients().tryReserve(Use.WATCHER, 750)).isTrue();
    assertThat(memory.describeFullIndex(1))
        .contains(
            memory.indexBytes() + " bytes", "watchers, calls and connections have borrowed 1000 ");
  }

  private static long others(MemoryBudget memory) {
    return memory.responseBytes()
        + memory.requestBytes()
        + memory.responseBytes() / 4
        + memory.logBytes()
        + memory.pendingBytes()
        + memory.pendingBytes() / 4
        + memory.cacheBytes();
  }

  @Test
  void aBudgetBelowTheMinimumIsRejected() {
    assertThatIllegalArgumentException()
        .isThrownBy(() -> new MemoryBudget(1000))
        .withMessage("a memory budget must be at least 16777216 bytes, not 1000");
  }
}
