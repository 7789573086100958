package io.cornerstone.server.env;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;

class MemoryBudgetTest {
  @Test
  void runningMembersDivideHalfOfTheHeap() {
    final long half = Runtime.getRuntime().maxMemory() / 2;
    final MemoryBudget memory = MemoryBudget.ofHeap();
    assertThat(memory.totalBytes()).isEqualTo(half);

    final Runnable first = MemoryBudget.share();
    final Runnable second = MemoryBudget.share();
    final long shared = memory.totalBytes();
    first.run();
    first.run();
    final Runnable third = MemoryBudget.share();
    final long sharedAgain = memory.totalBytes();
    second.run();
    third.run();

    assertThat(shared).isEqualTo(half / 2).isEqualTo(sharedAgain);
    assertThat(memory.totalBytes()).isEqualTo(half);
  }

  @Test
  void theMessageOfAFullIndexNamesAHeapThatHoldsIt() {
    final long used = 75L << 20;

    assertThat(new MemoryBudget(MemoryBudget.ofProgram(128L << 20)).describeFullIndex(used))
        .endsWith("112 MiB: the default with -Xmx184m, or with -Xmx224m for each embedded member");
    assertThat(new MemoryBudget(MemoryBudget.ofProgram(184L << 20)).indexBytes())
        .isGreaterThan(used / 4 * 5);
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
    final long clients = memory.clients().bytesMax(ClientMemory.Use.CALL);
    assertThat(clients).isEqualTo(256L << 20);
    memory.clients().reserve(clients / 4);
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
    assertThat(memory.clients().tryReserve(ClientMemory.Use.WATCHER, 10_000 * 16_000L)).isTrue();
  }

  @Test
  void clientsThatTakeAllTheyMayLetTheIndexDouble() {
    for (long used = 0; used < 400L << 20; used += 10L << 20) {
      final MemoryBudget memory = new MemoryBudget(1L << 30);
      final long index = used;
      memory.lendTo(() -> index);
      final long clients = memory.clients().bytesMax(ClientMemory.Use.CALL);
      assertThat(memory.clients().tryReserve(ClientMemory.Use.CALL, clients)).isTrue();
      assertThat(memory.clients().tryReserve(ClientMemory.Use.CALL, 1)).isFalse();
      assertThat(memory.indexBytes()).isGreaterThanOrEqualTo(2 * index);
      assertThat(memory.indexBytes() + clients).isLessThan(memory.totalBytes() / 8 * 9);
    }
  }

  @Test
  void aGrowingIndexLeavesCallsTheirRoomAboveTheWatchers() {
    final MemoryBudget memory = new MemoryBudget(512L << 20);
    final ClientMemory clients = memory.clients();
    final long watchers = clients.bytesMax(ClientMemory.Use.WATCHER);
    assertThat(clients.tryReserve(ClientMemory.Use.WATCHER, watchers)).isTrue();
    memory.lendTo(() -> 250L << 20);
    assertThat(clients.tryReserve(ClientMemory.Use.STREAM, 4096)).isTrue();
    assertThat(clients.tryReserve(ClientMemory.Use.CALL, 4096)).isTrue();
    clients.release(watchers);
    assertThat(clients.bytesMax(ClientMemory.Use.CALL)).isEqualTo(128L << 20);
  }

  @Test
  void besideAFullIndexClientsGetNoMoreThanTheyHaveBorrowed() {
    for (long borrowed = 1; borrowed < 100L << 20; borrowed *= 8) {
      final MemoryBudget memory = new MemoryBudget(512L << 20);
      final ClientMemory clients = memory.clients();
      final long limitOfIndex = memory.indexBytes();
      assertThat(clients.tryReserve(ClientMemory.Use.WATCHER, (96L << 20) + borrowed)).isTrue();
      final long index = memory.indexBytes();
      memory.lendTo(() -> index);

      assertThat(index).isEqualTo(limitOfIndex - borrowed);
      assertThat(clients.bytesMax(ClientMemory.Use.CALL)).isEqualTo((128L << 20) + borrowed);
      clients.release(1);
      assertThat(clients.bytesMax(ClientMemory.Use.CALL)).isEqualTo((128L << 20) + borrowed - 1);
    }
  }

  @Test
  void theMessageOfAFullIndexNamesWhatClientsHaveBorrowed() {
    final MemoryBudget memory = new MemoryBudget(512L << 20);
    memory.clients().reserve(128L << 20);
    assertThat(memory.describeFullIndex(1))
        .contains(memory.indexBytes() + " bytes", "delete and compact")
        .doesNotContain("watchers");

    memory.clients().reserve(1000);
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
        + memory.peerBytes()
        + memory.cacheBytes();
  }

  @Test
  void aBudgetBelowTheMinimumIsRejected() {
    assertThatIllegalArgumentException()
        .isThrownBy(() -> new MemoryBudget(1000))
        .withMessage("a memory budget must be at least 16777216 bytes, not 1000");
  }
}
