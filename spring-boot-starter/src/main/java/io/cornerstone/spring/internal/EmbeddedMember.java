package io.cornerstone.spring.internal;

import io.cornerstone.server.EmbeddedServer;
import io.cornerstone.server.ListenerConfig;
import io.cornerstone.server.MaintenanceConfig;
import io.cornerstone.server.ServerConfig;
import io.cornerstone.server.ServerStartException;
import io.cornerstone.spring.CornerstoneConnectionDetails;
import java.net.URI;
import java.nio.file.Path;
import java.util.List;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** A member inside the application. The only class of the starter that needs the server's jar. */
public final class EmbeddedMember implements CornerstoneConnectionDetails {
  private static final Logger LOG = LoggerFactory.getLogger(EmbeddedMember.class);

  private final EmbeddedServer server;

  private EmbeddedMember(EmbeddedServer server) {
    this.server = server;
  }

  static EmbeddedMember start(CornerstoneProperties.Embedded settings) {
    ServerConfig config = config(settings);
    EmbeddedServer server;
    try {
      server = EmbeddedServer.start(config);
    } catch (ServerStartException e) {
      throw new SetupException(
          "The embedded member cannot start: " + e.getMessage(),
          "Check the properties cornerstone.embedded.*.",
          e);
    }
    LOG.warn(
        "an embedded member serves this application at {}; other instances do not share its locks",
        server.clientUrls().get(0));
    return new EmbeddedMember(server);
  }

  static ServerConfig config(CornerstoneProperties.Embedded settings) {
    if (settings.port() < 0 || settings.port() > 65_535) {
      throw SetupException.invalid("cornerstone.embedded.port", "it must be from 0 to 65535");
    }
    if (settings.historyKept().isNegative() || settings.historyKept().isZero()) {
      throw SetupException.invalid("cornerstone.embedded.history-kept", "it must be positive");
    }
    String dataDir = settings.dataDir();
    URI url = URI.create("http://127.0.0.1:" + settings.port());
    return (dataDir == null ? ServerConfig.DEFAULT : ServerConfig.singleMember(Path.of(dataDir)))
        .withListeners(ListenerConfig.DEFAULT.withClientUrls(List.of(url)))
        .withMaintenance(
            SetupException.set(
                "embedded.history-kept",
                MaintenanceConfig.DEFAULT::withHistoryKept,
                settings.historyKept()));
  }

  @Override
  public List<String> getEndpoints() {
    return server.clientUrls().stream().map(URI::toString).toList();
  }

  void stop() {
    server.close();
  }
}
