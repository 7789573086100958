package io.cornerstone.recipes.released;

import static io.cornerstone.recipes.released.RecipesPeer.get;
import static org.assertj.core.api.Assertions.assertThat;

import io.cornerstone.client.Client;
import io.cornerstone.client.fake.Eventually;
import io.cornerstone.recipes.CoordinatedJob;
import io.cornerstone.recipes.Coordinator;
import io.cornerstone.recipes.Partitions;
import io.cornerstone.recipes.Schedule;
import io.cornerstone.recipes.internal.layout.JobKeys;
import io.cornerstone.recipes.internal.layout.PartitionKeys;
import io.cornerstone.recipes.job.internal.JobStore;
import io.cornerstone.recipes.job.internal.layout.JobView;
import io.cornerstone.testkit.cluster.TestCluster;
import io.cornerstone.testkit.junit.WithCluster;
import java.io.IOException;
import java.nio.file.Path;
import java.time.ZoneId;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** As {@link ReleasedRecipesIT}, for jobs and partitions. */
@WithCluster
@EnabledIfSystemProperty(named = "cornerstone.released", matches = ".+")
class ReleasedWorkIT {
  private static Class<? extends Peer.Work> releasedType;

  private final CompletableFuture<Boolean> answer = new CompletableFuture<>();
  private final AtomicInteger starts = new AtomicInteger();
  private Client client;
  private Coordinator operator;
  private Peer.Work released;
  private Peer.Work current;

  @BeforeAll
  static void load() throws Exception {
    releasedType =
        RecipesPeer.loaderOf(Path.of(System.getProperty("cornerstone.released")))
            .loadClass(WorkPeer.class.getName())
            .asSubclass(Peer.Work.class);
  }

  @BeforeEach
  void start(TestCluster cluster, Client client) throws Exception {
    this.client = client;
    operator = Coordinator.of(client);
    released = releasedType.getConstructor(List.class).newInstance(cluster.endpoints());
    current = new WorkPeer(cluster.endpoints());
  }

  @AfterEach
  void stop() {
    answer.complete(true);
    released.close();
    current.close();
    operator.close();
  }

  private void await(String job, Predicate<JobView> condition) {
    JobStore store = new JobStore(client, JobKeys.named(job));
    Eventually.holds(() -> get(store.view()).filter(condition).isPresent());
  }

  /** The first run ignores interrupts, and then fails. Later ones succeed. */
  private Object work() throws IOException {
    if (starts.incrementAndGet() == 1 && answer.join()) {
      throw new IOException("late");
    }
    return "done";
  }

  private CoordinatedJob startAndStop(Peer.Work runner, String name) throws InterruptedException {
    CoordinatedJob job = operator.job(name);
    runner.schedule(name, this::work);
    await(name, view -> true);
    job.runNow();
    Eventually.holds(() -> starts.get() == 1);
    assertThat(job.stop()).isTrue();
    return job;
  }

