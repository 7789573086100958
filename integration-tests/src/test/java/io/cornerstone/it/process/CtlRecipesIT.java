package io.cornerstone.it.process;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.cornerstone.cli.console.model.RecipeDetail;
import io.cornerstone.cli.console.model.Viewer;
import io.cornerstone.cli.inspect.RecipeId;
import io.cornerstone.client.Bytes;
import io.cornerstone.client.Client;
import io.cornerstone.client.codec.Codec;
import io.cornerstone.client.kv.PutOptions;
import io.cornerstone.client.lease.LeaseId;
import io.cornerstone.client.txn.Op;
import io.cornerstone.recipes.CoordinatedJob;
import io.cornerstone.recipes.Coordinator;
import io.cornerstone.recipes.CoordinatorOptions;
import io.cornerstone.recipes.Hold;
import io.cornerstone.recipes.Schedule;
import io.cornerstone.recipes.group.Group;
import io.cornerstone.recipes.group.Membership;
import io.cornerstone.recipes.lock.Mutex;
import io.cornerstone.recipes.queue.ItemOptions;
import io.cornerstone.recipes.queue.QueueCounts;
import io.cornerstone.recipes.queue.QueueOptions;
import io.cornerstone.recipes.queue.WorkQueue;
import io.cornerstone.recipes.session.Session;
import io.cornerstone.recipes.session.SessionKeeper;
import io.cornerstone.testkit.junit.WithCluster;
import io.cornerstone.testkit.namespace.TestNamespace;
import java.io.IOException;
import java.time.Duration;
import java.time.InstantSource;
import java.time.ZoneId;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** The commands {@code ctl recipes …}. */
@WithCluster
@Timeout(60)
class CtlRecipesIT {
  private static final String CONTROLS = "\u001b[2J\u009b\u202e";

  private CtlInProcess ctl;
  private TestNamespace namespace;
  private String prefix;
  private Coordinator coordinator;
  private Session session;

  @BeforeEach
  void open(TestNamespace keys) {
    ctl = new CtlInProcess(keys.endpoints().get(0));
    namespace = keys;
    prefix = keys.prefix();
    coordinator =
        Coordinator.of(keys.newClient(), CoordinatorOptions.DEFAULT.withApplicationName("shop"));
    CompletableFuture<Session> first = new CompletableFuture<>();
    var _ = coordinator.sessions().onSession(first::complete);
    session = first.join();
  }

  @AfterEach
  void close() {
    coordinator.close();
  }

  private CommandResult recipes(String... words) {
    return ctl.run(
        "", Map.of(), Stream.concat(Stream.of("recipes"), Stream.of(words)).toArray(String[]::new));
  }

  @Test
  void showsAHolderAndAsksItToRelease() {
    Hold hold = new Mutex(session, "report").acquire().join();
    var _ = hold.onReleaseRequested(request -> hold.release());
    String name = prefix + "report";

    assertThat(recipes("list", prefix).out())
        .containsPattern("report +lock +held by shop \\(process");
    assertThat(recipes("show", name).out()).contains("HELD SINCE", session.leaseId().hex());
    assertThat(recipes("show", name, "-w", "json").out()).contains("\"application\":\"shop\"");
    assertThat(recipes("sessions", prefix).out()).containsPattern("report +lock +holder");
    assertThat(recipes("release", name, "--token", "1").err()).contains("has the token 1");
    assertThat(recipes("release", name).out()).isEqualTo("released\n");
    assertThat(recipes("show", name).exitCode()).isEqualTo(1);
  }

  @Test
  void releasesWhatCanBeAMemberOnlyByItsToken() {
    try (SessionKeeper plain = SessionKeeper.start(coordinator.client(), Duration.ofSeconds(10));
        Membership member = new Group(coordinator.client(), "g").join(plain, Bytes.EMPTY)) {
      member.joined().join();

      assertThat(recipes("release", prefix + "g", "--grace", "1ms").err())
          .contains("do not tell whether", "--token");
    }
  }

  @Test
  void printsNoControlCharacter() {
    new Mutex(session, "a" + CONTROLS, CONTROLS).acquire().join();

    for (String form : new String[] {"simple", "table", "json"}) {
      String printed =
          recipes("list", prefix, "-w", form).out()
              + recipes("show", prefix + "a" + CONTROLS, "-w", form).out();
      assertThat(printed).contains("a\\u001b[2J\\u009b\\u202e").matches("[ -~\n]*");
    }
  }

