package io.cornerstone.recipes.usercode;

import static io.cornerstone.recipes.usercode.Trial.PATIENCE;
import static io.cornerstone.recipes.usercode.Trial.await;
import static org.assertj.core.api.Assertions.assertThat;

import io.cornerstone.client.Bytes;
import io.cornerstone.client.codec.Codec;
import io.cornerstone.recipes.CoordinatedHold;
import io.cornerstone.recipes.CoordinatedQueue;
import io.cornerstone.recipes.Coordinator;
import io.cornerstone.recipes.CoordinatorOptions;
import io.cornerstone.recipes.CurrentWork;
import io.cornerstone.recipes.Hold;
import io.cornerstone.recipes.LeaderTask;
import io.cornerstone.recipes.PartitionHold;
import io.cornerstone.recipes.Partitions;
import io.cornerstone.recipes.Schedule;
import io.cornerstone.recipes.WorkInterceptor;
import io.cornerstone.recipes.election.Candidate;
import io.cornerstone.recipes.election.Election;
import io.cornerstone.recipes.session.Session;
import io.cornerstone.testkit.history.Invocation;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Executors;

/** Where the recipes run the user's work. */
final class WorkPlaces {
  static final List<Place> ALL =
      List.of(
          new Place("locked work", WorkPlaces::lockedWork),
          new Place("asynchronous work", WorkPlaces::asynchronousWork),
          new Place("once", WorkPlaces::once),
          new Place("leader task", WorkPlaces::leaderTask),
          new Place("periodic job", WorkPlaces::periodicJob),
          new Place("leader listener", WorkPlaces::leaderListener),
          new Place("candidate listener", WorkPlaces::candidateListener),
          new Place("partition task", WorkPlaces::partitionTask),
          new Place("partition listener", WorkPlaces::partitionListener),
          new Place("job", WorkPlaces::job),
          new Place("queue handler", WorkPlaces::queueHandler),
          new Place("queue codec", WorkPlaces::queueCodec),
          new Place("timer handler", WorkPlaces::timerHandler),
          new Place("timer codec", WorkPlaces::timerCodec),
          new Place("resource of stopped work", WorkPlaces::resourceOfStoppedWork),
          new Place("thread factory", WorkPlaces::threadFactory),
          new Place("interceptor", WorkPlaces::interceptor),
          new Place("interceptor of a put", WorkPlaces::interceptorOfAPut));

  private WorkPlaces() {}

  private static void lockedWork(Trial trial) throws Exception {
    var lock = trial.coordinator.lock(trial.key);
    trial.checkOutcome(trial.onOwnThread(() -> lock.call(PATIENCE, trial::pass)));
    lock.run(PATIENCE, hold -> assertThat(hold.isHeld()).isTrue());
  }

  private static void asynchronousWork(Trial trial) throws Exception {
    Hold hold = trial.own(trial.coordinator.lock(trial.key).acquire(PATIENCE));
    trial.checkOutcome(
        trial.onOwnThread(
            () -> await(hold.callAsync(() -> trial.client.kv().get(trial.pass(trial.key))))));
  }

  private static void once(Trial trial) throws Exception {
    trial.checkOutcome(trial.onOwnThread(() -> trial.coordinator.once(trial.key, trial::listen)));
    assertThat(trial.coordinator.once(trial.key, hold -> {})).isEqualTo(trial.isThrowing());
  }

  private static void leaderTask(Trial trial) throws Exception {
    checkSuccessorLeads(trial.coordinator.lead(trial.key, hold -> trial.misbehave()), trial);
  }

  private static void periodicJob(Trial trial) throws Exception {
    checkSuccessorLeads(
        trial.coordinator.runEvery(trial.key, Duration.ofMillis(100), trial::listen), trial);
  }

  private static void leaderListener(Trial trial) throws Exception {
    LeaderTask.Listener listener =
        new LeaderTask.Listener() {
          @Override
          public void onElected(CoordinatedHold hold) {
            trial.misbehave();
          }

          @Override
          public void onRevoked(CoordinatedHold hold) {}
        };
    checkSuccessorLeads(trial.coordinator.lead(trial.key, listener), trial);
  }

  private static void candidateListener(Trial trial) throws Exception {
    checkSuccessorLeads(
        Candidate.start(
            new Election(trial.client, trial.key),
            trial.coordinator.sessions(),
            Bytes.EMPTY,
            trial::listen),
        trial);
  }

