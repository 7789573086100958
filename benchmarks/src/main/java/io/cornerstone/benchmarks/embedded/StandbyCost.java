package io.cornerstone.benchmarks.embedded;

import com.google.common.io.MoreFiles;
import com.google.common.io.RecursiveDeleteOption;
import io.cornerstone.benchmarks.CommandLine;
import io.cornerstone.benchmarks.Stopwatch;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;

/**
 * Measures the CPU time that standbys cost a new leader and a first start, with a shared secret.
 * Each voter has a JVM of its own, and all standbys share one.
 */
public final class StandbyCost implements AutoCloseable {
  private static final int VOTERS = 3;
  private static final Duration WINDOW = Duration.ofSeconds(10);

  private final Path directory = Files.createTempDirectory("standbys-");
  private final List<InstanceProcess> processes = new ArrayList<>();
  private final List<String> addresses;

  private StandbyCost(int standbys) throws IOException {
    this.addresses = freeAddresses(VOTERS + standbys);
  }

  /** Takes {@code --part crash|start} and {@code --standbys N}. */
  public static void main(String[] words) throws IOException, InterruptedException {
    CommandLine arguments = new CommandLine(List.of("--part", "--standbys"), words);
    try (StandbyCost cluster = new StandbyCost(arguments.count("--standbys", 10))) {
      switch (arguments.text("--part", "crash")) {
        case "crash" -> cluster.crashLeader();
        case "start" -> cluster.startAtOnce();
        default -> throw new IllegalArgumentException("--part is crash or start");
      }
    }
  }

  private void crashLeader() throws IOException, InterruptedException {
    List<String> first = addresses.subList(0, VOTERS);
    List<InstanceProcess> voters = new ArrayList<>();
    for (String address : first) {
      voters.add(start(List.of(address), first));
    }
    voters.forEach(voter -> voter.nextAnswer().join());
    while (voters.get(0).ask("tolerance").join() == 0) {
      TimeUnit.MILLISECONDS.sleep(100);
    }
    InstanceProcess standbys = start(addresses.subList(VOTERS, addresses.size()), addresses);
    standbys.nextAnswer().join();
    voters.forEach(voter -> voter.ask("lock").join());
    long locks = standbys.ask("lock").join();
    TimeUnit.SECONDS.sleep(WINDOW.toSeconds());

    InstanceProcess leader = leaderOf(voters);
    long atRest = cpuMillis(leader);
    TimeUnit.SECONDS.sleep(WINDOW.toSeconds());
    System.out.printf("the leader at rest: %d ms of CPU in 10 s%n", cpuMillis(leader) - atRest);

    voters.remove(leader);
    List<Long> before = voters.stream().map(StandbyCost::cpuMillis).toList();
    leader.close();
    TimeUnit.SECONDS.sleep(WINDOW.toSeconds());
    List<Long> after = voters.stream().map(StandbyCost::cpuMillis).toList();
    for (int i = 0; i < voters.size(); i++) {
      System.out.printf(
          "%s after the crash: %d ms of CPU in 10 s%n",
          voters.get(i).ask("leader").join() == 1 ? "the new leader" : "another voter",
          after.get(i) - before.get(i));
    }
    System.out.printf(
        "of %d standbys, %d can read and %d still hold their locks%n",
        locks, standbys.ask("read").join(), standbys.ask("held").join());
  }

  private void startAtOnce() throws IOException {
    Stopwatch watch = Stopwatch.start();
    InstanceProcess all = start(addresses, addresses);
    all.nextAnswer().join();
    System.out.printf(
        "a first start of %d instances in one JVM: %.1f s, with %d ms of CPU%n",
        addresses.size(), watch.seconds(), cpuMillis(all));
  }

  private static InstanceProcess leaderOf(List<InstanceProcess> voters) {
    return voters.stream().filter(voter -> voter.ask("leader").join() == 1).findAny().orElseThrow();
  }

  private static long cpuMillis(InstanceProcess process) {
    return Math.round(1_000 * process.usage().cpuSeconds());
  }

  private InstanceProcess start(List<String> own, List<String> all) throws IOException {
    InstanceProcess process =
        new InstanceProcess(
            System.getProperty("java.class.path"),
            InstanceGroup.class.getName(),
            256 + 16 * own.size(),
            List.of(String.join(",", own), String.join(",", all), directory.toString()));
    processes.add(process);
    return process;
  }

  /** The ports are below those of outgoing connections, which could otherwise take them first. */
  private static List<String> freeAddresses(int count) {
    List<String> free = new ArrayList<>();
    for (int port = 12_000; free.size() < count && port < 20_000; port++) {
      try (ServerSocket socket = new ServerSocket(port, 1, InetAddress.getLoopbackAddress())) {
        free.add("127.0.0.1:" + socket.getLocalPort());
      } catch (IOException inUse) {
        // The next port may be free.
      }
    }
    return free;
  }

  @Override
  public void close() throws IOException {
    processes.forEach(InstanceProcess::close);
    MoreFiles.deleteRecursively(directory, RecursiveDeleteOption.ALLOW_INSECURE);
  }
}
