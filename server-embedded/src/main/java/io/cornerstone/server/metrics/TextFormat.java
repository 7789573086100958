package io.cornerstone.server.metrics;

import java.math.BigDecimal;
import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Writes metrics in the Prometheus text format, version 0.0.4, exactly as Go programs do.
 *
 * <p>Numbers have Go's format, so that the {@code le} labels of histogram buckets match etcd's.
 */
final class TextFormat {
  static final String CONTENT_TYPE = "text/plain; version=0.0.4; charset=utf-8";

  private static final int PLAIN_EXPONENT_MIN = -4;
  private static final int PLAIN_EXPONENT_MAX = 5;

  private final StringBuilder out = new StringBuilder(64 << 10);

  private TextFormat() {}

  /** Metrics without a series are left out. Labels are sorted by name, and series by values. */
  static String of(Collection<Metric> metrics) {
    TextFormat text = new TextFormat();
    metrics.forEach(text::add);
    return text.out.toString();
  }

  private void add(Metric metric) {
    Map<SortedMap<String, String>, Series> sorted = new TreeMap<>(TextFormat::compareValues);
    metric.series().get().forEach((values, series) -> sorted.put(labels(metric, values), series));
    if (sorted.isEmpty()) {
      return;
    }
    String name = metric.name();
    out.append("# HELP ").append(name).append(' ').append(metric.help()).append('\n');
    out.append("# TYPE ").append(name).append(' ').append(metric.type()).append('\n');
    sorted.forEach((labels, series) ->
        series.report(
            (suffix, value) -> line(name + suffix, labels, value),
            (bound, count) -> line(name + "_bucket", withBound(labels, bound), count)));
  }

  private static SortedMap<String, String> labels(Metric metric, List<String> values) {
    SortedMap<String, String> labels = new TreeMap<>();
    for (int i = 0; i < values.size(); i++) {
      labels.put(metric.labels().get(i), values.get(i));
    }
    return labels;
  }

  private static int compareValues(Map<String, String> one, Map<String, String> other) {
    return Arrays.compare(
        one.values().toArray(String[]::new), other.values().toArray(String[]::new));
  }

  private static Map<String, String> withBound(SortedMap<String, String> labels, String bound) {
    Map<String, String> all = new TreeMap<>(labels);
    all.put("le", bound);
    return all;
  }

  private void line(String name, Map<String, String> labels, double value) {
    out.append(name);
    if (!labels.isEmpty()) {
      char before = '{';
      for (Map.Entry<String, String> label : labels.entrySet()) {
        out.append(before).append(label.getKey()).append("=\"");
        escaped(label.getValue());
        out.append('"');
        before = ',';
      }
      out.append('}');
    }
    out.append(' ').append(number(value)).append('\n');
  }

  private void escaped(String value) {
    for (int i = 0; i < value.length(); i++) {
      char next = value.charAt(i);
      switch (next) {
        case '\\' -> out.append("\\\\");
        case '"' -> out.append("\\\"");
        case '\n' -> out.append("\\n");
        default -> out.append(next);
      }
    }
  }

  /** Formats a number with the fewest digits, with an exponent exactly where Go uses one. */
  static String number(double value) {
    if (Double.isNaN(value)) {
      return "NaN";
    }
    if (Double.isInfinite(value)) {
      return value > 0 ? "+Inf" : "-Inf";
    }
    if (value == 0) {
      return "0";
    }
    BigDecimal decimal = new BigDecimal(Double.toString(value)).stripTrailingZeros();
    int exponent = decimal.precision() - decimal.scale() - 1;
    return exponent < PLAIN_EXPONENT_MIN || exponent > PLAIN_EXPONENT_MAX
        ? withExponent(decimal, exponent)
        : decimal.toPlainString();
  }

  private static String withExponent(BigDecimal decimal, int exponent) {
    String digits = decimal.unscaledValue().abs().toString();
    return (decimal.signum() < 0 ? "-" : "")
        + digits.charAt(0)
        + (digits.length() > 1 ? "." + digits.substring(1) : "")
        + (exponent < 0 ? "e-" : "e+")
        + (Math.abs(exponent) < 10 ? "0" : "")
        + Math.abs(exponent);
  }
}
