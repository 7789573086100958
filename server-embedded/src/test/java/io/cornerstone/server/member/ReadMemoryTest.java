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

  private long revision = 1;
  private Place place = Place.ANY;
  private final ReadMemory memory = new ReadMemory(LIMITS, () -> revision);
  private final Queue<PendingRead<Long>> waiting = new ArrayDeque<>();

  private CompletableFuture<Long> start(long bytes) {
    return memory.start(
        () -> place,
        this::dispatch,
        allowance -> {
          allowance.take(bytes);
          return bytes;
        });
  }

  private CompletableFuture<Long> dispatch(Place where, Supplier<Long> computation) {
    final PendingRead<Long> read =
        new PendingRead<>(where, computation, 0, new CompletableFuture<>());
    waiting.add(read);
    return read.result();
  }

  private Place runNext() {
    final PendingRead<Long> read = waiting.remove();
    read.run(
        fault -> {
          throw new AssertionError(fault);
        });
    return read.place();
  }

  @Test
  void aSmallReadRunsOnce() {
    final CompletableFuture<Long> result = start(10);
    revision++;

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
  void aShortReadTakesNoMoreThanTheLargestKeyValue() {
    final CompletableFuture<Long> result = start(2L * LIMITS.requestBytesMax() + 1);

    runNext();

    assertThat(result).isNotDone();
    assertThat(runNext()).isEqualTo(Place.READER);
    assertThat(result).isCompleted();
  }

  @Test
  void aReadThatHasBecomeLongWhileItWaitedMovesToAReaderThread() {
    final CompletableFuture<Long> result = start(0); // A count takes no memory.
    revision++;
    place = Place.READER;

    runNext();

    assertThat(result).isNotDone();
    assertThat(runNext()).isEqualTo(Place.READER);
    assertThat(result).isCompleted();
  }

  @Test
  void aCancellationReachesTheReadThatHasMoved() {
    final CompletableFuture<Long> result = start(LARGE);
    runNext();

    result.cancel(false);

    assertThat(waiting).singleElement().matches(PendingRead::isOver);
  }
}
