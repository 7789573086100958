package io.cornerstone.cli.settings;

import io.cornerstone.cli.flags.Flag;
import io.cornerstone.cli.flags.FlagGroup;
import io.cornerstone.cli.flags.FlagTable;
import io.cornerstone.cli.flags.FlagType;
import java.net.URI;
import java.time.Duration;
import java.util.List;

/** Flags for profiling, metrics and tracing. */
final class MonitoringFlags {
  private static final String NO_TRACING = "the server does not export spans";
  private static final FlagTable TABLE = new FlagTable();
  private static final FlagGroup IN_MONITORING = new FlagGroup(TABLE, Flag.Group.MONITORING);

  static {
    IN_MONITORING.accepts(
        "enable-pprof",
        FlagType.SWITCH,
        "false",
        "Serve profiles under /debug/pprof/.",
        "pprof is for Go programs; use jcmd or JFR");
  }

  static final Flag<String> METRICS =
      IN_MONITORING.works(
          "metrics",
          FlagType.setting("basic", "extensive"),
          "basic",
          "Content of /metrics: basic, or extensive, which adds call durations.");

  static final Flag<List<URI>> LISTEN_METRICS_URLS =
      IN_MONITORING.works(
          "listen-metrics-urls",
          FlagType.EXTRA_LISTEN_URLS,
          "",
          "Additional URLs to listen on for metrics and health checks, separated by commas.");

  static final Flag<Duration> WARNING_APPLY_DURATION =
      IN_MONITORING.works(
          "warning-apply-duration",
          FlagType.duration(),
          "100ms",
          "Log commands that take longer than this to apply.");

  static final Flag<Duration> WARNING_UNARY_REQUEST_DURATION =
      IN_MONITORING.works(
          "warning-unary-request-duration",
          FlagType.duration(),
          "300ms",
          "Log unary calls that take longer than this.");

  private static final FlagGroup IN_TRACING = new FlagGroup(TABLE, Flag.Group.TRACING);

  static {
    IN_TRACING.refuses(
        "enable-distributed-tracing",
        FlagType.SWITCH,
        "false",
        "Export spans to a collector.",
        "the server does not export spans");
    IN_TRACING.accepts(
        "distributed-tracing-address",
        FlagType.TEXT,
        "localhost:4317",
        "Address of the collector.",
        NO_TRACING);
    IN_TRACING.accepts(
        "distributed-tracing-service-name",
        FlagType.TEXT,
        "etcd",
        "Service name in the spans.",
        NO_TRACING);
    IN_TRACING.accepts(
        "distributed-tracing-instance-id",
        FlagType.TEXT,
        "",
        "Instance id in the spans.",
        NO_TRACING);
    IN_TRACING.accepts(
        "distributed-tracing-sampling-rate",
        FlagType.number(0, 1_000_000, "spans"),
        "0",
        "Number of spans to export per million.",
        NO_TRACING);
  }

  private MonitoringFlags() {}

  static FlagTable table() {
    return TABLE;
  }
}
