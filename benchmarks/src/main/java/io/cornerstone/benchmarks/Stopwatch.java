package io.cornerstone.benchmarks;

import java.time.Duration;

/** Measures the time since its start. No other class of the benchmarks reads the clock. */
public final class Stopwatch {
  private final long startNanos = System.nanoTime();

  private Stopwatch() {}

  public static Stopwatch start() {
    return new Stopwatch();
  }

  /** Returns the nanoseconds since the start. */
  public long nanos() {
    return System.nanoTime() - startNanos;
  }

  /** Returns the seconds since the start. */
  public double seconds() {
    return nanos() / 1e9;
  }

  Duration elapsed() {
    return Duration.ofNanos(nanos());
  }
}
