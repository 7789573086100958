package io.cornerstone.cli.server;

import com.sun.management.HotSpotDiagnosticMXBean;
import com.sun.management.VMOption;
import java.lang.management.ManagementFactory;

/**
 * The settings of the JVM that a running program can still change. They also apply to {@code java
 * -jar}, which has none of the launcher's flags. Settings of the user stay as they are.
 */
final class JvmDefaults {
  private static final String NETTY = "io.grpc.netty.shaded.io.netty.";
  private static final String IDLE_COLLECTION = "G1PeriodicGCInterval";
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
    if (jvm != null
        && jvm.getVMOption("UseG1GC").getValue().equals("true")
        && jvm.getVMOption(IDLE_COLLECTION).getOrigin() == VMOption.Origin.DEFAULT) {
      jvm.setVMOption(IDLE_COLLECTION, Long.toString(IDLE_MILLIS));
    }
  }
}
