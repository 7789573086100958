package io.cornerstone.benchmarks.embedded;

import io.cornerstone.benchmarks.Stopwatch;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;
import java.time.Duration;

/** One of three processes that are their own cluster. {@link InstanceComparison} commands it. */
public interface Instance {
  /** The TTL of sessions in both systems. */
  Duration SESSION_TTL = Duration.ofSeconds(10);

  /** Marks the lines of output that are answers. */
  String ANSWER = "answer ";

  /** Takes the lock that all instances share. */
  void lock();

  void unlock();

  /** Adds one to the shared counter; may throw while the cluster has no leader. */
  void increment() throws InterruptedException;

  /** Returns whether this instance is the Raft leader for lock and counter. */
  boolean isLeader();

  /** Takes the lock once, and then answers each line of the input with a number. */
  default void serve() throws IOException, InterruptedException {
    lock();
    System.out.println(ANSWER + 1);
    unlock();
    BufferedReader in =
        new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8));
    for (String line = in.readLine(); line != null; line = in.readLine()) {
      System.out.println(ANSWER + answer(line.split(" ", -1)));
    }
    System.exit(0);
  }

  private long answer(String[] command) throws InterruptedException {
    switch (command[0]) {
      case "leader":
        return isLeader() ? 1 : 0;
      case "hold":
        lock();
        return 1;
      case "write":
        return attemptsOfAWrite();
      default:
        return repeat(command[0].equals("locks"), Double.parseDouble(command[1]));
    }
  }

  private long repeat(boolean isLock, double seconds) throws InterruptedException {
    long count = 0;
    for (Stopwatch watch = Stopwatch.start(); watch.seconds() < seconds; count++) {
      if (isLock) {
        lock();
        unlock();
      } else {
        increment();
      }
    }
    return count;
  }

  private long attemptsOfAWrite() throws InterruptedException {
    Stopwatch watch = Stopwatch.start();
    for (long attempts = 1; ; attempts++) {
      try {
        increment();
        return attempts;
      } catch (RuntimeException e) {
        if (watch.seconds() > 120) {
          throw e;
        }
      }
    }
  }
}
