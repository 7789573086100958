package io.cornerstone.spring.internal;

import io.cornerstone.client.Client;
import io.cornerstone.client.ClientConfig;
import io.cornerstone.internal.text.Log;
import io.cornerstone.server.EmbeddedServer;
import io.cornerstone.server.ServerConfig;
import java.net.URI;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/** A cluster of one member, for development. Its tokens keep growing if its data is lost. */
record SingleMember(EmbeddedServer server, CompletableFuture<Void> stopped)
    implements EmbeddedMember {
  private static final Log LOG = Log.of(SingleMember.class);

  static SingleMember start(ServerConfig config) {
    EmbeddedServer server =
        EmbeddedServer.start(config.withCluster(config.cluster().withRevisionFromClock(true)));
    LOG.warn(
        "an embedded member serves this application at {}; without cornerstone.embedded.join, other instances do not share its locks",
        server.clientUrls().get(0));
    return new SingleMember(server, server.stopped());
  }

  @Override
  public List<String> getEndpoints() {
    return server.clientUrls().stream().map(URI::toString).toList();
  }

  @Override
  public Client newClient(ClientConfig config) {
    return server.newClient(config);
  }

  @Override
  public boolean isReady() {
    return server.ready().isDone() && !stopped.isDone();
  }

  @Override
  public boolean hasFailed() {
    return stopped.isCompletedExceptionally();
  }

  @Override
  public void stop() {
    server.close();
  }
}
