package io.cornerstone.it.process;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import io.cornerstone.cli.inspect.Inspector;
import io.cornerstone.cli.inspect.Recipe;
import io.cornerstone.cli.inspect.WorkProblem;
import io.cornerstone.client.Bytes;
import io.cornerstone.client.codec.Codec;
import io.cornerstone.client.fake.Eventually;
import io.cornerstone.client.kv.PutOptions;
import io.cornerstone.recipes.CoordinatedQueue;
import io.cornerstone.recipes.CoordinatedTimers;
import io.cornerstone.recipes.Coordinator;
import io.cornerstone.recipes.CoordinatorOptions;
import io.cornerstone.recipes.Schedule;
import io.cornerstone.recipes.internal.layout.ItemIds;
import io.cornerstone.recipes.internal.layout.QueueKeys;
import io.cornerstone.recipes.internal.layout.StuckRun;
import io.cornerstone.recipes.queue.ItemOptions;
import io.cornerstone.recipes.queue.QueueOptions;
import io.cornerstone.testkit.junit.WithCluster;
import io.cornerstone.testkit.namespace.TestNamespace;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** What {@code ctl recipes} says about handlers that hang. */
@WithCluster
@Timeout(120)
class CtlHungWorkIT {
  private final CompletableFuture<Boolean> end = new CompletableFuture<>();
  private final AtomicInteger runs = new AtomicInteger();
  private final List<Coordinator> instances = new ArrayList<>();
  private TestNamespace keys;

  @BeforeEach
  void open(TestNamespace namespace) {
    keys = namespace;
  }

  @AfterEach
  void close() {
    end.complete(true);
    instances.forEach(Coordinator::close);
  }

  private Coordinator instance(String name) {
    Coordinator one =
        Coordinator.of(
            keys.newClient(),
            CoordinatorOptions.DEFAULT
                .withInstanceName(name)
                .withSessionTtl(Duration.ofMinutes(5)));
    instances.add(one);
    return one;
  }

  /** Ignores interrupts. */
  private void hang() {
    runs.incrementAndGet();
    end.join();
  }

  /** {@code @} stands for the key prefix. */
  private String recipes(String line) {
    String[] words = ("recipes " + line.replace("@", keys.prefix())).split(" ", -1);
    return new CtlInProcess(keys.endpoints().get(0)).run("", Map.of(), words).out();
  }

  /** The recipe as a tool sees it some time from now. */
  private Recipe after(Duration time, String name) {
    InstantSource clock = InstantSource.offset(InstantSource.system(), time);
    return new Inspector(instances.get(0).client(), clock).show(name).get(0);
  }

  private static Instant ago(Duration time) {
    return Instant.now().minus(time);
  }

  @Test
  void overdueTimersAreAProblemThatNamesTheBusyInstance() throws InterruptedException {
    CoordinatedTimers<String> timers = instance("anna").timers("reminders", Codec.UTF8);
    timers.set("hangs", Schedule.at(Instant.now()), "");
    timers.onDue(1, timer -> hang());
    Eventually.holds(() -> runs.get() == 1);
    assertThat(recipes("list @ --problems")).doesNotContain("reminders");

    for (int i = 0; i < 20; i++) {
      timers.set("order-" + i, Schedule.at(ago(Duration.ofHours(1))), "");
    }

    assertThat(recipes("list @ --problems"))
        .containsPattern("21 set, 20 due, 1 running, 0 dead; overdue for 1h\\d+m \\(busy: anna\\)");
    assertThat(recipes("show @reminders"))
        .contains("Problem: overdue for 1h", "handlers on anna are busy", "restart that instance")
        .containsPattern("handler .* anna .* hangs +\\S+ ago");
    JsonObject json =
        JsonParser.parseString(recipes("show @reminders -w json"))
            .getAsJsonArray()
            .get(0)
            .getAsJsonObject();
    assertThat(json.get("needsAttention").getAsBoolean()).isTrue();
    assertThat(json.getAsJsonArray("problems").toString())
        .contains("\"state\":\"overdue\"", "\"instances\":[\"anna\"]");

    end.complete(true);
    Eventually.holds(() -> !recipes("list @ --problems").contains("reminders"));
  }

