package io.cornerstone.it.process;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import io.cornerstone.client.codec.Codec;
import io.cornerstone.client.fake.Eventually;
import io.cornerstone.recipes.CoordinatedQueue;
import io.cornerstone.recipes.CoordinatedTimers;
import io.cornerstone.recipes.Coordinator;
import io.cornerstone.recipes.Schedule;
import io.cornerstone.recipes.TimerStatus;
import io.cornerstone.recipes.queue.ItemOptions;
import io.cornerstone.recipes.queue.PermanentFailureException;
import io.cornerstone.recipes.queue.QueueOptions;
import io.cornerstone.testkit.junit.WithCluster;
import io.cornerstone.testkit.namespace.TestNamespace;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** The commands {@code ctl recipes timers} and {@code ctl recipes delayed}. */
@WithCluster
@Timeout(120)
class CtlTimersIT {
  private static final Schedule LATER = Schedule.at(Instant.parse("2999-01-01T00:00:00Z"));

  private CtlInProcess ctl;
  private String prefix;
  private Coordinator coordinator;

  @BeforeEach
  void open(TestNamespace keys) {
    ctl = new CtlInProcess(keys.endpoints().get(0));
    prefix = keys.prefix();
    coordinator = Coordinator.of(keys.newClient());
  }

  @AfterEach
  void close() {
    coordinator.close();
  }

  /** {@code @} stands for the key prefix. */
  private CommandResult recipes(String line) {
    return ctl.run("", Map.of(), ("recipes " + line.replace("@", prefix)).split(" ", -1));
  }

  private JsonObject json(String line) {
    return JsonParser.parseString(recipes(line + " -w json").out()).getAsJsonObject();
  }

  @Test
  void listsFindsAndCancelsTimers() throws InterruptedException {
    CoordinatedTimers<String> timers = coordinator.timers("reminders", Codec.UTF8);
    timers.set("order-7", LATER, "call\u001b");
    timers.set("order-8", LATER, "write");
    timers.set("tenant-3", Schedule.every(Duration.ofDays(7)), "report");

    assertThat(recipes("list @").out().lines().skip(1))
        .singleElement()
        .asString()
        .containsPattern(
            "reminders +timers +3 set, 0 due, 0 running, 0 dead; next in .*no handler");
    assertThat(recipes("timers list @reminders order-").out())
        .containsPattern("order-7 +at 2999-01-01T00:00:00Z +in \\d+d")
        .contains("order-8")
        .doesNotContain("tenant-3", "\u001b");
    String cursor = json("timers list @reminders --limit 2").get("next").getAsString();
    assertThat(recipes("timers list @reminders --cursor " + cursor).out())
        .contains("tenant-3")
        .doesNotContain("order");

    CommandResult cancelled = recipes("timers cancel @reminders order-7 order-9");
    assertThat(cancelled.out()).isEqualTo("cancelled 1\n");
    assertThat(cancelled.err()).contains("no such timer: order-9");
    assertThat(timers.get("order-7")).isEmpty();
  }

  @Test
  void pausesRunsAndResumesTimers() throws InterruptedException {
    CoordinatedTimers<String> timers = coordinator.timers("reminders", Codec.UTF8);
    timers.set("order-7", LATER, "x");
    timers.set("order-8", LATER, "x");

    CommandResult paused = recipes("timers pause @reminders order-7 order-9");
    assertThat(paused.out()).isEqualTo("paused 1\n");
    assertThat(paused.err()).contains("no such timer: order-9");
    assertThat(recipes("list @").out()).contains("2 set, 0 due, 0 running, 0 dead, 1 paused;");
    assertThat(recipes("show @reminders -w json").out()).contains("\"paused\":1");
    assertThat(recipes("timers list @reminders").out())
        .containsPattern("order-7 +at 2999\\S+ +paused ")
        .containsPattern("order-8 +at 2999\\S+ +in ");
    assertThat(recipes("timers list @reminders -w json").out())
        .containsSubsequence("order-7", "\"paused\":true", "order-8", "\"paused\":false");

    assertThat(recipes("timers run @reminders order-7").out()).isEqualTo("requested 1\n");
    assertThat(recipes("timers list @reminders").out()).contains("paused; one run ");
    CommandResult again = recipes("timers run @reminders order-7 order-8");
    assertThat(again.out()).isEqualTo("requested 1\n");
    assertThat(again.err()).contains("order-7", "has an additional run");
    assertThat(again.exitCode()).isEqualTo(1);
    AtomicInteger runs = new AtomicInteger();
    timers.onDue(1, timer -> runs.incrementAndGet());
    Eventually.holds(() -> runs.get() == 2);

    assertThat(recipes("timers resume @reminders order-7").out()).isEqualTo("resumed 1\n");
    assertThat(timers.get("order-7").orElseThrow().isPaused()).isFalse();
    assertThat(recipes("list @").out()).doesNotContain("paused");
  }

