package io.cornerstone.benchmarks;

import java.time.Duration;
import java.util.Locale;
import org.HdrHistogram.Histogram;

/**
 * The result of one run.
 *
 * @param elapsed duration of the measurement
 * @param cpu processor time of this process during the measurement
 * @param latencies latencies of successful calls, in nanoseconds
 * @param failures number of failed calls
 */
public record LoadResult(Duration elapsed, Duration cpu, Histogram latencies, long failures) {
  public double perSecond() {
    return latencies.getTotalCount() / (elapsed.toNanos() / 1e9);
  }

  /** Returns the processor time per call in microseconds, for the load generator and the client. */
  public double cpuMicrosPerCall() {
    return cpu.toNanos() / 1e3 / Math.max(1, latencies.getTotalCount() + failures);
  }

  public double millisAt(double percentile) {
    return latencies.getValueAtPercentile(percentile) / 1e6;
  }

  @Override
  public String toString() {
    return String.format(
        Locale.ROOT,
        "%9.0f/s   p50 %7.2f ms   p99 %7.2f ms   p99.9 %7.2f ms   max %7.2f ms"
            + "   cpu %6.1f us   failed %d",
        perSecond(),
        millisAt(50),
        millisAt(99),
        millisAt(99.9),
        millisAt(100),
        cpuMicrosPerCall(),
        failures);
  }
}