  @Test
  void findsALockOfShedLock() {
    Client client = coordinator.client();
    LeaseId lease = client.leases().grant(Duration.ofMinutes(1)).join().id();
    client.kv().put("shedlock/mail", "60000ms web-1", PutOptions.DEFAULT.withLease(lease)).join();
    Bytes binary = Bytes.of("1ms ").concat(Bytes.fromHex("ff"));
    client.kv().put(Bytes.of("shedlock/odd"), binary, PutOptions.DEFAULT.withLease(lease)).join();

    assertThat(recipes("list", prefix).out()).containsPattern("shedlock/mail +lock +held by web-1");
    assertThat(recipes("release", prefix + "shedlock/mail").err()).contains("ShedLock has no");
  }

  @Test
  void listsRetriesAndDropsDeadLetters() {
    QueueOptions once = QueueOptions.DEFAULT.withDeliveriesMax(1);
    try (WorkQueue<Bytes> queue = new WorkQueue<>(coordinator.sessions(), "q", Codec.BYTES, once)) {
      String id = queue.submit(Bytes.of("first"), ItemOptions.DEFAULT).join();
      queue.put(Bytes.of("second")).join();
      queue.take().join().nack().join();
      queue.take().join().fail(new IOException("no route" + CONTROLS)).join();
      String name = prefix + "q";

      assertThat(recipes("dead-letters", "list", name).out())
          .containsSubsequence(id, "first", "unknown", "second", "IOException: no route")
          .matches("[ -~\n]*");
      assertThat(recipes("dead-letters", "drop", name).exitCode()).isEqualTo(128);
      assertThat(recipes("dead-letters", "retry", name, id).out()).isEqualTo("retried 1\n");
      assertThat(recipes("dead-letters", "drop", name, id).exitCode()).isEqualTo(1);
      assertThat(recipes("dead-letters", "drop", name, "--all").out()).isEqualTo("dropped 1\n");
      assertThat(queue.counts().join()).isEqualTo(new QueueCounts(1, 0, 0, 0));
      assertThat(recipes("show", name).out())
          .contains("oldest put")
          .containsPattern("consumer +shop");
      assertThat(recipes("show", name, "--measure", "1s").out()).contains("0.0 put, 0.0 done");
      assertThat(recipes("show", name, "--measure", "2m").err()).contains("from 1s to 1m");
    }
  }

  @Test
  void noWaiterIsAskedToReleaseWhenTheHolderIsBeyondTheRead() {
    Client client = namespace.newClient();
    IntStream.range(0, 160)
        .mapToObj(
            batch -> IntStream.range(0, 128).mapToObj(i -> Op.put("job/2-" + batch + "-" + i, "")))
        .map(puts -> client.txn().withTimeout(Duration.ofSeconds(45)).then(puts.toList()).commit())
        .toList()
        .forEach(CompletableFuture::join);
    contend(client, new LeaseId(0x3000_0000_0000_0000L));
    long waiter = contend(client, new LeaseId(0x1000_0000_0000_0000L));

    try (Viewer viewer = new Viewer(client, InstantSource.system())) {
      RecipeId id = new RecipeId(RecipeId.Shape.LINE, "job");
      assertThatThrownBy(
              () -> RecipeDetail.askToRelease(viewer, id, waiter, "", Duration.ofMinutes(1)))
          .hasMessageContaining("too many keys");
    }
    assertThat(recipes("release", prefix + "job").err()).contains("too many keys");
  }

  /** Returns the token. */
  private static long contend(Client client, LeaseId lease) {
    client.leases().grant(lease, Duration.ofMinutes(10)).join();
    return client
        .kv()
        .put("job/" + lease.hex(), "", PutOptions.DEFAULT.withLease(lease))
        .join()
        .revision();
  }

