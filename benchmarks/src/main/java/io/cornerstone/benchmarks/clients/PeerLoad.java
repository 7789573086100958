package io.cornerstone.benchmarks.clients;

import io.cornerstone.benchmarks.ClosedLoop;
import io.cornerstone.benchmarks.LoadResult;
import io.cornerstone.benchmarks.LoadedClient;
import io.cornerstone.benchmarks.PeerResult;
import io.cornerstone.benchmarks.Workload;
import io.cornerstone.benchmarks.Workload.Operation;
import java.io.PrintStream;
import java.util.List;
import java.util.function.Function;

/**
 * The load for each client. Runs in a separate process, whose class path only has that client and
 * this load. Prints one {@link PeerResult} per line.
 */
public final class PeerLoad {
  private static final int KEYS = 10_000;
  private static final int VALUE_BYTES = 256;
  private static final List<Integer> OUTSTANDING = List.of(1, 100, 1_000);
  private static final int WARM_UP_OUTSTANDING = 100;

  private final Function<? super String, ? extends LoadedClient> connect;
  private final PeerPlan plan;
  private final PrintStream out;

  PeerLoad(
      Function<? super String, ? extends LoadedClient> connect, PeerPlan plan, PrintStream out) {
    this.connect = connect;
    this.plan = plan;
    this.out = out;
  }

  /**
   * Runs the whole load and prints the results.
   *
   * @param connect creates a client for an endpoint, given as URL
   * @param arguments arguments from {@link PeerComparison}
   */
  public static void run(
      Function<? super String, ? extends LoadedClient> connect, String... arguments)
      throws InterruptedException {
    new PeerLoad(connect, PeerPlan.parse(arguments), System.out).run();
  }

  void run() throws InterruptedException {
    writeEachKey();
    calls(Operation.GET, WARM_UP_OUTSTANDING); // Warms up the JVM; the result is discarded.
    // Gets come first, since their cost at the server depends on the number of writes before.
    for (Operation operation : List.of(Operation.GET, Operation.PUT)) {
      for (int outstanding : OUTSTANDING) {
        print(PeerResult.of(operation, outstanding, calls(operation, outstanding)));
      }
    }
    try (LoadedClient client = connect()) {
      print(new FanIn(client, plan.watchers()).run(plan.warmUp(), plan.duration()));
    }
    print(WatcherMemory.measure(this::connect, plan.idleWatchers()));
  }

  private void writeEachKey() throws InterruptedException {
    try (LoadedClient client = connect()) {
      ImportLoad.puts(client, WARM_UP_OUTSTANDING)
          .write(ClosedLoop.KEY_PREFIX, KEYS, new byte[VALUE_BYTES]);
    }
  }

  private LoadResult calls(Operation operation, int outstanding) throws InterruptedException {
    Workload workload =
        new Workload(
            List.of(operation), 1, outstanding, KEYS, VALUE_BYTES, plan.warmUp(), plan.duration());
    return new ClosedLoop(workload, this::connect).run(operation);
  }

  private LoadedClient connect() {
    return connect.apply(plan.endpoint());
  }

  private void print(PeerResult result) {
    out.println(result.toLine());
  }
}
