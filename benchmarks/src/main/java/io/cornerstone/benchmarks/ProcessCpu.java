package io.cornerstone.benchmarks;

import com.sun.management.OperatingSystemMXBean;
import java.lang.management.ManagementFactory;
import java.time.Duration;

/** The processor time of this process, with all its threads, garbage collection and compilation. */
public final class ProcessCpu {
  private static final OperatingSystemMXBean SYSTEM =
      (OperatingSystemMXBean) ManagementFactory.getOperatingSystemMXBean();

  private ProcessCpu() {}

  public static Duration used() {
    return Duration.ofNanos(SYSTEM.getProcessCpuTime());
  }
}
