package io.cornerstone.server.boot.port;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.cornerstone.protocol.wire.KVGrpc;
import io.cornerstone.protocol.wire.PutRequest;
import io.cornerstone.protocol.wire.PutResponse;
import io.cornerstone.server.ClientStub;
import io.cornerstone.server.ServerStartException;
import io.cornerstone.server.Waits;
import io.cornerstone.server.peer.EventLoops;
import io.grpc.InsecureServerCredentials;
import io.grpc.stub.StreamObserver;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class PortIT {
  private static final Duration PATIENCE = Duration.ofSeconds(20);

  @Test
  void aCallWaitsUntilThePortOpens() {
    try (EventLoops loops = EventLoops.start("port")) {
      final Port port = bind(List.of(URI.create("http://127.0.0.1:0")), loops);
      try (ClientStub client = new ClientStub(port.urls().get(0))) {
        final CompletableFuture<PutResponse> put = client.putLater("a", "1", PATIENCE);
        port.serve(List.of(new Accepting().bindService()));
        assertThat(put).isNotDone();
        port.open();
        assertThat(Waits.get(put, PATIENCE)).isEqualTo(PutResponse.getDefaultInstance());
      } finally {
        port.close();
      }
    }
  }

  /** A second start by mistake must not cut off the server that runs. */
  @Test
  void aSocketFileInUseIsNotTaken(@TempDir Path temp) {
    final List<URI> urls = List.of(URI.create("unix://" + temp.resolve("s")));
    try (EventLoops loops = EventLoops.start("port")) {
      final Port first = bind(urls, loops);
      assertThatThrownBy(() -> bind(urls, loops))
          .isInstanceOf(ServerStartException.class)
          .hasMessageContaining("in use");
      assertThat(temp.resolve("s")).exists();
      first.close();
      bind(urls, loops).close();
    }
  }

  private static Port bind(List<URI> urls, EventLoops loops) {
    return Port.bind(
        urls, loops, schemes -> InsecureServerCredentials.create(), builder -> builder);
  }

  private static final class Accepting extends KVGrpc.KVImplBase {
    @Override
    public void put(PutRequest request, StreamObserver<PutResponse> observer) {
      observer.onNext(PutResponse.getDefaultInstance());
      observer.onCompleted();
    }
  }
}
