package io.cornerstone.testkit.seam;

import static java.util.Objects.requireNonNull;

import io.cornerstone.client.internal.env.ClientClock;
import io.cornerstone.client.internal.env.SystemSeams;
import java.lang.management.ManagementFactory;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.atomic.AtomicReference;
import java.util.concurrent.locks.LockSupport;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * A monotonic clock that stands still while a debugger suspends the JVM. Members and clients that
 * both measure leases with it do not notice a breakpoint. Thread-safe.
 *
 * <p>A thread reads the clock all the time, so a long gap between two readings means that all
 * threads were suspended. Only the beginning of such a gap counts. The first reader after the gap
 * discounts it, so no thread ever sees the jump. There is no lock, which a suspended thread could
 * hold while the debugger evaluates an expression.
 */
public final class RunningTime implements ClientClock {
  private static final long READING_NANOS = Duration.ofMillis(20).toNanos();
  private static final long GAP_NANOS_MAX = Duration.ofMillis(100).toNanos();

  /** Null without a debugger. */
  private static final @Nullable RunningTime OF_JVM =
      hasDebugger(ManagementFactory.getRuntimeMXBean().getInputArguments()) ? started() : null;

  private final LongSupplier real;
  private final AtomicReference<Reading> last;

  private record Reading(long realNanos, long nanos) {}

  RunningTime(LongSupplier real) {
    long now = real.getAsLong();
    this.real = real;
    this.last = new AtomicReference<>(new Reading(now, now));
  }

  /** The time of this JVM. Without a debugger it is {@link System#nanoTime}. */
  public static long jvmNanos() {
    return OF_JVM == null ? System.nanoTime() : OF_JVM.nanos();
  }

  /** Gives the clock to new clients of a member in this JVM. Other servers keep the real time. */
  public static void shareWithClientsOf(String endpoint) {
    SystemSeams.setClock(endpoint, OF_JVM);
  }

  /** Another server may get the member's port. */
  public static void forget(String endpoint) {
    SystemSeams.setClock(endpoint, null);
  }

  static boolean hasDebugger(List<String> jvmOptions) {
    return jvmOptions.stream()
        .anyMatch(option -> option.matches("-(agentlib:|agentpath:[^=]*|Xrun)jdwp.*"));
  }

  private static RunningTime started() {
    RunningTime time = new RunningTime(System::nanoTime);
    Thread reader =
        new Thread(
            () -> {
              while (true) {
                long _ = time.nanos();
                LockSupport.parkNanos(READING_NANOS);
              }
            },
            "cornerstone-testkit-breakpoints");
    reader.setDaemon(true);
    reader.start();
    return time;
  }

  @Override
  public long nanos() {
    return requireNonNull(last.updateAndGet(this::next)).nanos();
  }

  private Reading next(Reading before) {
    long now = real.getAsLong();
    return new Reading(now, before.nanos() + Math.min(now - before.realNanos(), GAP_NANOS_MAX));
  }
}
