package io.cornerstone.benchmarks.weight;

import com.google.common.io.MoreFiles;
import com.google.common.io.RecursiveDeleteOption;
import io.cornerstone.benchmarks.PeerResult;
import io.cornerstone.benchmarks.PeerResult.Metric;
import io.cornerstone.benchmarks.ProcessUsage;
import io.cornerstone.benchmarks.Stopwatch;
import io.cornerstone.benchmarks.embedded.InstanceProcess;
import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/** The processes of one library in a measurement. Each has taken its first lock. */
final class Lockers implements Closeable {
  private static final int ORDINARY_PER_SECOND = 20;
  private static final int HEAP_MEGABYTES = 256;

  private final Path directory;
  private final List<InstanceProcess> processes = new ArrayList<>();
  private @Nullable InstanceProcess caller;

  private Lockers() throws IOException {
    this.directory = Files.createTempDirectory("lockers-");
  }

  /** Starts three instances, each in a JVM of its own. */
  static Lockers instances(Library library) throws IOException {
    List<String> addresses = InstanceProcess.threeFreeAddresses();
    return start(library, addresses, String.join(",", addresses), HEAP_MEGABYTES);
  }

  /** Starts three instances in one JVM, where they share their compiled code. */
  static Lockers instancesInOneJvm(Library library) throws IOException {
    String all = String.join(",", InstanceProcess.threeFreeAddresses());
    return start(library, List.of(all), all, 3 * HEAP_MEGABYTES);
  }

  static Lockers client(Library library, String server) throws IOException {
    return start(library, List.of("client"), server, HEAP_MEGABYTES);
  }

  private static Lockers start(Library library, List<String> jvms, String all, int heap)
      throws IOException {
    Lockers lockers = new Lockers();
    try {
      for (String own : jvms) {
        Path data = lockers.directory.resolve("jvm-" + lockers.processes.size());
        lockers.processes.add(
            new InstanceProcess(
                library.classPath, library.mainClass, heap, List.of(own, all, data.toString())));
      }
      lockers.processes.stream()
          .map(InstanceProcess::nextAnswer)
          .toList()
          .forEach(CompletableFuture::join);
      return lockers;
    } catch (IOException | RuntimeException e) {
      lockers.close();
      throw e;
    }
  }

  List<ProcessUsage> usages() {
    return processes.stream().map(InstanceProcess::usage).toList();
  }

  /** Returns the mean CPU time of a process so far. */
  PeerResult start() {
    return new PeerResult(
        "from the JVM's start to the first lock",
        Map.of(Metric.CPU_SECONDS, cpuSeconds() / processes.size()));
  }

  /** Takes uncontended locks at an ordinary rate: on a follower, or on the only process. */
  PeerResult ordinary(int warmUpLocks, int locks) {
    caller().ask("names " + warmUpLocks + " Infinity").join();
    return measure(locks, "");
  }

  /** Starts the ordinary locks of one minute. */
  CompletableFuture<?> ordinaryMinute() {
    return caller().ask("names " + 60 * ORDINARY_PER_SECOND + " " + ORDINARY_PER_SECOND);
  }

  /** As {@link #ordinary}, for processes that have taken many locks before. */
  PeerResult steady(int locks) {
    return measure(locks, ", steady");
  }

  /** Stays the same unless it becomes the leader, since only it has compiled the client's code. */
  private InstanceProcess caller() {
    if (caller == null || (processes.size() > 1 && caller.ask("leader").join() == 1)) {
      if (caller != null) {
        System.out.println("the caller has become the leader; the next one has colder code");
      }
      caller =
          processes.stream()
              .filter(one -> processes.size() == 1 || one.ask("leader").join() == 0)
              .findAny()
              .orElseThrow();
    }
    return caller;
  }

  private PeerResult measure(int locks, String suffix) {
    InstanceProcess follower = caller();
    double before = cpuSeconds();
    long micros = follower.ask("names " + locks + " " + ORDINARY_PER_SECOND).join();
    Map<Metric, Double> values = new EnumMap<>(Metric.class);
    values.put(Metric.P50_MILLIS, micros / 1e3);
    values.put(Metric.ALL_CPU_MILLIS, (cpuSeconds() - before) * 1e3 / locks);
    return new PeerResult(ORDINARY_PER_SECOND + " uncontended locks a second" + suffix, values);
  }

  /** Lets the lockers of the first process contend for one lock. */
  PeerResult handOvers(double warmUpSeconds, double seconds) {
    processes.get(0).ask("contend " + warmUpSeconds).join();
    double before = cpuSeconds();
    Stopwatch watch = Stopwatch.start();
    double count = processes.get(0).ask("contend " + seconds).join();
    Map<Metric, Double> values = new EnumMap<>(Metric.class);
    values.put(Metric.PER_SECOND, count / watch.seconds());
    values.put(Metric.ALL_CPU_MILLIS, (cpuSeconds() - before) * 1e3 / count);
    return new PeerResult("hand-overs of one lock, warm", values);
  }

  private double cpuSeconds() {
    return usages().stream().mapToDouble(ProcessUsage::cpuSeconds).sum();
  }

  @Override
  public void close() throws IOException {
    processes.forEach(InstanceProcess::close);
    MoreFiles.deleteRecursively(directory, RecursiveDeleteOption.ALLOW_INSECURE);
  }
}
