package io.cornerstone.benchmarks.starts;

import io.cornerstone.benchmarks.Median;
import io.cornerstone.benchmarks.Stopwatch;
import io.cornerstone.client.Client;
import io.cornerstone.testkit.cluster.Backend;
import io.cornerstone.testkit.cluster.RealEtcd;
import io.cornerstone.testkit.cluster.TestCluster;
import io.cornerstone.testkit.cluster.TestClusterConfig;
import io.cornerstone.testkit.namespace.TestNamespace;
import java.io.PrintStream;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/**
 * Measures what a test waits for: the time until a server of the test kit has started, and until it
 * has acknowledged the first write of a new client. All run in the same warm JVM, except for the
 * real etcd. They take turns, so that other load on the machine affects all of them.
 *
 * <pre>
 * java -cp benchmarks/target/cornerstone-benchmarks.jar \
 *     io.cornerstone.benchmarks.starts.TestServerStarts [rounds]
 * </pre>
 *
 * <p>With Curator's test servers, if they were built ({@code -Pbaselines}):
 *
 * <pre>
 * java -cp benchmarks/target/cornerstone-benchmarks.jar:benchmarks/baselines/curator/target/peer-curator.jar \
 *     io.cornerstone.benchmarks.curator.CuratorTestServers [rounds]
 * </pre>
 */
public final class TestServerStarts {
  private static final int WARM_UP_ROUNDS = 30;
  private static final int MEMBERS = 3;

  private final List<Subject> subjects = new ArrayList<>();

  /** A running server. */
  public interface Server extends AutoCloseable {
    /** Writes with a new client, and closes the client. */
    void write() throws Exception;
  }

  /** Starts a server, and returns when the start is complete. */
  @FunctionalInterface
  public interface Start {
    Server run() throws Exception;
  }

  private record Subject(String name, boolean isWarm, Start start, List<Sample> samples) {}

  private record Sample(double startMillis, double writeMillis) {}

  private record Members(TestCluster cluster) implements Server {
    @Override
    public void write() {
      try (Client client = cluster.newClient()) {
        client.kv().withTimeout(TestCluster.PATIENCE).put("key", "value").join();
      }
    }

    @Override
    public void close() {
      cluster.close();
    }
  }

  private record Keys(TestNamespace namespace) implements Server {
    @Override
    public void write() {
      namespace.newClient().kv().withTimeout(TestCluster.PATIENCE).put("key", "value").join();
    }

    @Override
    public void close() {
      namespace.close();
    }
  }

  /** Creates the comparison, with a real etcd if it is installed. */
  public TestServerStarts() {
    add("shared cluster, new namespace", TestServerStarts::namespace);
    add("one member", () -> cluster("jvm", 1));
    add("three members", () -> cluster("jvm", MEMBERS));
    if (RealEtcd.isAvailable()) {
      addProcess("real etcd, one member", () -> cluster("etcd", 1));
      addProcess("real etcd, three members", () -> cluster("etcd", MEMBERS));
    }
  }

  /** Runs ten rounds, unless the argument sets another number. */
  public static void main(String[] arguments) throws Exception {
    new TestServerStarts().run(arguments, System.out);
  }

  /** Adds a server that runs in this JVM. */
  public void add(String name, Start start) {
    subjects.add(new Subject(name, true, start, new ArrayList<>()));
  }

  /** A new process does not get faster when others have run before. */
  private void addProcess(String name, Start start) {
    subjects.add(new Subject(name, false, start, new ArrayList<>()));
  }

  private static Server cluster(String backend, int members) {
    return new Members(
        TestCluster.start(
            TestClusterConfig.DEFAULT.withMembers(members).withBackend(Backend.parse(backend))));
  }

  private static Server namespace() {
    return new Keys(TestNamespace.open(TestClusterConfig.DEFAULT.withBackend(new Backend.InJvm())));
  }

  /** Prints the medians. */
  public void run(String[] arguments, PrintStream out) throws Exception {
    int rounds = arguments.length > 0 ? Integer.parseInt(arguments[0]) : 10;
    Sample first = measure(() -> cluster("jvm", MEMBERS));
    for (int round = 0; round < WARM_UP_ROUNDS; round++) {
      for (Subject subject : subjects) {
        if (subject.isWarm()) {
          measure(subject.start());
        }
      }
    }
    for (int round = 0; round < rounds; round++) {
      for (Subject subject : subjects) {
        subject.samples().add(measure(subject.start()));
      }
    }
    out.println("| ms, medians | started | first write |\n|---|---:|---:|");
    for (Subject subject : subjects) {
      print(out, subject.name(), subject.samples());
    }
    print(out, "three members, the first cluster of this JVM", List.of(first));
  }

  private static void print(PrintStream out, String name, List<Sample> samples) {
    out.printf(
        Locale.ROOT,
        "| %s | %.1f | %.1f |%n",
        name,
        Median.of(samples.stream().map(Sample::startMillis).toList()),
        Median.of(samples.stream().map(Sample::writeMillis).toList()));
  }

  /** The second time includes the first one. */
  private static Sample measure(Start start) throws Exception {
    Stopwatch watch = Stopwatch.start();
    try (Server server = start.run()) {
      final double started = watch.nanos() / 1e6;
      server.write();
      return new Sample(started, watch.nanos() / 1e6);
    }
  }
}
