package io.cornerstone.server.metrics;

import java.util.function.ObjDoubleConsumer;

/** The current values of a metric for one combination of label values. */
interface Series {
  /**
   * Reports the samples.
   *
   * @param samples receives each value with the suffix of its name, such as {@code _sum}
   * @param buckets receives the cumulative count of each bucket of a histogram with its bound
   */
  void report(ObjDoubleConsumer<String> samples, ObjDoubleConsumer<String> buckets);
}