  private static void partitionTask(Trial trial) throws Exception {
    trial.coordinator.partitions(trial.key, 2, (partition, hold) -> trial.listen("other"));
    trial.checkOthers();
    trial.awaitReceived("other");
  }

  private static void partitionListener(Trial trial) throws Exception {
    trial.coordinator.partitions(
        trial.key,
        2,
        new Partitions.Listener() {
          @Override
          public void onAssigned(int partition, PartitionHold hold) {
            trial.listen("other");
          }

          @Override
          public void onRevoked(int partition, PartitionHold hold) {}
        });
    trial.checkOthers();
    trial.awaitReceived("other");
  }

  private static void job(Trial trial) throws Exception {
    trial.checkNextValueArrives(name ->
        trial
            .coordinator
            .schedule(trial.key + name, Schedule.onDemand(), run -> trial.listen(name))
            .runNow());
  }

  private static void queueHandler(Trial trial) throws Exception {
    var queue = trial.coordinator.queue(trial.key, Codec.UTF8);
    queue.onItem(1, trial::listen);
    trial.checkNextValueArrives(queue::put);
  }

  private static void queueCodec(Trial trial) throws Exception {
    var queue = trial.coordinator.queue(trial.key, trial.codec());
    queue.onItem(1, trial::note);
    trial.checkNextValueArrives(queue::put);
  }

  private static void timerHandler(Trial trial) throws Exception {
    var timers = trial.coordinator.timers(trial.key, Codec.UTF8);
    timers.onDue(1, timer -> trial.listen(timer.payload()));
    trial.checkNextValueArrives(name -> timers.set(name, Schedule.at(Instant.now()), name));
  }

  private static void timerCodec(Trial trial) throws Exception {
    var timers = trial.coordinator.timers(trial.key, trial.codec());
    timers.onDue(1, timer -> trial.note(timer.payload()));
    trial.checkNextValueArrives(name -> timers.set(name, Schedule.at(Instant.now()), name));
  }

  private static void resourceOfStoppedWork(Trial trial) throws Exception {
    LeaderTask leader =
        trial.coordinator.lead(
            trial.key,
            hold -> {
              CurrentWork.onStop(trial::misbehave);
              trial.note("working");
              new CountDownLatch(1).await();
            });
    trial.awaitReceived("working");
    var closed = trial.onOwnThread(Executors.callable(leader::close));
    trial.checkOthersAndRelease();
    await(closed);
  }

  private static void threadFactory(Trial trial) throws Exception {
    var options =
        CoordinatorOptions.DEFAULT.withThreadFactory(task -> new Thread(trial.pass(task)));
    trial.checkNextValueArrives(startWorker(options, trial)::put);
  }

  private static void interceptor(Trial trial) throws Exception {
    var queue = startWorker(work -> trial.pass(work).proceed(), trial);
    trial.checkNextValueArrives(queue::put);
  }

  private static void interceptorOfAPut(Trial trial) throws Exception {
    WorkInterceptor tracer =
        new WorkInterceptor() {
          @Override
          public void intercept(Invocation work) throws Exception {
            work.proceed();
          }

          @Override
          public Optional<String> onPut(String queue, CompletionStage<Void> ended) {
            return trial.pass(Optional.empty());
          }
        };
    var queue = startWorker(tracer, trial);
    var put = trial.onOwnThread(() -> queue.put("item"));
    trial.checkOthersAndRelease();
    await(put);
    trial.awaitReceived("item");
  }

  private static void checkSuccessorLeads(AutoCloseable leader, Trial trial) throws Exception {
    try (leader) {
      trial.checkOthersAndRelease();
      trial.checkNothingWasSilent();
    }
    await(
        new Election(trial.client, trial.key)
            .campaign(trial.own(await(Session.open(trial.client))), "next"));
  }

  private static CoordinatedQueue<String> startWorker(WorkInterceptor interceptor, Trial trial) {
    return startWorker(CoordinatorOptions.DEFAULT.withInterceptor(interceptor), trial);
  }

  private static CoordinatedQueue<String> startWorker(CoordinatorOptions options, Trial trial) {
    var queue = trial.own(Coordinator.of(trial.client, options)).queue(trial.key, Codec.UTF8);
    queue.onItem(1, trial::note);
    return queue;
  }
}
