package io.cornerstone.recipes.badday;

import static io.cornerstone.client.codec.Codec.UTF8;
import static org.assertj.core.api.Assertions.assertThat;

import io.cornerstone.client.Bytes;
import io.cornerstone.recipes.CoordinatedAccess;
import io.cornerstone.recipes.CoordinatedSum;
import io.cornerstone.recipes.Schedule;
import io.cornerstone.recipes.internal.plumbing.Deadline;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;

/**
 * One recipe of the coordinator, as an application uses it.
 *
 * @param start runs when an instance starts
 * @param input makes the recipe call the user's code of the instance with a text
 */
record Row(String title, Kind kind, Start start, Input input) {
  static final String NAME = "shop";
  static final Duration WAIT = Duration.ofMinutes(2);

  private static final Duration PERIOD = Duration.ofSeconds(2);
  private static final Start NOTHING = app -> () -> {};

  /** What the page of a recipe promises. */
  enum Kind {
    /** The caller's work has a hold: it gets its exception, and a loss interrupts it. */
    HOLD,
    /** The caller's work has no hold, and is never interrupted. */
    CALL,
    /** As CALL, but the caller learns of a lost session afterwards. */
    ROUND,
    /** A loss interrupts the task, and it runs again after that or an exception. */
    TASK,
    /** Each input is handled, and again if the handler throws or is cut off. */
    HANDLER,
    /** The listener gets at least the newest input, and goes on after an exception. */
    LISTENER;

    boolean runsInCaller() {
      return this == HOLD || this == CALL || this == ROUND;
    }
  }

  interface Start {
    AutoCloseable run(Instance app) throws Exception;
  }

  interface Input {
    /**
     * @param peer another instance, which has not started the recipe
     * @return completes when the call of the application or the peer has ended
     */
    CompletableFuture<?> send(Instance app, Instance peer, String text);
  }

  private interface Call {
    void run(Instance caller, String text) throws Exception;
  }

  @Override
  public String toString() {
    return title;
  }

  static List<Row> holds() {
    return List.of(
        hold("lock", app -> app.coordinator.lock(NAME)),
        hold("locks", app -> app.coordinator.locks(NAME, NAME + "2")),
        hold("cohortLock", app -> app.coordinator.cohortLock(NAME)),
        hold("readWriteLock, read", app -> app.coordinator.readWriteLock(NAME).read()),
        hold("readWriteLock, write", app -> app.coordinator.readWriteLock(NAME).write()),
        hold("semaphore", app -> app.coordinator.semaphore(NAME, 1 + 2 * app.version)),
        call(
            "once",
            Kind.HOLD,
            (app, text) -> app.coordinator.once(NAME + text, WAIT, hold -> app.work(text))));
  }

  static List<Row> calls() {
    return List.of(
        new Row("doubleBarrier", Kind.ROUND, NOTHING, Row::round),
        new Row("barrier", Kind.CALL, NOTHING, Row::passBarrier),
        call(
            "rateLimiter",
            Kind.CALL,
            (app, text) -> {
              app.coordinator.rateLimiter(NAME, 1 + app.version, PERIOD).acquire();
              app.work(text);
            }),
        sum("counter", app -> app.coordinator.counter(NAME)),
        sum("shardedCounter", app -> app.coordinator.shardedCounter(NAME, 2 + app.version)));
  }

