package io.cornerstone.recipes;

import static java.util.concurrent.TimeUnit.SECONDS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.cornerstone.client.Client;
import io.cornerstone.client.ClientConfig;
import io.cornerstone.client.KeyRange;
import io.cornerstone.client.fake.Eventually;
import io.cornerstone.client.kv.CompactOptions;
import io.cornerstone.client.txn.Op;
import io.cornerstone.recipes.session.Session;
import io.cornerstone.recipes.session.SessionExpiredException;
import io.cornerstone.testkit.fault.Direction;
import io.cornerstone.testkit.fault.FaultProxy;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeoutException;
import java.util.function.BooleanSupplier;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** What every recipe promises whose result is a {@link Hold}: one table of scenarios for all. */
abstract class HoldContract {
  private static final Duration LONG = Duration.ofSeconds(60);
  private static final Duration SHORT = Duration.ofSeconds(3);
  private static final Duration PATIENCE = Duration.ofSeconds(30);

  private Client client;
  private Session first;
  private Session second;

  /** Where the cluster under test serves. */
  protected abstract List<String> endpoints();

  /** Stops the whole cluster and starts it again with its data. */
  protected abstract void restart();

  private static Client connect(List<String> endpoints) {
    return Client.connect(ClientConfig.DEFAULT.withEndpoints(endpoints).withCallTimeout(PATIENCE));
  }

  @BeforeEach
  void open() {
    client = connect(endpoints());
    first = Session.open(client, LONG).join();
    second = Session.open(client, LONG).join();
  }

  /** Each scenario ends with nothing left behind: no key, lease, watcher or keep-alive. */
  @AfterEach
  void close() {
    first.close();
    second.close();
    await(() -> client.kv().get(KeyRange.prefix("name/")).join().count() == 0);
    await(() -> client.leases().list().join().leases().isEmpty());
    await(() -> {
      var diagnosis = client.diagnose().join();
      return diagnosis.watchers().running() == 0 && diagnosis.leases().kept() == 0;
    });
    client.close();
  }

  private static void await(BooleanSupplier condition) {
    Eventually.holds("the condition", PATIENCE, condition);
  }

  private static <T> T get(CompletableFuture<T> future) throws Exception {
    return future.get(PATIENCE.toSeconds(), SECONDS);
  }

  private void awaitContenders(int count) {
    await(() -> client.kv().get(KeyRange.prefix("name/")).join().count() == count);
  }

  private boolean isWrittenUnder(Hold hold) throws Exception {
    return get(client.txn().guardedBy(hold).then(Op.put("guarded", "x")).commit()).succeeded();
  }

  @ParameterizedTest
  @EnumSource
  void goesFromOneToTheNextInOrder(Recipe recipe) throws Exception {
    Hold holder = get(recipe.acquire(first, "name"));
    CompletableFuture<? extends Hold> next = recipe.acquire(second, "name");
    awaitContenders(2);
    CompletableFuture<? extends Hold> last = recipe.acquire(first, "name");
    awaitContenders(3);
    assertThat(holder.isHeld()).isTrue();
    assertThat(isWrittenUnder(holder)).isTrue();
    assertThat(next).isNotDone();

    assertThat(get(holder.release())).isEqualTo(ReleaseOutcome.RELEASED);

    Hold successor = get(next);
    assertThat(successor.fencingToken()).isGreaterThan(holder.fencingToken());
    assertThat(holder.isHeld()).isFalse();
    assertThat(holder.remaining()).isZero();
    assertThat(isWrittenUnder(holder)).isFalse();
    assertThat(last).isNotDone();
    successor.close();
    get(last).close();
  }

  @ParameterizedTest
  @EnumSource
  void aContenderThatGivesUpLeavesTheQueue(Recipe recipe) throws Exception {
    Hold holder = get(recipe.acquire(first, "name"));
    CompletableFuture<? extends Hold> cancelled = recipe.acquire(second, "name");
    awaitContenders(2);
    CompletableFuture<? extends Hold> late = recipe.acquire(second, "name", Duration.ofMillis(100));

    assertThatThrownBy(() -> get(late)).hasCauseInstanceOf(TimeoutException.class);
    cancelled.cancel(true);

    awaitContenders(1);
    assertThat(holder.isHeld()).isTrue();
  }

