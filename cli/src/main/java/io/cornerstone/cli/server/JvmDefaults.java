package io.cornerstone.cli.server;

import com.sun.management.HotSpotDiagnosticMXBean;
import com.sun.management.VMOption;
import java.lang.management.ManagementFactory;
import org.slf4j.LoggerFactory;

/**
 * The settings of the JVM that a running program can still change. They also apply to {@code java
 * -jar}, which has none of the launcher's flags. Settings of the user stay as they are.
 */
final class JvmDefaults {
  private static final String NETTY = "io.grpc.netty.shaded.io.netty.";
  private static final String IDLE_COLLECTION = "G1PeriodicGCInterval";
  private static final String G1 = "UseG1GC";
  private static final String FREE_PERCENT_MIN = "MinHeapFreeRatio";
  private static final String FREE_PERCENT_MAX = "MaxHeapFreeRatio";
  private static final long IDLE_MILLIS = 30_000;

  private JvmDefaults() {}

  /** Must run before the network library is loaded. */
  static void configureNetwork() {
    // Loading the flight recorder for the events of buffers would take a tenth of the start.
    System.getProperties().putIfAbsent(NETTY + "jfr.enabled", "false");
    // The detector records a stack trace for a sample of all buffers. Tests keep it on.
    System.getProperties().putIfAbsent(NETTY + "leakDetection.level", "disabled");
  }

  /** Makes the default collector, G1, return unused heap to the system when the load has ended. */
  static void returnUnusedHeap() {
    final HotSpotDiagnosticMXBean jvm =
        ManagementFactory.getPlatformMXBean(HotSpotDiagnosticMXBean.class);
    if (jvm == null || !jvm.getVMOption(G1).getValue().equals("true")) {
      return;
    }
    if (isUnset(jvm, IDLE_COLLECTION)) {
      jvm.setVMOption(IDLE_COLLECTION, Long.toString(IDLE_MILLIS));
    }
    if (isUnset(jvm, FREE_PERCENT_MIN) && isUnset(jvm, FREE_PERCENT_MAX)) {
      jvm.setVMOption(FREE_PERCENT_MIN, "20");
      jvm.setVMOption(FREE_PERCENT_MAX, "40");
    }
    if (isUnset(jvm, G1)) {
      LoggerFactory.getLogger(JvmDefaults.class)
          .info("the JVM uses its default collector; start with bin/cornerstone to save memory");
    }
  }

  private static boolean isUnset(HotSpotDiagnosticMXBean jvm, String option) {
    final VMOption.Origin origin = jvm.getVMOption(option).getOrigin();
    return origin == VMOption.Origin.DEFAULT || origin == VMOption.Origin.ERGONOMIC;
  }
}
