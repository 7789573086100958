package io.cornerstone.recipes.observe.micrometer;

import io.cornerstone.recipes.internal.layout.TraceParent;
import java.util.HashMap;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Micrometer's tracers exchange spans as headers, in the format of W3C or of B3. An item stores
 * only the span, so these headers are made from it and reduced to it.
 */
final class TraceHeaders {
  private static final String W3C = "traceparent";
  private static final String B3 = "b3";

  private final Map<String, String> values = new HashMap<>();

  /** With the span in both formats. Readers of B3's several headers also accept its single one. */
  static TraceHeaders of(Optional<TraceParent> span) {
    TraceHeaders headers = new TraceHeaders();
    span.ifPresent(put -> {
      headers.set(W3C, put.toString());
      headers.set(B3, put.traceId() + "-" + put.spanId() + (put.isSampled() ? "-1" : "-0"));
    });
    return headers;
  }

  void set(String name, String value) {
    values.put(name.toLowerCase(Locale.ROOT), value);
  }

  @Nullable String get(String name) {
    return values.get(name.toLowerCase(Locale.ROOT));
  }

  /** Empty without a tracer, or if it writes another format. */
  Optional<TraceParent> span() {
    return TraceParent.parse(text(W3C)).or(this::ofSingleB3).or(this::ofSeveralB3);
  }

  private Optional<TraceParent> ofSingleB3() {
    String[] parts = (text(B3) + "--").split("-", -1);
    return ofB3(parts[0], parts[1], parts[2]);
  }

  private Optional<TraceParent> ofSeveralB3() {
    String sampling = text("x-b3-flags").equals("1") ? "d" : text("x-b3-sampled");
    return ofB3(text("x-b3-traceid"), text("x-b3-spanid"), sampling);
  }

  /** B3 also has trace ids of 64 bits, and {@code d} forces the sampling. */
  private static Optional<TraceParent> ofB3(String traceId, String spanId, String sampling) {
    String padded = traceId.length() == 16 ? "0".repeat(16) + traceId : traceId;
    String flags = sampling.equals("1") || sampling.equals("d") ? "01" : "00";
    return TraceParent.parse(String.join("-", "00", padded, spanId, flags));
  }

  private String text(String name) {
    return values.getOrDefault(name, "");
  }
}