  @Test
  void delayedItemsThatAreDueWaitBehindAHungHandler() throws InterruptedException {
    CoordinatedQueue<String> queue = instance("anna").queue("photos", Codec.UTF8);
    queue.put("hangs");
    var _ = queue.onItem(1, payload -> hang());
    Eventually.holds(() -> runs.get() == 1);
    queue.put("soon", ItemOptions.DEFAULT.withDelay(Duration.ofMinutes(20)));
    queue.put("tomorrow", ItemOptions.DEFAULT.withDelay(Duration.ofDays(1)));

    assertThat(after(Duration.ofMinutes(20), "photos").needsAttention()).isFalse();
    Recipe.Queue late = (Recipe.Queue) after(Duration.ofMinutes(30), "photos");
    assertThat(List.of(late.waiting(), late.inFlight(), late.delayed())).containsOnly(1L);
    assertThat(late.needsAttention()).isTrue();
    assertThat(late.progress().problems())
        .map(problem -> problem.kind() + " " + problem.instances())
        .containsExactly("OVERDUE [anna]");
  }

  @Test
  void aRecurringTimerThatHangsIsAProblemWithoutABacklogUntilItsInstanceEnds() throws Exception {
    Coordinator anna = instance("anna");
    CoordinatedTimers<String> timers = anna.timers("reports", Codec.UTF8);
    timers.set("tenant-3", Schedule.every(Duration.ofMinutes(10), Instant.now()), "");
    timers.onDue(1, timer -> hang());
    Eventually.holds(() -> runs.get() == 1);
    instance("bert").timers("reports", Codec.UTF8).onDue(1, timer -> runs.incrementAndGet());

    assertThat(after(Duration.ofMinutes(5), "reports").needsAttention()).isFalse();
    assertThat(after(Duration.ofMinutes(12), "reports").progress().problems())
        .map(problem -> problem.kind() + " " + problem.items() + " " + problem.instances())
        .containsExactly("OVERRUNNING [tenant-3] [anna]");

    anna.client().leases().revoke(anna.sessions().current().orElseThrow().leaseId()).join();
    Eventually.holds(() -> after(Duration.ofMinutes(12), "reports").holders().isEmpty());
    Eventually.holds(() -> runs.get() == 2);
    Eventually.holds(() -> !after(Duration.ofMinutes(5), "reports").needsAttention());
  }

  @Test
  void aHandlerThatOutlastsItsTimeoutIsStuck() throws InterruptedException {
    QueueOptions options = QueueOptions.DEFAULT.withTimeout(Duration.ofMillis(100));
    CoordinatedTimers<String> timers = instance("anna").timers("reminders", Codec.UTF8, options);
    timers.set("order-7", Schedule.at(Instant.now()), "");
    timers.onDue(1, timer -> hang());

    Eventually.holds(
        () -> !after(Duration.ofSeconds(20), "reminders").progress().problems().isEmpty());
    assertThat(after(Duration.ofSeconds(20), "reminders").progress().problems())
        .map(WorkProblem::explanation)
        .singleElement()
        .asString()
        .startsWith("The handler for order-7 on anna has timed out");
  }

  /** The handler has lost its session, and another instance has finished its item. */
  @Test
  void aStuckHandlerIsListedAlthoughItsQueueHasNoOtherKey() {
    Coordinator anna = instance("anna");
    String id = ItemIds.id(0, 1, "a", 0);
    Bytes run = new StuckRun(id, "anna", ago(Duration.ofMinutes(5)), 1).encode();
    Eventually.holds(() -> anna.sessions().current().isPresent());
    PutOptions attached =
        PutOptions.DEFAULT.withLease(anna.sessions().current().orElseThrow().leaseId());
    anna.client().kv().put(new QueueKeys("photos").stuck(id, 7), run, attached).join();

    assertThat(recipes("list @ --problems")).containsPattern("photos .*stuck for .*busy: anna");
  }
}
