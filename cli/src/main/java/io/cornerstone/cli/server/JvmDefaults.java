package io.cornerstone.cli.server;

import com.sun.management.HotSpotDiagnosticMXBean;
import com.sun.management.VMOption;
import io.cornerstone.internal.text.Log;
import java.lang.management.ManagementFactory;
import java.security.Security;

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
  private static final String ADDRESS_TTL_FLAG = "sun.net.inetaddr.ttl";
  private static final String FAILURE_TTL = "networkaddress.cache.negative.ttl";
  private static final String FAILURE_TTL_FLAG = "sun.net.inetaddr.negative.ttl";
  private static final String JDK_FAILURE_SECONDS = "10";
  private static final String SHORT_SECONDS = "1";

  private JvmDefaults() {}

  /** Must run before the network library is loaded. */
  static void configureNetwork() {
    // Loading the flight recorder for the events of buffers would take a tenth of the start.
    System.getProperties().putIfAbsent(NETTY + "jfr.enabled", "false");
    // The detector records a stack trace for a sample of all buffers. Tests keep it on.
    System.getProperties().putIfAbsent(NETTY + "leakDetection.level", "disabled");
  }

  /**
   * Makes the JVM keep addresses and failed lookups for one second, so that the gateway and the
   * proxy find a member that has restarted at a new address. Must run before the first lookup.
   *
   * <p>Members keep the default. With a short cache, their rolling update ends before the caches of
   * their clients expire, and those clients lose their locks.
   */
  static void shortenNameCache() {
    // The JDK reads this flag only if the security property is not set.
    System.getProperties().putIfAbsent(ADDRESS_TTL_FLAG, SHORT_SECONDS);
    // The JDK's own java.security sets this property, so the JDK ignores the flag for failures.
    // That value cannot be told from the same value of a user, who can set it with the flag.
    if (JDK_FAILURE_SECONDS.equals(Security.getProperty(FAILURE_TTL))) {
      Security.setProperty(FAILURE_TTL, System.getProperty(FAILURE_TTL_FLAG, SHORT_SECONDS));
    }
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
      Log.of(JvmDefaults.class)
          .info("the JVM uses its default collector; start with bin/cornerstone to save memory");
    }
  }

  private static boolean isUnset(HotSpotDiagnosticMXBean jvm, String option) {
    final VMOption.Origin origin = jvm.getVMOption(option).getOrigin();
    return origin == VMOption.Origin.DEFAULT || origin == VMOption.Origin.ERGONOMIC;
  }
}
