package io.cornerstone.server.metrics;

import java.lang.management.GarbageCollectorMXBean;
import java.lang.management.ManagementFactory;
import java.lang.management.MemoryMXBean;
import java.lang.management.MemoryUsage;
import java.lang.management.ThreadMXBean;
import java.util.List;
import java.util.function.ToLongFunction;

/** Memory, threads and garbage collections of the JVM, under the names that Java dashboards use. */
public final class JvmGauges {
  private static final double MILLIS_PER_SECOND = 1e3;
  private static final MemoryMXBean MEMORY = ManagementFactory.getMemoryMXBean();
  private static final List<GarbageCollectorMXBean> COLLECTORS =
      ManagementFactory.getGarbageCollectorMXBeans();

  private JvmGauges() {}

  public static void register(Instruments make) {
    memory(make, "jvm_memory_used_bytes", "Used memory of the JVM in bytes.", MemoryUsage::getUsed);
    memory(
        make,
        "jvm_memory_committed_bytes",
        "Committed memory of the JVM in bytes.",
        MemoryUsage::getCommitted);
    memory(
        make,
        "jvm_memory_max_bytes",
        "Maximum memory of the JVM in bytes; -1 if unlimited.",
        MemoryUsage::getMax);
    ThreadMXBean threads = ManagementFactory.getThreadMXBean();
    make.gauge("jvm_threads_current", "Current number of threads.", threads::getThreadCount);
    make.counter(
        "jvm_gc_collection_seconds_sum",
        "Total time spent in garbage collection.",
        JvmGauges::collectionSeconds);
    make.counter(
        "jvm_gc_collection_seconds_count",
        "Number of garbage collections.",
        JvmGauges::collections);
  }

  private static void memory(
      Instruments make, String name, String help, ToLongFunction<MemoryUsage> figure) {
    make.gauge(
        name,
        help,
        callback -> {
          callback.call(figure.applyAsLong(MEMORY.getHeapMemoryUsage()), "heap");
          callback.call(figure.applyAsLong(MEMORY.getNonHeapMemoryUsage()), "nonheap");
        },
        "area");
  }

  private static double collectionSeconds() {
    return COLLECTORS.stream().mapToLong(GarbageCollectorMXBean::getCollectionTime).sum()
        / MILLIS_PER_SECOND;
  }

  private static double collections() {
    return COLLECTORS.stream().mapToLong(GarbageCollectorMXBean::getCollectionCount).sum();
  }
}