  @ParameterizedTest
  @EnumSource
  void aLostSessionLosesWhatItHeldAndWaitedFor(Recipe recipe) throws Exception {
    Hold holder = get(recipe.acquire(first, "name"));
    CompletableFuture<LossCause> cause = new CompletableFuture<>();
    holder.onLost(cause::complete);
    CompletableFuture<? extends Hold> behind = recipe.acquire(first, "name");
    // Fixes the order: queued after `next`, `behind` would notice the loss only at a renewal.
    awaitContenders(2);
    CompletableFuture<? extends Hold> next = recipe.acquire(second, "name");
    awaitContenders(3);

    get(client.leases().revoke(first.leaseId()));

    assertThat(get(cause)).isIn(LossCause.KEY_DELETED, LossCause.SESSION_ENDED);
    assertThatThrownBy(() -> get(behind)).hasCauseInstanceOf(SessionExpiredException.class);
    assertThat(holder.isHeld()).isFalse();
    assertThat(isWrittenUnder(holder)).isFalse();
    assertThat(get(holder.release())).isEqualTo(ReleaseOutcome.ALREADY_LOST);
    assertThat(get(next).isHeld()).isTrue();
  }

  @ParameterizedTest
  @EnumSource
  void aKeyThatIsDeletedByHandLosesTheHold(Recipe recipe) throws Exception {
    Hold holder = get(recipe.acquire(first, "name"));
    CompletableFuture<LossCause> lost = holder.lost();

    get(client.kv().delete(holder.key()));

    assertThat(get(lost)).isEqualTo(LossCause.KEY_DELETED);
    assertThat(holder.isHeld()).isFalse();
    assertThat(first.isAlive()).isTrue();
    assertThat(get(holder.release())).isEqualTo(ReleaseOutcome.ALREADY_LOST);
  }

  /** All recipes share one session, so that the test waits for only one expiry. */
  @Test
  void aPartitionedHolderDetectsTheLossBeforeItsSuccessorAcquires() throws Exception {
    record Handover(
        Recipe recipe,
        Hold holder,
        CompletableFuture<? extends Hold> next,
        CompletableFuture<Boolean> overlaps) {}
    try (FaultProxy proxy = FaultProxy.before(endpoints().get(0));
        Client distant = connect(List.of(proxy.endpoint()))) {
      Session cutOff = get(Session.open(distant, SHORT));
      List<Handover> handovers = new ArrayList<>();
      for (Recipe recipe : Recipe.values()) {
        Hold holder = get(recipe.acquire(cutOff, "name/" + recipe));
        assertThat(holder.isHeld()).as("%s", recipe).isTrue();
        CompletableFuture<? extends Hold> next = recipe.acquire(second, "name/" + recipe);
        handovers.add(
            new Handover(recipe, holder, next, next.thenApply(successor -> holder.isHeld())));
      }
      awaitContenders(2 * handovers.size());

      proxy.stall(Direction.TO_SERVER);
      proxy.stall(Direction.TO_CLIENT);

      for (Handover each : handovers) {
        assertThat(get(each.overlaps())).as("%s", each.recipe()).isFalse();
        assertThat(get(each.holder().lost()))
            .as("%s", each.recipe())
            .isEqualTo(LossCause.SESSION_ENDED);
      }
      proxy.heal();
      for (Handover each : handovers) {
        assertThat(isWrittenUnder(each.holder())).as("%s", each.recipe()).isFalse();
        assertThat(isWrittenUnder(get(each.next()))).as("%s", each.recipe()).isTrue();
      }
      cutOff.closeAsync();
    }
  }

  @ParameterizedTest
  @EnumSource
  void aReleaseWhileDisconnectedArrivesLater(Recipe recipe) throws Exception {
    try (FaultProxy proxy = FaultProxy.before(endpoints().get(0));
        Client distant = connect(List.of(proxy.endpoint()));
        Session session = get(Session.open(distant, LONG))) {
      Hold holder = get(recipe.acquire(session, "name"));
      CompletableFuture<? extends Hold> next = recipe.acquire(second, "name");
      awaitContenders(2);

      proxy.refuse();
      CompletableFuture<ReleaseOutcome> released = holder.release();
      assertThat(holder.isHeld()).isFalse();
      assertThat(released).isNotDone();
      proxy.heal();

      assertThat(get(released)).isEqualTo(ReleaseOutcome.RELEASED);
      assertThat(get(next).isHeld()).isTrue();
    }
  }

