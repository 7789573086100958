package io.cornerstone.recipes.schedule;

import static io.cornerstone.recipes.JobRecord.Outcome.CUT_OFF;
import static io.cornerstone.recipes.JobRecord.Outcome.FAILED;
import static io.cornerstone.recipes.JobRecord.Outcome.SUCCEEDED;
import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import io.cornerstone.client.Client;
import io.cornerstone.client.ClientConfig;
import io.cornerstone.client.kv.KeyValue;
import io.cornerstone.recipes.internal.layout.JobKeys;
import io.cornerstone.recipes.internal.watch.RangeFollower;
import io.cornerstone.recipes.job.internal.JobStore;
import io.cornerstone.recipes.job.internal.layout.JobView;
import io.cornerstone.testkit.cluster.Backend;
import io.cornerstone.testkit.cluster.RealEtcd;
import io.cornerstone.testkit.cluster.ServerBinary;
import io.cornerstone.testkit.cluster.TestCluster;
import io.cornerstone.testkit.cluster.TestClusterConfig;
import io.cornerstone.testkit.host.Ports;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledIf;
import org.junit.jupiter.api.io.TempDir;

/**
 * Three {@link JobProcess}es go through a rolling deployment and two kills. The history must match
 * what they have printed.
 */
@Tag("long")
@Timeout(600)
class JobProcessesIT {
  private final Map<String, Process> alive = new LinkedHashMap<>();
  private final Map<String, Long> killedAt = new HashMap<>();
  private final List<String> output = new ArrayList<>(); // Guards itself.
  private final List<Thread> readers = new ArrayList<>();
  private @TempDir Path directory;
  private List<String> cluster = List.of();

  private record Event(String kind, String job, String run, String instance, long millis) {
    static Event of(String line) {
      String[] words = line.split(" ", -1);
      String run = String.join(" ", words[2], words[3], words[4]);
      return new Event(words[0], words[1], run, words[4], Long.parseLong(words[5]));
    }
  }

  @AfterEach
  void stop() throws InterruptedException {
    for (Process process : alive.values()) {
      process.toHandle().destroyForcibly();
      process.waitFor();
    }
  }

  @Test
  @EnabledIf("io.cornerstone.testkit.cluster.RealEtcd#isAvailable")
  void onEtcd() throws Exception {
    Backend etcd = new Backend.Program(ServerBinary.of(RealEtcd.find().orElseThrow()));
    try (TestCluster server =
        TestCluster.start(TestClusterConfig.DEFAULT.withBackend(etcd).withMembers(1))) {
      cluster = List.of("client", String.join(",", server.endpoints()));
      run();
    }
  }

  @Test
  void onEmbeddedInstances() throws Exception {
    Stream<String> addresses = Stream.generate(() -> "127.0.0.1:" + Ports.free()).limit(3);
    cluster = List.of("embedded", addresses.collect(Collectors.joining(",")));
    run();
  }

  private void run() throws Exception {
    for (int i = 0; i < 3; i++) {
      start(1);
    }
    await(0, lines -> lines.stream().filter(line -> line.startsWith("ready")).count() == 3);
    Deque<String> old = new ArrayDeque<>(alive.keySet());
    while (!old.isEmpty()) {
      String busy = awaitNext("started slow").split(" ", -1)[4];
      replace(old.remove(busy) ? busy : old.remove(), false);
    }
    String endpoints = "";
    for (int i = 0; i < 2; i++) {
      endpoints = replace(awaitNext("started slow").split(" ", -1)[4], true);
      awaitNext("finished slow");
    }
    List<KeyValue> versions = pauseAndRead(endpoints);
    stop();
    for (Thread reader : readers) {
      reader.join();
    }
    JobProcess.JOBS.forEach(job -> check(job, Ledger.of(job.name(), versions)));
    assertThat(Ledger.of("slow", versions).runs(CUT_OFF)).hasSizeGreaterThanOrEqualTo(3);
  }

