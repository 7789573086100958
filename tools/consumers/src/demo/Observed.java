package demo;

import static demo.Locking.check;

import io.cornerstone.client.Client;
import io.cornerstone.client.observe.micrometer.MicrometerObserver;
import io.cornerstone.client.observe.opentelemetry.OpenTelemetryObserver;
import io.cornerstone.server.EmbeddedServer;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import io.opentelemetry.api.OpenTelemetry;
import java.io.IOException;

/** Uses both observers from a named module. */
public final class Observed {
  private Observed() {}

  public static void main(String[] arguments) throws IOException {
    check(Client.class.getModule().isNamed(), "the client is not on the module path");
    MeterRegistry registry = new SimpleMeterRegistry();
    try (EmbeddedServer server = Host.start();
        Client client = Client.connect(server.clientUrls().get(0).toString())) {
      client.observe(new MicrometerObserver(registry));
      client.observe(new OpenTelemetryObserver(OpenTelemetry.noop()));
      Locking.lock(client);
    }
    check(registry.find("etcd.client.calls").timer() != null, "no call was measured");
    Embedded.main(arguments);
  }
}