  @Test
  void showsADeadLetterAndRetriesIt() throws InterruptedException {
    CoordinatedTimers<String> timers = coordinator.timers("reminders", Codec.UTF8);
    CountDownLatch end = new CountDownLatch(1);
    AtomicBoolean hasFailed = new AtomicBoolean();
    timers.set("healthy", LATER, "x");
    timers.set("order-7", Schedule.at(Instant.EPOCH), "x");
    timers.onDue(
        1,
        timer -> {
          if (!hasFailed.getAndSet(true)) {
            throw new PermanentFailureException("no such order");
          }
          end.await();
        });
    Eventually.holds(() -> recipes("show @reminders").out().contains("1 dead"));
    assertThat(recipes("timers list @reminders --dead-letters").out())
        .containsPattern("order-7 .*1970-01-01.*no such order")
        .doesNotContain("healthy");

    assertThat(recipes("timers retry @reminders order-7").out()).isEqualTo("retried 1\n");
    Eventually.holds(() -> recipes("show @reminders").out().contains("1 running, 0 dead"));
    assertThat(recipes("show @reminders").out()).containsPattern("handler .*order-7");
    assertThat(recipes("sessions @").out()).containsPattern("reminders +timers +handler");
    end.countDown();
  }

  @Test
  void theCommandsForDeadLettersOfQueuesWorkForTimers() throws InterruptedException {
    CoordinatedTimers<String> timers = coordinator.timers("reminders", Codec.UTF8);
    AtomicInteger runs = new AtomicInteger();
    Instant start = Instant.now();
    timers.set("weekly", Schedule.every(Duration.ofDays(7), start), "x");
    for (int i = 0; i < 110; i++) {
      timers.set("order-" + i, Schedule.at(start), "x");
    }
    timers.onDue(
        8,
        timer -> {
          runs.incrementAndGet();
          throw new PermanentFailureException("no such order");
        });
    Eventually.holds(() -> recipes("show @reminders").out().contains("111 dead"));
    assertThat(recipes("dead-letters list @reminders").out())
        .containsPattern("order-1 .*no such order");

    assertThat(recipes("dead-letters retry @reminders --all").out()).isEqualTo("retried 111\n");
    Eventually.holds(() -> recipes("show @reminders").out().contains("111 dead"));
    assertThat(runs).hasValue(222);

    CommandResult dropped = recipes("dead-letters drop @reminders order-1 order-999");
    assertThat(dropped.out()).isEqualTo("dropped 1\n");
    assertThat(dropped.err()).contains("no such dead letter: order-999");

    coordinator.queue("reminders", Codec.UTF8).put("x");
    CommandResult ofQueue = recipes("dead-letters drop @reminders --all");
    assertThat(ofQueue.out()).isEqualTo("dropped 0\n");
    assertThat(ofQueue.err()).contains("reminders!timers");
    assertThat(recipes("dead-letters drop @reminders!timers --all").out())
        .isEqualTo("dropped 110\n");
    assertThat(timers.list("", "", 9)).extracting(TimerStatus::key).containsExactly("weekly");
    assertThat(recipes("list @ --problems").out()).doesNotContain("timers");
  }

  @Test
  void listsFindsAndCancelsDelayedItems() throws InterruptedException {
    Duration day = Duration.ofDays(1);
    CoordinatedQueue<String> queue =
        coordinator.queue("photos", Codec.UTF8, QueueOptions.DEFAULT.withBackoff(day, day));
    String id = queue.put("tomorrow", ItemOptions.DEFAULT.withDelay(day).withDeduplicationKey("a"));
    queue.put("broken", ItemOptions.DEFAULT.withDeduplicationKey("b"));
    queue.async().take().join().fail(new IOException("no disk")).join();

    assertThat(recipes("delayed list @photos").out()).contains(id, "tomorrow", "broken", "no disk");
    assertThat(recipes("delayed list @photos --deduplication-key a").out())
        .contains(id)
        .doesNotContain("broken");
    assertThat(recipes("delayed list @photos --deduplication-key b").out())
        .contains("broken")
        .doesNotContain(id);
    assertThat(recipes("delayed list @photos --deduplication-key c").out()).isEmpty();
    assertThat(recipes("delayed cancel @photos " + id).out()).isEqualTo("cancelled 1\n");
    assertThat(recipes("delayed cancel @photos " + id).exitCode()).isEqualTo(1);
    assertThat(queue.async().counts().join().delayed()).isEqualTo(1);
  }
}