  @Test
  void runsPausesAndDeletesAJobAndShowsItsError() throws InterruptedException {
    String name = prefix + "bills/eu";
    CoordinatedJob job =
        coordinator.schedule(
            "bills/eu",
            Schedule.every(Duration.ofDays(365)),
            run -> {
              throw new IOException("no paper" + CONTROLS);
            });
    awaitOutput("bills/eu +job +scheduled; next run in", "list", prefix + "bil");
    assertThat(recipes("jobs", "list", prefix, "--problems").out()).isEmpty();

    assertThat(recipes("jobs", "run", name).out()).isEqualTo("requested\n");
    awaitOutput("every 365 d +failed .* never .*no paper", "jobs", "list", prefix, "--problems");
    assertThat(recipes("show", name).out())
        .containsPattern("\\(manual\\) +failed +1 .*IOException: no paper")
        .matches("[ -~\n]*");
    assertThat(recipes("sessions", prefix).out()).containsPattern("bills/eu +job +instance");

    assertThat(recipes("jobs", "pause", name).out()).isEqualTo("paused\n");
    assertThat(job.status().orElseThrow().isPaused()).isTrue();
    assertThat(recipes("jobs", "resume", name, "--key-prefix", prefix).out())
        .isEqualTo("resumed\n");
    assertThat(job.status().orElseThrow().isPaused()).isFalse();

    assertThat(recipes("jobs", "delete", name).err()).contains("an instance still has");
    job.close();
    awaitOutput("No running instance has this job", "show", name);
    assertThat(recipes("jobs", "delete", name).out()).isEqualTo("deleted\n");
    assertThat(recipes("jobs", "run", name).err()).contains("no job");
  }

  @Test
  void stopsARunAndGivesItUp() throws InterruptedException {
    String name = prefix + "export";
    CompletableFuture<Void> answer = new CompletableFuture<>();
    CoordinatedJob job =
        coordinator.schedule("export", Schedule.every(Duration.ofDays(365)), run -> answer.join());
    try {
      awaitOutput("export +job +scheduled", "list", name);
      assertThat(recipes("jobs", "stop", name).err()).contains("is not running");
      job.runNow();
      awaitOutput("(?s)running on .*, started .*Token of the run: [0-9]+", "show", name);
      assertThat(recipes("jobs", "give-up", name).err()).contains("is not stuck");
      assertThat(recipes("jobs", "stop", name, "--token", "1").err()).contains("has ended");

      assertThat(recipes("jobs", "stop", name).out()).isEqualTo("stopped\n");
      assertThat(recipes("show", name).out())
          .containsPattern("(?s)(stopping|stuck) on .* stopped +1 .*still runs");

      assertThat(recipes("jobs", "give-up", name).out()).isEqualTo("given up\n");
      assertThat(recipes("show", name).out()).containsPattern("given up +1 .* over ");
      assertThat(recipes("jobs", "list", name, "--problems", "-w", "json").out())
          .contains(
              "\"schedule\":\"every 8760h\"", "\"state\":\"given up\"", "\"outcome\":\"cut off\"");
    } finally {
      answer.complete(null);
    }
  }

  @Test
  void showsOneFailingPartitionAmongHealthyOnes() {
    coordinator.partitions("healthy", 1, (partition, hold) -> {});
    coordinator.partitions(
        "tenants",
        8,
        (partition, hold) -> {
          if (partition == 5) {
            throw new IOException("no schema" + CONTROLS);
          }
        });
    awaitOutput("8 of 8 owned, 1 instance; 1 failing: .*no schema", "list", prefix, "--problems");
    assertThat(recipes("show", prefix + "tenants").out())
        .containsPattern("(?s)Failing: 5\n.*IOException: no schema")
        .matches("[ -~\n]*");
    assertThat(recipes("list", prefix, "--problems", "-w", "json").out())
        .contains("\"needsAttention\":true", "\"failingCount\":1")
        .doesNotContain("healthy");
  }

  private void awaitOutput(String expression, String... words) {
    CommandResult result;
    do { // Each turn waits for the cluster, and the test has a timeout.
      result = recipes(words);
      assertThat(result.exitCode()).as(result.err()).isZero();
    } while (!Pattern.compile(expression).matcher(result.out()).find());
  }

  @Test
  void showsWhyAnItemWaitsAndTheTimesOfAJobInItsZone() {
    QueueOptions slow = QueueOptions.DEFAULT.withBackoff(Duration.ofHours(9), Duration.ofHours(9));
    try (WorkQueue<String> queue = new WorkQueue<>(coordinator.sessions(), "q", Codec.UTF8, slow)) {
      queue.put("sooner", ItemOptions.DEFAULT.withDelay(Duration.ofHours(1))).join();
      queue.put("mail").join();
      queue.take().join().fail(new IOException("smtp down")).join();
      assertThat(recipes("show", prefix + "q").out())
          .contains("2 delayed")
          .containsPattern("Next retry: in [0-9]+h.*delivery 1 failed.*smtp down");
    }
    coordinator.schedule("q", Schedule.cron("0 2 * * *", ZoneId.of("Asia/Tokyo")), run -> {});
    awaitOutput("Next run: .*T02:00:00\\+09:00 \\(\\w+day in Asia/Tokyo\\)", "show", prefix + "q");
  }
}
