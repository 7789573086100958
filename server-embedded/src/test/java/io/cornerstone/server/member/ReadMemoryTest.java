package io.cornerstone.server.member;

import static org.assertj.core.api.Assertions.assertThat;

import io.cornerstone.server.request.PendingRead;
import io.cornerstone.server.request.PendingRead.Place;
import java.util.ArrayDeque;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import org.junit.jupiter.api.Test;

class ReadMemoryTest {
  private static final MemberLimits LIMITS = new MemberLimits(1024, 128, 1 << 20);
  private static final long LARGE = LIMITS.memory().responseBytes() / 2;

  private final ReadMemory memory = new ReadMemory(LIMITS, this::dispatch);
  private int readIndexRounds;
  private final Queue<PendingRead<?>> waiting = new ArrayDeque<>();

  private CompletableFuture<Long> start(long bytes) {
    return memory.start(
        true,
        allowance -> {
          allowance.take(bytes);
          return bytes;
        });
  }

  private <T> CompletableFuture<T> dispatch(
      boolean linearizable, Place where, Supplier<T> computation) {
    readIndexRounds += linearizable ? 1 : 0;
    final PendingRead<T> read = new PendingRead<>(where, computation, 0, new CompletableFuture<>());
    waiting.add(read);
    return read.result();
  }

  private Place runNext() {
    final PendingRead<?> read = waiting.remove();
    read.run(fault -> {
      throw new AssertionError(fault);
    });
    return read.place();
  }

  @Test
  void aSmallReadRunsOnce() {
    final CompletableFuture<Long> result = start(10);

    assertThat(runNext()).isEqualTo(Place.ANY);
    assertThat(result).isCompletedWithValue(10L);
  }

  @Test
  void aShortReadThatBecomesLargeTakesItsTurnOnAReaderThread() {
    final CompletableFuture<Long> result = start(LARGE);

    assertThat(runNext()).isEqualTo(Place.ANY);
    assertThat(result).isNotDone();
    assertThat(runNext()).isEqualTo(Place.READER);
    assertThat(result).isCompletedWithValue(LARGE);
  }

  @Test
  void aShortReadTakesLittleMemory() {
    final CompletableFuture<Long> result = start(ShortRead.BYTES_MAX + 1);

    runNext();

    assertThat(result).isNotDone();
    assertThat(runNext()).isEqualTo(Place.READER);
    assertThat(result).isCompleted();
  }

  @Test
  void aReadThatMovesWaitsForOneReadIndex() {
    final CompletableFuture<Long> result = start(LARGE);
    assertThat(readIndexRounds).isOne();
    runNext();
    runNext();
    assertThat(result).isCompleted();
    assertThat(readIndexRounds).isOne();
  }

  @Test
  void aCancellationReachesTheReadThatHasMoved() {
    final CompletableFuture<Long> result = start(LARGE);
    runNext();

    result.cancel(false);

    assertThat(waiting).singleElement().matches(PendingRead::isOver);
  }
}
