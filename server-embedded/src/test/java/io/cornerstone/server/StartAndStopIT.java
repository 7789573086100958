package io.cornerstone.server;

import static org.assertj.core.api.Assertions.assertThat;

import io.cornerstone.protocol.wire.PutResponse;
import io.cornerstone.protocol.wire.WatchCreateRequest;
import io.cornerstone.protocol.wire.WatchGrpc;
import io.cornerstone.protocol.wire.WatchRequest;
import io.cornerstone.protocol.wire.WatchResponse;
import io.grpc.ManagedChannel;
import io.grpc.Status;
import io.grpc.netty.shaded.io.grpc.netty.NettyChannelBuilder;
import io.grpc.stub.StreamObserver;
import java.io.IOException;
import java.io.InputStream;
import java.net.Socket;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What clients see of a member that starts, and of one that is stopped in order. */
class StartAndStopIT {
  private static final Duration PATIENCE = Duration.ofSeconds(30);

  @TempDir private Path temp;

  /** The first of two members cannot serve before the second one runs. */
  @Test
  void callsThatArriveDuringTheStartWaitAndSucceed() throws IOException {
    try (Cluster cluster = new Cluster(temp, 2, settings -> settings)) {
      final URI url = cluster.launch(0).clientUrls().get(0);
      final CompletableFuture<PutResponse> put = cluster.client(0).putLater("a", "1", PATIENCE);
      try (Socket http = new Socket(url.getHost(), url.getPort())) {
        http.setSoTimeout(Math.toIntExact(PATIENCE.toMillis()));
        http.getOutputStream().write(putOverHttp());
        assertThat(put).isNotDone();
        assertThat(http.getInputStream().available()).isZero();

        cluster.launch(1);

        assertThat(Waits.get(put, PATIENCE).getHeader().getRevision()).isGreaterThan(1);
        assertThat(firstLine(http.getInputStream())).isEqualTo("HTTP/1.1 200 OK");
      }
      assertThat(cluster.client(0).get("b")).contains("2");
    }
  }

  private static byte[] putOverHttp() {
    final String body = "{\"key\": \"Yg==\", \"value\": \"Mg==\"}"; // In base64: b, 2.
    return ("POST /v3/kv/put HTTP/1.1\r\nHost: a\r\nContent-Length: " + body.length() + "\r\n\r\n")
        .concat(body)
        .getBytes(StandardCharsets.US_ASCII);
  }

  private static String firstLine(InputStream in) throws IOException {
    final StringBuilder line = new StringBuilder();
    for (int next = in.read(); next != '\r' && next != -1; next = in.read()) {
      line.append((char) next);
    }
    return line.toString();
  }

  @Test
  void anOrderlyStopEndsStreamsSoThatClientsResume() {
    final EmbeddedServer server = EmbeddedServer.start(ServerConfig.DEFAULT);
    final URI url = server.clientUrls().get(0);
    final ManagedChannel channel =
        NettyChannelBuilder.forAddress(url.getHost(), url.getPort()).usePlaintext().build();
    try {
      final StreamEnd watch = new StreamEnd();
      WatchGrpc.newStub(channel)
          .watch(watch)
          .onNext(
              WatchRequest.newBuilder()
                  .setCreateRequest(WatchCreateRequest.newBuilder().setKey(ClientStub.bytes("a")))
                  .build());
      Waits.get(watch.begin, PATIENCE);
      server.close();
      assertThat(Waits.get(watch.end, PATIENCE).getCode()).isEqualTo(Status.Code.UNAVAILABLE);
    } finally {
      channel.shutdownNow();
      server.close();
    }
  }

  /** When a stream was answered first, and how it ended. */
  private static final class StreamEnd implements StreamObserver<WatchResponse> {
    private final CompletableFuture<Void> begin = new CompletableFuture<>();
    private final CompletableFuture<Status> end = new CompletableFuture<>();

    @Override
    public void onNext(WatchResponse response) {
      begin.complete(null);
    }

    @Override
    public void onError(Throwable failure) {
      end.complete(Status.fromThrowable(failure));
    }

    @Override
    public void onCompleted() {
      end.complete(Status.OK);
    }
  }
}
