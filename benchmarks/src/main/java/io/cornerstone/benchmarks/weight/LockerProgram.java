package io.cornerstone.benchmarks.weight;

import io.cornerstone.benchmarks.Median;
import io.cornerstone.benchmarks.Stopwatch;
import io.cornerstone.benchmarks.embedded.Instance;
import java.io.BufferedReader;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;

/**
 * The main loop of a JVM with one or more lockers. It takes a first lock, and then answers each
 * line of its input with a number:
 *
 * <ul>
 *   <li>{@code leader}: 1 if the first locker leads, else 0;
 *   <li>{@code names COUNT PER_SECOND}: takes locks of new names, and answers the median in µs;
 *   <li>{@code contend SECONDS}: all lockers take one lock; answers how often.
 * </ul>
 */
public final class LockerProgram {
  private final ExecutorService threads = Executors.newCachedThreadPool();
  private final List<Locker> lockers = new ArrayList<>();
  private long lastName;

  private LockerProgram() {}

  /**
   * Runs until the input ends, and then ends the JVM.
   *
   * @param arguments those of the factory; the first names one locker, or several with commas
   */
  public static void run(Locker.Factory factory, String[] arguments) {
    try {
      LockerProgram program = new LockerProgram();
      program.start(factory, arguments);
      System.out.println(Instance.ANSWER + 1);
      BufferedReader in =
          new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8));
      for (String line = in.readLine(); line != null; line = in.readLine()) {
        System.out.println(Instance.ANSWER + program.answer(line.split(" ", -1)));
      }
      System.exit(0);
    } catch (Exception e) {
      e.printStackTrace();
      System.exit(1); // The threads of an instance would keep the JVM alive.
    }
  }

  private void start(Locker.Factory factory, String[] arguments) throws Exception {
    List<Callable<Locker>> starts = new ArrayList<>();
    for (String own : arguments[0].split(",", -1)) {
      String directory = arguments[2] + "-" + starts.size();
      starts.add(() -> factory.start(own, arguments[1], directory));
    }
    for (Future<Locker> started : threads.invokeAll(starts)) {
      lockers.add(started.get());
    }
    lockers.get(0).lockAndUnlock("first");
  }

  private long answer(String[] command) throws Exception {
    return switch (command[0]) {
      case "leader" -> lockers.get(0).isLeader() ? 1 : 0;
      case "names" -> medianMicros(Integer.parseInt(command[1]), Double.parseDouble(command[2]));
      case "contend" -> contend(Double.parseDouble(command[1]));
      default -> throw new IllegalArgumentException("unknown command " + command[0]);
    };
  }

  private long medianMicros(int count, double perSecond) throws Exception {
    List<Double> micros = new ArrayList<>();
    Stopwatch all = Stopwatch.start();
    for (int i = 0; i < count; i++) {
      TimeUnit.NANOSECONDS.sleep((long) (i * 1e9 / perSecond) - all.nanos());
      String name = "order-" + ++lastName;
      Stopwatch one = Stopwatch.start();
      lockers.get(0).lockAndUnlock(name);
      micros.add(one.nanos() / 1e3);
    }
    return Math.round(Median.of(micros));
  }

  private long contend(double seconds) throws Exception {
    List<Callable<Long>> loops = new ArrayList<>();
    for (Locker locker : lockers) {
      loops.add(() -> {
        long count = 0;
        for (Stopwatch watch = Stopwatch.start(); watch.seconds() < seconds; count++) {
          locker.lockAndUnlock("hot");
        }
        return count;
      });
    }
    long sum = 0;
    for (Future<Long> count : threads.invokeAll(loops)) {
      sum += count.get();
    }
    return sum;
  }
}