  /** Returns the endpoints of the cluster, as the successor sees them. */
  private String replace(String instance, boolean isKill) throws Exception {
    // The signals of a handle leave the output open.
    ProcessHandle process = requireNonNull(alive.get(instance)).toHandle();
    assertThat(isKill ? process.destroyForcibly() : process.destroy()).isTrue();
    killedAt.put(instance, System.currentTimeMillis());
    process.onExit().get();
    alive.remove(instance);
    start(2);
    return awaitNext("ready").substring("ready ".length());
  }

  private List<KeyValue> pauseAndRead(String endpoints) {
    ClientConfig config = ClientConfig.DEFAULT.withEndpoints(List.of(endpoints.split(",", -1)));
    try (Client client = Client.connect(config.withCallTimeout(Duration.ofSeconds(30)))) {
      for (JobProcess.Job job : JobProcess.JOBS) {
        JobKeys keys = JobKeys.named(job.name());
        assertThat(new JobStore(client, keys).pause().join()).isTrue();
        RangeFollower.await(
                client,
                keys.live(),
                live -> JobView.of(keys, live.values()).orElseThrow().runningOn().isEmpty())
            .join();
      }
      return Ledger.readAllVersions(client).join();
    }
  }

  private void check(JobProcess.Job job, Ledger ledger) {
    List<Event> events =
        output.stream()
            .filter(line -> line.contains(" " + job.name() + " "))
            .map(Event::of)
            .sorted(Comparator.comparingLong(Event::millis))
            .toList();
    ledger.checkAttempts(JobProcess.OPTIONS, job.period());
    ledger.checkNoTimeIsLost(job.period());
    assertThat(ledger.runs(SUCCEEDED, FAILED, CUT_OFF)).containsAll(runs(events, "started"));
    assertThat(runs(events, "finished")).containsAll(ledger.runs(SUCCEEDED)).isNotEmpty();
    assertThat(runs(events, "failed")).containsAll(ledger.runs(FAILED));
    assertThat(ledger.runs(CUT_OFF)).containsAll(runs(events, "interrupted"));
    for (int i = 1; i < events.size(); i++) {
      Event before = events.get(i - 1);
      if (before.kind().equals("started") && !before.run().equals(events.get(i).run())) {
        assertThat(killedAt.getOrDefault(before.instance(), Long.MAX_VALUE))
            .as("the end of %s, before %s", before, events.get(i))
            .isLessThan(events.get(i).millis());
        assertThat(events).filteredOn(one -> one.run().equals(before.run())).hasSize(1);
      }
    }
    System.out.printf(
        "%s: %d started, %d succeeded, %d failed, %d cut off%n",
        job.name(),
        runs(events, "started").size(),
        ledger.runs(SUCCEEDED).size(),
        ledger.runs(FAILED).size(),
        ledger.runs(CUT_OFF).size());
  }

  private static List<String> runs(List<Event> events, String kind) {
    return events.stream().filter(event -> event.kind().equals(kind)).map(Event::run).toList();
  }

  private void start(int version) throws IOException {
    String name = "p" + readers.size();
    List<String> command = new ArrayList<>();
    command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
    command.addAll(List.of("-Xmx128m", "-XX:TieredStopAtLevel=1", "-Djava.io.tmpdir=" + directory));
    command.addAll(List.of("-cp", System.getProperty("java.class.path")));
    command.addAll(List.of(JobProcess.class.getName(), name, "" + version));
    command.addAll(cluster);
    Process process =
        new ProcessBuilder(command).redirectError(ProcessBuilder.Redirect.INHERIT).start();
    alive.put(name, process);
    Thread reader = new Thread(() -> process.inputReader().lines().forEach(this::print));
    readers.add(reader);
    reader.start();
  }

  private void print(String line) {
    synchronized (output) {
      output.add(line);
      output.notifyAll();
    }
  }

  private String awaitNext(String start) throws InterruptedException {
    synchronized (output) {
      int from = output.size();
      await(from, lines -> lines.stream().anyMatch(line -> line.startsWith(start)));
      return output.stream().skip(from).filter(line -> line.startsWith(start)).findFirst().get();
    }
  }

  private void await(int from, Predicate<List<String>> condition) throws InterruptedException {
    synchronized (output) {
      while (!condition.test(output.subList(from, output.size()))) {
        output.wait();
      }
    }
  }
}