  /** A repeat or a retry would start before the requested run, or in its place. */
  private void assertOnlyANewRunFollows(String name, String detail) throws InterruptedException {
    await(name, view -> view.runningOn().isEmpty());
    operator.job(name).runNow();
    await(name, view -> view.lastSuccess().isPresent() && !view.isRequested());
    assertThat(released.history(name)).containsExactly("SUCCEEDED 1", "CUT_OFF 1 " + detail);
    assertThat(starts).hasValue(2);
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void theReleaseReadsAStoppedRunAndDoesNotRepeatIt(boolean isGivenUp) throws Exception {
    String name = "stopped-" + isGivenUp;
    CoordinatedJob job = startAndStop(current, name);
    released.schedule(name, this::work);
    await(name, view -> view.instances().size() == 2);

    assertThat(!isGivenUp || job.giveUp()).isTrue();
    answer.complete(true);
    current.close();

    assertOnlyANewRunFollows(
        name, "stopped on request" + (isGivenUp ? "; given up while its work still ran" : ""));
  }

  @Test
  void aStoppedRunOfTheReleaseIsStuckUntilItEndsAndIsNotRetried() throws Exception {
    startAndStop(released, "old");
    await("old", JobView::isStuck);

    answer.complete(true);

    assertOnlyANewRunFollows("old", "stopped on request");
  }

  @Test
  void theReleaseRepeatsARunThatWasShutDownAndKeepsItsRetries() throws Exception {
    current.schedule(
        "shut-down",
        () -> {
          starts.incrementAndGet();
          return answer.get();
        });
    await("shut-down", view -> true);
    operator.job("shut-down").runNow();
    Eventually.holds(() -> starts.get() == 1);
    current.close();

    released.schedule(
        "shut-down",
        () -> {
          throw new IOException("no bank");
        });

    await("shut-down", view -> view.attempt().isEmpty());
    assertThat(released.history("shut-down"))
        .map(line -> line.replaceFirst("(?s)(\\w+ \\d+).*", "$1"))
        .containsExactly("FAILED 5", "FAILED 4", "FAILED 3", "FAILED 2", "CUT_OFF 1");
  }

  @Test
  void anotherSpellingOfItsScheduleLeavesTheStateAsTheReleaseExpectsIt() throws Exception {
    Schedule same = Schedule.quartz("0 0 2 1 FEB ? 2020", ZoneId.of("Etc/UTC"));
    CoordinatedJob job = operator.schedule("spelled", same, run -> {});
    await("spelled", view -> true);
    released.schedule("spelled", () -> "done");
    String stored = same.toString();
    await("spelled", view -> view.instances().size() == 2 && view.schedule().equals(stored));
    released.close();
    await("spelled", view -> view.instances().size() == 1);

    job.runNow();

    await("spelled", view -> view.lastSuccess().isPresent());
    assertThat(job.status().orElseThrow().schedule()).isEqualTo(stored);
  }

  @Test
  void theReleaseLeavesAJobOnDemandToTheInstanceThatStartedLater() throws Exception {
    released.schedule("manual", this::work);
    await("manual", view -> true);
    CoordinatedJob job = operator.schedule("manual", Schedule.onDemand(), run -> {});
    await("manual", view -> view.schedule().equals("on demand"));

    job.runNow();

    await("manual", view -> view.lastSuccess().isPresent());
    assertThat(released.history("manual")).containsExactly("SUCCEEDED 1");
    assertThat(starts).hasValue(0);
  }

  @Test
  void theReleaseSharesPartitionsWithAnInstanceThatReportsFailures() {
    operator.partitions(
        "tenants",
        4,
        (partition, hold) -> {
          throw new IOException("down");
        });
    Eventually.holds(
        () -> get(client.kv().get(new PartitionKeys("tenants").failures())).count() == 1);

    Supplier<Integer> owned = released.share("tenants", 4);

    Eventually.holds(() -> owned.get() == 2);
    operator.close();
    Eventually.holds(() -> owned.get() == 4);
  }

  @Test
  void theReleaseTakesThePartitionsThatAClosingInstanceWillNotTake() {
    Set<Integer> running = ConcurrentHashMap.newKeySet();
    Partitions closing =
        operator.partitions(
            "tenants",
            12,
            (partition, hold) -> {
              running.add(partition);
              try {
                new CountDownLatch(1).await();
              } finally {
                running.remove(partition);
              }
            });
    Supplier<Integer> leaving = current.share("tenants", 12);
    Supplier<Integer> staying = released.share("tenants", 12);
    Eventually.holds(() -> closing.owned().size() == 4 && leaving.get() == 4 && staying.get() == 4);
    // A closing instance keeps a partition only if its task has started.
    Eventually.holds(() -> running.equals(closing.owned()));

    operator.prepareToClose();
    current.close();

    Eventually.holds(() -> staying.get() == 8 && closing.owned().size() == 4);
  }
}