  /** Old versions of etcd omit the deletions of the compacted revision. */
  @Test
  void aWaiterLearnsOfAReleaseAtTheCompactedRevision() throws Exception {
    Hold holder = get(Recipe.MUTEX.acquire(first, "name"));
    try (FaultProxy proxy = FaultProxy.before(endpoints().get(0));
        Client away = connect(List.of(proxy.endpoint()));
        Session session = get(Session.open(away, LONG))) {
      CompletableFuture<? extends Hold> next = Recipe.MUTEX.acquire(session, "name");
      await(() -> {
        var watchers = away.diagnose().join().watchers();
        return watchers.running() == 1 && watchers.waiting() == 0;
      });
      proxy.refuse();
      proxy.cut();
      get(holder.release());
      compactAll();
      proxy.heal();

      assertThat(get(next).fencingToken()).isGreaterThan(holder.fencingToken());
    }
  }

  @Test
  void aHolderLearnsOfADeletionAtTheCompactedRevision() throws Exception {
    Hold holder = get(Recipe.MUTEX.acquire(first, "name"));
    get(client.kv().delete(KeyRange.prefix("name/")));
    compactAll();

    assertThat(get(holder.lost())).isEqualTo(LossCause.KEY_DELETED);
  }

  /**
   * etcd serves a watcher of the past up to 100 ms after accepting it; some rounds hit that gap.
   */
  @Test
  void aHolderLearnsOfADeletionThatIsCompactedWhileItsWatcherCatchesUp() throws Exception {
    for (int round = 0; round < 8; round++) {
      Hold holder = get(Recipe.MUTEX.acquire(first, "name"));
      long deletedAt = get(client.kv().delete(holder.key())).revision();
      CompletableFuture<LossCause> lost = holder.lost();
      for (int roundTrip = 0; roundTrip < 5; roundTrip++) {
        get(client.kv().get("any"));
      }
      get(client.kv().compact(deletedAt));

      assertThat(get(lost)).isEqualTo(LossCause.KEY_DELETED);
    }
  }

  private void compactAll() throws Exception {
    long revision = get(client.kv().get("any")).revision();
    get(client.kv().compact(revision, CompactOptions.DEFAULT.withPhysical()));
  }

  @ParameterizedTest
  @EnumSource
  void aRestartOfTheClusterChangesNothing(Recipe recipe) throws Exception {
    Hold holder = get(recipe.acquire(first, "name"));
    assertThat(holder.isHeld()).isTrue();
    CompletableFuture<? extends Hold> next = recipe.acquire(second, "name");
    awaitContenders(2);

    restart();
    // A read first, because a write on the lost connection could be indeterminate.
    get(client.kv().get("any"));

    assertThat(isWrittenUnder(holder)).isTrue();
    assertThat(holder.isHeld()).isTrue();
    assertThat(next).isNotDone();
    holder.close();
    assertThat(get(next).fencingToken()).isGreaterThan(holder.fencingToken());
  }

  @ParameterizedTest
  @EnumSource
  void workIsInterruptedWhenTheHoldIsLost(Recipe recipe) throws Exception {
    Hold holder = get(recipe.acquire(first, "name"));
    assertThat(holder.call(() -> "done")).isEqualTo("done");

    assertThatThrownBy(() ->
            holder.call(() -> {
              get(client.leases().revoke(first.leaseId()));
              return new CompletableFuture<String>().get(); // Never, but for the interrupt.
            }))
        .isInstanceOf(HoldLostException.class)
        .hasCauseInstanceOf(InterruptedException.class);
    assertThat(Thread.interrupted()).isFalse();
    CompletableFuture<String> endless = new CompletableFuture<>();
    assertThatThrownBy(() -> get(holder.callAsync(() -> endless)))
        .hasCauseInstanceOf(HoldLostException.class);
  }
}
