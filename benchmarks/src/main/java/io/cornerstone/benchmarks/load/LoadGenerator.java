package io.cornerstone.benchmarks.load;

import io.cornerstone.benchmarks.ClosedLoop;
import io.cornerstone.benchmarks.CornerstoneClient;
import io.cornerstone.benchmarks.Workload;
import java.io.PrintStream;
import java.util.Locale;

/**
 * Runs puts and linearizable gets in a closed loop against the given endpoints.
 *
 * <pre>
 * LoadGenerator --endpoints http://127.0.0.1:2379 --connections 4 --outstanding 64 --seconds 10
 * </pre>
 */
public final class LoadGenerator {
  private LoadGenerator() {}

  /** Runs the load given by the arguments; exits with code 2 if one of them is invalid. */
  public static void main(String[] arguments) throws Exception {
    Arguments parsed;
    try {
      parsed = Arguments.parse(arguments);
    } catch (IllegalArgumentException e) {
      System.err.println(e.getMessage());
      System.err.println(Arguments.USAGE);
      System.exit(2);
      return;
    }
    run(parsed, System.out);
  }

  static void run(Arguments arguments, PrintStream out) throws Exception {
    out.println(describe(arguments.workload()));
    ClosedLoop loop =
        new ClosedLoop(arguments.workload(), () -> new CornerstoneClient(arguments.endpoints()));
    for (Workload.Operation operation : arguments.workload().operations()) {
      out.println("  " + operation.name().toLowerCase(Locale.ROOT) + " " + loop.run(operation));
    }
  }

  private static String describe(Workload workload) {
    return workload.outstanding()
        + " calls outstanding over "
        + workload.connections()
        + " connections, "
        + workload.keys()
        + " keys, values of "
        + workload.valueBytes()
        + " bytes, "
        + workload.duration().toSeconds()
        + " s after "
        + workload.warmUp().toSeconds()
        + " s of warm-up";
  }
}
