package io.cornerstone.it.process;

import static io.cornerstone.it.process.InstanceFixture.DAY;

import io.cornerstone.client.Bytes;
import io.cornerstone.client.Client;
import io.cornerstone.client.KeyRange;
import io.cornerstone.client.codec.Codec;
import io.cornerstone.recipes.CoordinatedTimers;
import io.cornerstone.recipes.Coordinator;
import io.cornerstone.recipes.CoordinatorOptions;
import io.cornerstone.recipes.Partitions;
import io.cornerstone.recipes.Schedule;
import io.cornerstone.recipes.WorkInterceptor;
import io.cornerstone.recipes.internal.layout.CheckpointConversion;
import io.cornerstone.recipes.internal.layout.PartitionKeys;
import io.cornerstone.recipes.queue.PermanentFailureException;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.CountDownLatch;

/**
 * The part of the {@link InstanceFixture} with timers, a traced item, failing partitions and
 * converted checkpoints. It runs on the jar of a release, so it may use only the API of 0.13.0.
 */
final class TimersFixture {
  static final Instant PAST = Instant.parse("2020-01-01T00:00:00Z");
  static final Instant FUTURE = Instant.parse("2200-01-01T00:00:00Z");
  static final Schedule MONTHLY = Schedule.cron("0 6 1 * *", ZoneId.of("Europe/Berlin"));
  static final String TRACE = "00-0af7651916cd43dd8448eb211c80319c-b7ad6b7169203331-01";
  static final CheckpointConversion HALF_DONE = new CheckpointConversion(300, 7, 200, 100);

  private TimersFixture() {}

  static void write(Client client) throws InterruptedException {
    CoordinatorOptions options =
        CoordinatorOptions.DEFAULT
            .withSessionTtl(DAY)
            .withInstanceName("shop-2")
            .withInterceptor(new Tracer());
    Coordinator coordinator = Coordinator.of(client, options);
    setTimers(coordinator.timers("reminders", Codec.UTF8));
    CoordinatedTimers<String> paused = coordinator.timers("paused", Codec.UTF8);
    paused.set("holiday", Schedule.at(PAST), "greet");
    paused.pause("holiday");
    coordinator.queue("traced", Codec.UTF8).put("order 7");
    convertCheckpoints(coordinator);
    // A conversion stores its progress only between the transactions of very many partitions.
    client.kv().put(new PartitionKeys("large").conversionKey(), HALF_DONE.encode()).join();
    coordinator.partitions(
        "failing",
        1,
        (partition, hold) -> {
          throw new IllegalStateException("no broker");
        });
    KeyRange failures = new PartitionKeys("failing").failures();
    Until.holds(
        "a failure",
        Duration.ofMinutes(1),
        () -> client.kv().get(failures).join().count() > 0,
        () -> "");
  }

  private static void setTimers(CoordinatedTimers<String> timers) throws InterruptedException {
    CountDownLatch failing = new CountDownLatch(1);
    timers.set("dead", Schedule.at(PAST), "to nobody");
    var handler =
        timers.onDue(
            1,
            timer -> {
              failing.countDown();
              throw new PermanentFailureException("no such customer");
            });
    failing.await();
    Until.holds("a dead letter", Duration.ofMinutes(1), () -> hasDeadLetter(timers), () -> "");
    handler.close();
    timers.set("overdue", Schedule.at(PAST), "pay");
    timers.set("later", Schedule.at(FUTURE), "renew");
    timers.set("monthly", MONTHLY, "invoice");
  }

  private static boolean hasDeadLetter(CoordinatedTimers<String> timers) {
    try {
      return !timers.deadLetters("", "", 1).isEmpty();
    } catch (InterruptedException e) {
      throw new IllegalStateException(e);
    }
  }

  private static void convertCheckpoints(Coordinator coordinator) throws InterruptedException {
    CountDownLatch saved = new CountDownLatch(1);
    Partitions one =
        coordinator.partitions(
            "grown",
            1,
            (partition, hold) -> {
              hold.saveCheckpoint(Bytes.of("offset"));
              SharedWorkFixture.reportAndBlock(saved);
            });
    saved.await();
    one.close();
    CountDownLatch converted = new CountDownLatch(2);
    Partitions two =
        coordinator.partitions(
            "grown",
            2,
            (partition, hold) -> {
              var _ =
                  hold.checkpointOrConvert((to, count, earlier) ->
                      Optional.ofNullable(earlier.get(0))
                          .map(old -> old.concat(Bytes.of(" for " + to))));
              SharedWorkFixture.reportAndBlock(converted);
            });
    converted.await();
    two.close();
  }

  private static final class Tracer implements WorkInterceptor {
    @Override
    public void intercept(Invocation work) throws Exception {
      work.proceed();
    }

    @Override
    public Optional<String> onPut(String queue, CompletionStage<Void> ended) {
      return Optional.of(TRACE);
    }
  }
}
