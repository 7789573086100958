package io.cornerstone.recipes.simulation;

import static io.cornerstone.recipes.ContenderStatus.Side.READ;
import static io.cornerstone.recipes.ContenderStatus.Side.WRITE;
import static io.cornerstone.recipes.simulation.Pair.WAIT;
import static io.cornerstone.recipes.simulation.Pair.onThread;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import io.cornerstone.client.EtcdException;
import io.cornerstone.client.KeyRange;
import io.cornerstone.client.kv.PutOptions;
import io.cornerstone.client.lease.LeaseId;
import io.cornerstone.protocol.EtcdError;
import io.cornerstone.protocol.StatusCode;
import io.cornerstone.recipes.ContenderStatus;
import io.cornerstone.recipes.CoordinatedHold;
import io.cornerstone.recipes.CoordinatedSemaphore;
import io.cornerstone.recipes.Hold;
import io.cornerstone.recipes.lock.ReadWriteLock;
import io.cornerstone.recipes.lock.Semaphore;
import io.cornerstone.recipes.lock.WriteHold;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

/** {@code contenders()} of a lock, a semaphore and a read-write lock. */
class ContenderListSimulationTest {
  private static final Optional<String> ANNA = Optional.of("anna");
  private static final Optional<String> BERT = Optional.of("bert");

  private static void awaitKeys(Pair pair, String prefix, int count) {
    for (int i = 0; i < 1000 && pair.keys(prefix) != count; i++) {
      pair.world.advance(Pair.SECOND.dividedBy(100));
    }
    assertThat(pair.keys(prefix)).isEqualTo(count);
  }

  @Test
  void aLockListsItsHolderAndThenItsWaitersAndWritesNothing() {
    Pair.run(pair -> {
      assertThat(pair.anna.lock("a").contenders()).isEmpty();
      pair.world.await(pair.admin.kv().put("a/42", "data"));
      CoordinatedHold held = pair.anna.lock("a").acquire(WAIT);
      var _ = pair.anna.lock("a/b").acquire(WAIT);
      var waiter = pair.bert.lock("a").async().acquire();
      awaitKeys(pair, "a!about/", 2);
      long revision = pair.revision();

      List<ContenderStatus> all = pair.bert.lock("a").contenders();

      assertThat(pair.revision()).isEqualTo(revision);
      held.close();
      long next = pair.world.await(waiter).fencingToken();
      assertThat(all)
          .containsExactly(
              new ContenderStatus(true, held.fencingToken(), 1, Optional.empty(), ANNA),
              new ContenderStatus(false, next, 1, Optional.empty(), BERT));
    });
  }

  @Test
  void aThreadThatWaitsInsideAProcessIsNotListed() {
    Pair.run(pair ->
        pair.anna
            .lock("a")
            .run(
                WAIT,
                hold -> {
                  var _ = onThread(pair.anna, () -> pair.anna.lock("a").run(WAIT, next -> {}));
                  Pair.sleep(pair.anna, Pair.SECOND);
                  assertThat(pair.bert.lock("a").contenders()).hasSize(1);
                }));
  }

  @Test
  void aLockWithAMinimumHoldIsListedOnce() {
    Pair.run(pair -> {
      Hold hold = pair.world.await(pair.anna.lock("a").async().withMinimumHold(WAIT).acquire());
      assertThat(pair.bert.lock("a").contenders())
          .containsExactly(
              new ContenderStatus(true, hold.fencingToken(), 1, Optional.empty(), ANNA));
    });
  }

  @Test
  void aMissingNoteLeavesTheNameEmpty() {
    Pair.run(pair -> {
      LeaseId lease = pair.anna.sessions().current().orElseThrow().leaseId();
      pair.world.await(
          pair.admin.kv().put("foreign/" + lease.hex(), "", PutOptions.DEFAULT.withLease(lease)));
      var _ = pair.anna.lock("a").acquire(WAIT);
      pair.world.await(pair.admin.kv().delete(KeyRange.prefix("a!about/")));

      for (String name : List.of("foreign", "a")) {
        assertThat(pair.bert.lock(name).contenders())
            .extracting(ContenderStatus::isHolder, ContenderStatus::instanceName)
            .containsExactly(tuple(true, Optional.empty()));
      }
    });
  }

  @Test
  void forbiddenNotesLeaveTheNameEmpty() {
    Pair.run(pair -> {
      var _ = pair.bert.lock("a").acquire(WAIT);
      assertThat(pair.anna.lock("a").contenders()).hasSize(1);
      pair.world.advance(WAIT); // The first use of a coordinator starts reads of its own.
      pair.annasTap.failNext(
          "get",
          new EtcdException(StatusCode.PERMISSION_DENIED, EtcdError.PERMISSION_DENIED, "denied"));

      assertThat(pair.anna.lock("a").contenders())
          .extracting(ContenderStatus::isHolder, ContenderStatus::instanceName)
          .containsExactly(tuple(true, Optional.empty()));
    });
  }

