package demo;

import static demo.Locking.check;

import io.cornerstone.client.Client;
import io.cornerstone.client.ClientConfig;
import io.cornerstone.client.observe.micrometer.MicrometerObserver;
import io.cornerstone.client.observe.opentelemetry.OpenTelemetryObserver;
import io.cornerstone.server.EmbeddedServer;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import io.opentelemetry.api.OpenTelemetry;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/** Uses both observers and a YAML file from a named module. */
public final class Observed {
  private Observed() {}

  public static void main(String[] arguments) throws IOException {
    check(Client.class.getModule().isNamed(), "the client is not on the module path");
    MeterRegistry registry = new SimpleMeterRegistry();
    try (EmbeddedServer server = Host.start();
        Client client = Client.connect(ClientConfig.fromFile(settingsOf(server)))) {
      client.observe(new MicrometerObserver(registry));
      client.observe(new OpenTelemetryObserver(OpenTelemetry.noop()));
      Locking.lock(client);
    }
    check(registry.find("etcd.client.calls").timer() != null, "no call was measured");
    Embedded.main(arguments);
  }

  private static Path settingsOf(EmbeddedServer server) throws IOException {
    return Files.writeString(
        Files.createTempFile("client", ".yaml"), "endpoints:\n  - " + server.clientUrls().get(0));
  }
}
