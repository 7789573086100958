package io.cornerstone.client.observe.micrometer;

import io.micrometer.core.instrument.MeterRegistry;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.WeakHashMap;
import java.util.regex.Pattern;

/** Turns any number of recipes' names into a bounded number of labels, for one registry. */
final class NameLabels {
  static final String OTHER = "(other)";
  static final int LABELS_PER_KIND_MAX = 50;

  private static final int LENGTH_MAX = 100;

  /** A whole word that is a UUID, a number, or a long hexadecimal number. */
  private static final Pattern ID =
      Pattern.compile(
          "(?<!\\p{Alnum})(\\p{XDigit}{8}(-\\p{XDigit}{4}){3}-\\p{XDigit}{12}|[0-9]+|\\p{XDigit}{12,})"
              + "(?!\\p{Alnum})");

  private static final Map<MeterRegistry, NameLabels> OF_REGISTRY = new WeakHashMap<>();

  private final Map<String, Set<String>> labelsByKind = new HashMap<>();

  private NameLabels() {}

  static NameLabels of(MeterRegistry registry) {
    synchronized (OF_REGISTRY) {
      return OF_REGISTRY.computeIfAbsent(registry, _ -> new NameLabels());
    }
  }

  /** Locks for single things share a label, such as {@code orders/*}. Queues keep their names. */
  String label(String kind, String name) {
    String label = kind.equals("queue") ? name : ID.matcher(name).replaceAll("*");
    return label.length() <= LENGTH_MAX && admit(kind, label) ? label : OTHER;
  }

  private synchronized boolean admit(String kind, String label) {
    Set<String> labels = labelsByKind.computeIfAbsent(kind, _ -> new HashSet<>());
    return labels.contains(label) || (labels.size() < LABELS_PER_KIND_MAX && labels.add(label));
  }
}