  static List<Row> workers() {
    return List.of(
        task("lead", app -> app.coordinator.lead(NAME, hold -> app.workForever())),
        task("lead, listener", app -> app.coordinator.lead(NAME, new BackgroundWork(app))),
        task(
            "runEvery",
            app -> app.coordinator.runEvery(NAME, PERIOD, hold -> app.work(app.current))),
        task(
            "schedule",
            app ->
                app.coordinator.schedule(
                    NAME, Schedule.every(PERIOD), run -> app.work(app.current))),
        task(
            "partitions",
            app -> app.coordinator.partitions(NAME, 1, (partition, hold) -> app.workForever())),
        task(
            "partitions, listener",
            app -> app.coordinator.partitions(NAME, 1, new BackgroundWork(app))),
        fed(
            "queue",
            Kind.HANDLER,
            app -> app.coordinator.queue(NAME, UTF8).onItem(1, app::work),
            (peer, text) -> peer.coordinator.queue(NAME, UTF8).put(text)),
        fed(
            "timers",
            Kind.HANDLER,
            app -> app.coordinator.timers(NAME, UTF8).onDue(1, timer -> app.work(timer.payload())),
            (peer, text) ->
                peer.coordinator
                    .timers(NAME, UTF8)
                    .set(text, Schedule.at(peer.process.clock().instant()), text)));
  }

  static List<Row> listeners() {
    return List.of(
        fed(
            "config",
            Kind.LISTENER,
            app -> app.coordinator.config(NAME, UTF8, "default").follow(app::note),
            (peer, text) -> peer.coordinator.topic(NAME, UTF8).publish(text)), // A blocking put.
        fed(
            "topic",
            Kind.LISTENER,
            app -> app.coordinator.topic(NAME, UTF8).onMessage(app::note),
            (peer, text) -> peer.coordinator.topic(NAME, UTF8).publish(text)),
        fed(
            "service",
            Kind.LISTENER,
            app -> app.coordinator.service(NAME, UTF8).follow(all -> all.forEach(app::note)),
            (peer, text) -> peer.coordinator.service(NAME, UTF8).register(text)),
        fed(
            "group",
            Kind.LISTENER,
            app ->
                app.coordinator
                    .group(NAME)
                    .onChange(all -> all.forEach(one -> app.note(one.value().utf8()))),
            (peer, text) -> peer.coordinator.group(NAME).join(Bytes.of(text))),
        new Row(
            "onLeaderChange",
            Kind.LISTENER,
            app -> app.coordinator.onLeaderChange(NAME, leader -> leader.ifPresent(app::note)),
            (app, peer, text) -> peer.replaceLeader(text)));
  }

  private static Row hold(String title, Function<Instance, CoordinatedAccess> access) {
    return call(
        title, Kind.HOLD, (app, text) -> access.apply(app).run(WAIT, hold -> app.work(text)));
  }

  private static Row sum(String title, Function<Instance, CoordinatedSum> sum) {
    return call(
        title,
        Kind.CALL,
        (app, text) -> {
          long before = sum.apply(app).get();
          sum.apply(app).increment();
          assertThat(sum.apply(app).get()).isGreaterThan(before);
          app.work(text);
        });
  }

  private static Row call(String title, Kind kind, Call call) {
    return new Row(
        title, kind, NOTHING, (app, peer, text) -> app.onThread(() -> call.run(app, text)));
  }

  private static Row task(String title, Start start) {
    return new Row(
        title, Kind.TASK, start, (app, peer, text) -> app.onThread(() -> app.current = text));
  }

  private static Row fed(String title, Kind kind, Start start, Call feed) {
    return new Row(
        title, kind, start, (app, peer, text) -> peer.onThread(() -> feed.run(peer, text)));
  }

  private static CompletableFuture<?> round(Instance app, Instance peer, String text) {
    var _ = peer.onThread(() -> peer.coordinator.doubleBarrier(NAME, 2).run(WAIT, () -> {}));
    return app.onThread(
        () -> app.coordinator.doubleBarrier(NAME, 2).run(WAIT, () -> app.work(text)));
  }

  private static CompletableFuture<?> passBarrier(Instance app, Instance peer, String text) {
    return app.onThread(() -> {
      peer.coordinator.barrier(NAME).raise();
      CompletableFuture<?> lowered =
          peer.onThread(() -> {
            peer.sleep();
            peer.coordinator.barrier(NAME).lower();
          });
      app.coordinator.barrier(NAME).await(WAIT);
      assertThat(Deadline.after(Duration.ofMillis(500), app.coordinator.client()).await(lowered))
          .isTrue();
      app.work(text);
    });
  }
}
