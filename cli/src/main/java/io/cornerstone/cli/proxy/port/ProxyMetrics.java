package io.cornerstone.cli.proxy.port;

import io.cornerstone.server.env.Clock;
import io.cornerstone.server.metrics.CallMeter;
import io.cornerstone.server.metrics.Instruments;
import io.cornerstone.server.metrics.JvmGauges;
import io.cornerstone.server.metrics.ProcessGauges;
import io.grpc.ServerInterceptor;
import java.util.function.DoubleSupplier;

/**
 * The metrics of a proxy: those of the process and of calls, as for a member, and its own.
 * Thread-safe.
 */
public final class ProxyMetrics {
  private final Instruments instruments = new Instruments();
  private final CallMeter calls;

  public ProxyMetrics(Clock clock) {
    calls = new CallMeter(instruments, clock, false);
    ProcessGauges.register(instruments);
    JvmGauges.register(instruments);
  }

  /** Returns an interceptor that counts calls. */
  public ServerInterceptor calls() {
    return calls;
  }

  /** Adds a counter whose value is read on each scrape. */
  public void counter(String name, String help, DoubleSupplier value) {
    instruments.counter(name, help, value);
  }

  /** Adds a gauge whose value is read on each scrape. */
  public void gauge(String name, String help, DoubleSupplier value) {
    instruments.gauge(name, help, value);
  }

  /** Returns the current values in the Prometheus text format. */
  public String text() {
    return instruments.text();
  }
}
