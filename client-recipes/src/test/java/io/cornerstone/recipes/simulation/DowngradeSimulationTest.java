package io.cornerstone.recipes.simulation;

import static io.cornerstone.recipes.simulation.Pair.SECOND;
import static io.cornerstone.recipes.simulation.Pair.WAIT;
import static io.cornerstone.recipes.simulation.Pair.isFree;
import static io.cornerstone.recipes.simulation.Pair.onThread;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.cornerstone.recipes.Coordinator;
import io.cornerstone.recipes.HoldLostException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.locks.ReadWriteLock;
import org.junit.jupiter.api.Test;

/** A writer that becomes a reader through the interface of the JDK. */
class DowngradeSimulationTest {
  private static ReadWriteLock writingAndReading(Pair pair) {
    ReadWriteLock lock = pair.anna.readWriteLock("a").asReadWriteLock();
    lock.writeLock().lock();
    lock.readLock().lock();
    return lock;
  }

  @Test
  void waitingReadersAreAdmittedAndWritersAreNot() {
    Pair.run(pair -> {
      ReadWriteLock lock = writingAndReading(pair);
      List<CompletableFuture<Void>> readers = new ArrayList<>();
      for (Coordinator one : List.of(pair.anna, pair.bert)) {
        readers.add(onThread(one, () -> one.readWriteLock("a").read().run(WAIT, hold -> {})));
      }
      pair.world.advance(SECOND);
      CompletableFuture<Void> writer =
          onThread(pair.anna, () -> pair.anna.readWriteLock("a").write().run(WAIT, hold -> {}));
      pair.world.advance(SECOND);
      assertThat(readers).noneMatch(CompletableFuture::isDone);

      lock.writeLock().unlock();

      readers.forEach(pair.world::await);
      assertThat(lock.writeLock().tryLock()).isFalse();
      pair.world.advance(SECOND);
      assertThat(writer).isNotDone();
      lock.readLock().unlock();
      pair.world.await(writer);
      assertThat(lock.writeLock().tryLock()).isTrue();
    });
  }

  @Test
  void aWriterThatStopsReadingStillWrites() {
    Pair.run(pair -> {
      writingAndReading(pair).readLock().unlock();

      assertThat(isFree(pair.bert.readWriteLock("a").read())).isFalse();
    });
  }

  @Test
  void bothUnlocksReportALoss() {
    Pair.run(pair -> {
      ReadWriteLock lock = writingAndReading(pair);
      pair.endSessionOf(pair.anna);

      assertThatThrownBy(lock.writeLock()::unlock).isInstanceOf(HoldLostException.class);
      assertThatThrownBy(lock.readLock()::unlock).isInstanceOf(HoldLostException.class);
      pair.anna.readWriteLock("a").write().run(WAIT, hold -> {});
    });
  }
}
