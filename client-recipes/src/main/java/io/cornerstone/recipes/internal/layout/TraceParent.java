package io.cornerstone.recipes.internal.layout;

import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Names a span, as version 00 of the {@code traceparent} header of W3C Trace Context does. Pure.
 *
 * @param flags two hexadecimal digits; the lowest bit says that the trace is sampled
 */
public record TraceParent(String traceId, String spanId, String flags) {
  private static final Pattern TEXT =
      Pattern.compile("00-(?!0{32})([0-9a-f]{32})-(?!0{16})([0-9a-f]{16})-([0-9a-f]{2})");

  /** Empty for other versions, and for the ids of zeros that stand for no span. */
  public static Optional<TraceParent> parse(String text) {
    Matcher parts = TEXT.matcher(text);
    return parts.matches()
        ? Optional.of(new TraceParent(parts.group(1), parts.group(2), parts.group(3)))
        : Optional.empty();
  }

  public boolean isSampled() {
    return (Integer.parseInt(flags, 16) & 1) != 0;
  }

  @Override
  public String toString() {
    return "00-" + traceId + "-" + spanId + "-" + flags;
  }
}
