package io.cornerstone.recipes.simulation;

import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.cornerstone.client.Bytes;
import io.cornerstone.client.Client;
import io.cornerstone.client.codec.Codec;
import io.cornerstone.recipes.Hold;
import io.cornerstone.recipes.HoldLostException;
import io.cornerstone.recipes.LossCause;
import io.cornerstone.recipes.ReleaseOutcome;
import io.cornerstone.recipes.election.Candidate;
import io.cornerstone.recipes.election.Election;
import io.cornerstone.recipes.election.Leadership;
import io.cornerstone.recipes.lock.Mutex;
import io.cornerstone.recipes.lock.ReadWriteLock;
import io.cornerstone.recipes.lock.WriteHold;
import io.cornerstone.recipes.queue.Delivery;
import io.cornerstone.recipes.queue.WorkQueue;
import io.cornerstone.recipes.session.Session;
import io.cornerstone.recipes.session.SessionKeeper;
import io.cornerstone.testkit.simulation.RareDelays;
import io.cornerstone.testkit.simulation.SimulatedCluster;
import io.cornerstone.testkit.simulation.SimulatedProcess;
import io.cornerstone.testkit.simulation.Simulation;
import io.cornerstone.testkit.simulation.World;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;

/** Whatever hands a hold over first stops the work under it, and waits for its end. */
class HeldWorkSimulationTest {
  private static final Duration TIME_TO_STOP = ofSeconds(2);

  private record Scene(World world, SimulatedProcess process, Session own, Session other) {
    SlowToStop work(Duration timeToStop) {
      return new SlowToStop(process.executor(), timeToStop);
    }

    /** Starts a candidate, and waits until it leads and runs the work. */
    Candidate lead(SlowToStop work) {
      Client client = own.client();
      Candidate candidate =
          Candidate.start(
              new Election(client, "e"),
              SessionKeeper.start(client, ofSeconds(60)),
              Bytes.of("old"),
              leadership -> {
                var _ = leadership.callAsync(() -> work);
              });
      world.advance(ofSeconds(1));
      assertThat(candidate.leadership()).isPresent();
      return candidate;
    }

    void assertWaitsFor(SlowToStop work, CompletableFuture<?> next) {
      world.advance(TIME_TO_STOP.dividedBy(2));
      assertThat(work.isAskedToStop()).isTrue();
      assertThat(next).isNotDone();
      world.advance(TIME_TO_STOP);
      assertThat(next).isCompleted();
    }
  }

  private static void run(Consumer<Scene> scenario) {
    Simulation.run(
        1,
        world -> {
          SimulatedCluster cluster = world.cluster(1);
          SimulatedProcess process = world.process("holder");
          Session own = world.await(Session.open(process.connect(cluster)));
          Session other = world.await(Session.open(cluster.newClient()));
          scenario.accept(new Scene(world, process, own, other));
        });
  }

  @Test
  void aReleaseCancelsAsynchronousWork() {
    run(scene -> {
      Hold hold = scene.world.await(new Mutex(scene.own, "job").acquire());
      CompletableFuture<String> work = new CompletableFuture<>();
      CompletableFuture<String> call = hold.callAsync(() -> work);

      assertThat(scene.world.await(hold.release())).isEqualTo(ReleaseOutcome.RELEASED);

      assertThat(work).isCancelled();
      assertThatThrownBy(() -> scene.world.await(call)).hasCauseInstanceOf(HoldLostException.class);
    });
  }

  @Test
  void aTakeOverWaitsForTheWorkOfTheLeader() {
    run(scene -> {
      RareDelays.switchOff(scene.world);
      SlowToStop work = scene.work(TIME_TO_STOP);
      var _ = scene.lead(work);

      CompletableFuture<Leadership> next =
          new Election(scene.other.client(), "e")
              .takeOver(scene.other, Bytes.of("next"), ofSeconds(30));

      scene.assertWaitsFor(work, next);
    });
  }

  @Test
  void closingACandidateWaitsForItsWork() {
    run(scene -> {
      SlowToStop work = scene.work(TIME_TO_STOP);
      Candidate candidate = scene.lead(work);
      CompletableFuture<Leadership> next =
          new Election(scene.other.client(), "e").campaign(scene.other, "next");

      CompletableFuture<Void> closed = candidate.closeAsync();

      scene.assertWaitsFor(work, CompletableFuture.anyOf(next, closed));
    });
  }

  @Test
  void aForcedReleaseWaitsForTheWorkOfALiveHolder() {
    run(scene -> {
      SlowToStop work = scene.work(TIME_TO_STOP);
      var _ = scene.world.await(new Mutex(scene.own, "job").acquire()).callAsync(() -> work);

      scene.assertWaitsFor(
          work, new Mutex(scene.other, "job").requestRelease("test", Duration.ofMillis(10)));
    });
  }

  @Test
  void aDowngradeWaitsForTheWriterAndSparesLaterWork() {
    run(scene -> {
      WriteHold hold = scene.world.await(new ReadWriteLock(scene.own, "rw").acquireWrite());
      SlowToStop writing = scene.work(TIME_TO_STOP);
      var _ = hold.callAsync(() -> writing);
      CompletableFuture<Hold> reader = new ReadWriteLock(scene.other, "rw").acquireRead();

      var _ = hold.downgrade();

      scene.assertWaitsFor(writing, reader);
      SlowToStop reading = scene.work(TIME_TO_STOP);
      var _ = hold.callAsync(() -> reading);
      scene.world.await(hold.downgrade());
      assertThat(reading.isAskedToStop()).isFalse();
    });
  }

  @Test
  void aReleaseWaitsBeyondTheCallTimeout() {
    run(scene -> {
      Duration bound = scene.own.client().config().callTimeout();
      Hold hold = scene.world.await(new Mutex(scene.own, "job").acquire());
      SlowToStop stubborn = scene.work(bound.multipliedBy(10));
      var _ = hold.callAsync(() -> stubborn);

      CompletableFuture<ReleaseOutcome> released = hold.release();

      scene.world.advance(bound.multipliedBy(10).minusSeconds(1));
      assertThat(released).isNotDone();
      scene.world.advance(ofSeconds(2));
      assertThat(released).isCompletedWithValue(ReleaseOutcome.RELEASED);
      assertThat(stubborn).isDone();
    });
  }

  @Test
  void anItemIsGivenBackOnceItsWorkHasEnded() {
    run(scene -> {
      SessionKeeper sessions = SessionKeeper.start(scene.own().client(), ofSeconds(60));
      WorkQueue<String> queue = new WorkQueue<>(sessions, "q", Codec.UTF8);
      scene.world().await(queue.put("job"));
      Delivery<String> item = scene.world().await(queue.take());
      SlowToStop work = scene.work(TIME_TO_STOP);
      var _ = item.callAsync(() -> work);
      var next = queue.take();

      item.release();

      scene.assertWaitsFor(work, next);
    });
  }

  @Test
  void aHoldThatHasNoticedItsLossHasACause() {
    run(scene -> {
      Hold hold = scene.world().await(new Mutex(scene.own(), "m").acquire());
      var _ = scene.other().client().kv().delete(hold.key());

      scene.world().await("the loss", () -> !hold.isHeld());

      assertThat(hold.lost()).isCompletedWithValue(LossCause.KEY_DELETED);
    });
  }
}
