package io.cornerstone.server.metrics;

/** Counts health checks by result. Thread-safe. */
public final class HealthMeter {
  private final Counter successes;
  private final Counter failures;
  private final Family<Gauge> last;
  private final Family<Counter> runs;

  HealthMeter(Instruments make) {
    successes = make.counter("etcd_server_health_success", "Successful /health requests.");
    failures = make.counter("etcd_server_health_failures", "Failed /health requests.");
    last =
        make.gauges(
            "etcd_server_healthcheck",
            "Last result of a health check; 1 is success.",
            "type",
            "name");
    runs =
        make.counters(
            "etcd_server_healthchecks_total", "Health checks executed.", "type", "name", "status");
  }

  /** Records a {@code /health} request. */
  public void answered(boolean isHealthy) {
    (isHealthy ? successes : failures).inc();
  }

  /**
   * Records a health check.
   *
   * @param type livez or readyz
   */
  public void ran(String type, String name, boolean isHealthy) {
    last.labelValues(type, name).set(isHealthy ? 1 : 0);
    runs.labelValues(type, name, isHealthy ? "success" : "error").inc();
  }
}