  @Test
  void aHolderThatLeavesDuringTheReadKeepsItsName() {
    Pair.run(pair -> {
      CoordinatedHold held = pair.bert.semaphore("s", 1).acquire(WAIT);
      Semaphore semaphore = pair.anna.semaphore("s", 1).async();
      CompletableFuture<Void> answered = new CompletableFuture<>();
      CompletableFuture<Void> gate = pair.annasTap.holdNextAnswer("commit", answered);
      var all = semaphore.contenders();
      pair.world.await(answered);

      held.close();
      gate.complete(null);

      assertThat(pair.world.await(all))
          .extracting(ContenderStatus::instanceName)
          .containsExactly(BERT);
    });
  }

  @Test
  void aSemaphoreListsPermitsAndKeepsItsHoldersWhenItShrinks() {
    Pair.run(pair -> {
      CoordinatedSemaphore anna = pair.anna.semaphore("s", 3);
      CoordinatedSemaphore bert = pair.bert.semaphore("s", 3);
      var _ = anna.taking(2).acquire(WAIT);
      var _ = bert.async().acquire(2);
      awaitKeys(pair, "s/", 4);
      var _ = bert.async().acquire();
      awaitKeys(pair, "s/", 5);

      anna.setPermits(1);

      assertThat(anna.contenders())
          .extracting(
              ContenderStatus::isHolder, ContenderStatus::permits, ContenderStatus::instanceName)
          .containsExactly(tuple(true, 2, ANNA), tuple(false, 2, BERT), tuple(false, 1, BERT));
      assertThat(List.of(anna.permits(), anna.async().permits(), bert.permits()))
          .containsExactly(1, 1, 3);
    });
  }

  @Test
  void aWaiterThatALargerNumberAdmitsIsListedAsAHolder() {
    Pair.run(pair -> {
      var _ = pair.anna.semaphore("s", 1).acquire(WAIT);
      CoordinatedSemaphore bert = pair.bert.semaphore("s", 1);
      var waiter = bert.async().acquire();
      awaitKeys(pair, "s/", 2);

      bert.setPermits(2);
      pair.world.await(waiter);

      assertThat(bert.contenders())
          .extracting(ContenderStatus::isHolder)
          .containsExactly(true, true);
    });
  }

  @Test
  void aLineOfSeveralPagesIsListedWhole() {
    Pair.run(pair -> {
      Semaphore semaphore = pair.anna.semaphore("s", 40).async();
      List<CompletableFuture<Hold>> requests = new ArrayList<>();
      for (int i = 1; i <= 50; i++) {
        requests.add(semaphore.acquire());
        awaitKeys(pair, "s/", i);
      }
      List<Long> tokens =
          requests.stream().limit(40).map(held -> pair.world.await(held).fencingToken()).toList();

      List<ContenderStatus> all = pair.world.await(semaphore.contenders());

      assertThat(all).hasSize(50).allMatch(one -> one.instanceName().equals(ANNA));
      assertThat(all)
          .filteredOn(ContenderStatus::isHolder)
          .extracting(ContenderStatus::fencingToken)
          .isEqualTo(tokens);
    });
  }

  @Test
  void aReadWriteLockListsBothSidesInOneOrder() {
    Pair.run(pair -> {
      ReadWriteLock bert = pair.bert.readWriteLock("rw").async();
      WriteHold writer = pair.world.await(pair.anna.readWriteLock("rw").async().acquireWrite());
      var reader = bert.acquireRead();
      awaitKeys(pair, "rw/", 2);
      var _ = bert.acquireWrite();
      awaitKeys(pair, "rw/", 3);
      var _ = bert.acquireRead();
      awaitKeys(pair, "rw/", 4);
      assertThat(pair.anna.readWriteLock("rw").contenders())
          .extracting(
              ContenderStatus::isHolder,
              one -> one.side().orElseThrow(),
              ContenderStatus::instanceName)
          .containsExactly(
              tuple(true, WRITE, ANNA),
              tuple(false, READ, BERT),
              tuple(false, WRITE, BERT),
              tuple(false, READ, BERT));

      pair.world.await(writer.downgrade());
      pair.world.await(reader);

      assertThat(pair.world.await(bert.contenders()))
          .extracting(ContenderStatus::isHolder, one -> one.side().orElseThrow())
          .containsExactly(
              tuple(true, READ), tuple(true, READ), tuple(false, WRITE), tuple(false, READ));
    });
  }
}
