package io.cornerstone.server.metrics;

import java.util.List;
import java.util.Map;
import java.util.function.Supplier;

/**
 * A registered metric.
 *
 * @param type counter, gauge or histogram
 * @param series reads the current series by their label values
 */
record Metric(
    String name,
    String help,
    String type,
    List<String> labels,
    Supplier<Map<List<String>, ? extends Series>> series) {}
