package io.cornerstone.cli.server;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.protobuf.ByteString;
import io.cornerstone.cli.ctl.Ctl;
import io.cornerstone.cli.ctl.run.Console;
import io.cornerstone.cli.flags.CommandLine;
import io.cornerstone.cli.flags.ExitCode;
import io.cornerstone.cli.flags.FlagValues;
import io.cornerstone.cli.settings.ServerFlags;
import io.cornerstone.cli.settings.ServerSettings;
import io.cornerstone.protocol.wire.KVGrpc;
import io.cornerstone.protocol.wire.LeaseGrantRequest;
import io.cornerstone.protocol.wire.LeaseGrpc;
import io.cornerstone.protocol.wire.MaintenanceGrpc;
import io.cornerstone.protocol.wire.PutRequest;
import io.cornerstone.protocol.wire.RangeRequest;
import io.cornerstone.protocol.wire.RequestOp;
import io.cornerstone.protocol.wire.StatusRequest;
import io.cornerstone.protocol.wire.TxnRequest;
import io.cornerstone.protocol.wire.WatchCreateRequest;
import io.cornerstone.protocol.wire.WatchGrpc;
import io.cornerstone.protocol.wire.WatchRequest;
import io.cornerstone.protocol.wire.WatchResponse;
import io.cornerstone.server.EmbeddedServer;
import io.cornerstone.server.ServerConfig;
import io.cornerstone.server.StorageConfig;
import io.grpc.Grpc;
import io.grpc.InsecureChannelCredentials;
import io.grpc.ManagedChannel;
import io.grpc.stub.StreamObserver;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.PrintStream;
import java.net.Socket;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/**
 * The training run for the class-data archive: starts a member in a temporary directory and makes a
 * call of each common kind, so that the JVM loads the classes of a start and a first request and
 * archives them when the process exits.
 */
final class Rehearsal {
  private static final long TIMEOUT_SECONDS = 30;
  private static final int ROUNDS = 200;
  private static final int KEYS_PER_ROUND = 40;
  private static final ByteString KEY = ByteString.copyFromUtf8("rehearsal");

  private Rehearsal() {}

  /** Runs the member and returns the exit code of the process. */
  static int run() {
    try {
      final ServerConfig config =
          ServerSettings.toConfig(flags()).withStorage(StorageConfig.DEFAULT);
      try (EmbeddedServer server = EmbeddedServer.start(config)) {
        server.ready().get(TIMEOUT_SECONDS, TimeUnit.SECONDS);
        final URI url = server.clientUrls().get(0);
        call(url);
        askByHttp(url);
        useTool(url);
      }
      return ExitCode.OK;
    } catch (IOException | ExecutionException | TimeoutException e) {
      return ExitCode.FAILED;
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      return ExitCode.FAILED;
    }
  }

  private static FlagValues flags() {
    return CommandLine.read(
        ServerFlags.table(),
        List.of(
            "--listen-client-urls=http://127.0.0.1:0",
            "--advertise-client-urls=http://127.0.0.1:0",
            "--listen-peer-urls=http://127.0.0.1:0",
            "--initial-advertise-peer-urls=http://127.0.0.1:0"),
        Map.of());
  }

  private static void call(URI url)
      throws InterruptedException, ExecutionException, TimeoutException {
    final ManagedChannel channel =
        Grpc.newChannelBuilder(url.getAuthority(), InsecureChannelCredentials.create()).build();
    try {
      final CompletableFuture<Void> seen = watch(channel);
      final KVGrpc.KVBlockingStub kv =
          KVGrpc.newBlockingStub(channel).withDeadlineAfter(TIMEOUT_SECONDS, TimeUnit.SECONDS);
      final PutRequest put = PutRequest.newBuilder().setKey(KEY).setValue(KEY).build();
      kv.put(put);
      kv.txn(TxnRequest.newBuilder().addSuccess(RequestOp.newBuilder().setRequestPut(put)).build());
      kv.range(RangeRequest.newBuilder().setKey(KEY).build());
      LeaseGrpc.newBlockingStub(channel)
          .withDeadlineAfter(TIMEOUT_SECONDS, TimeUnit.SECONDS)
          .leaseGrant(LeaseGrantRequest.newBuilder().setTTL(TIMEOUT_SECONDS).build());
      MaintenanceGrpc.newBlockingStub(channel)
          .withDeadlineAfter(TIMEOUT_SECONDS, TimeUnit.SECONDS)
          .status(StatusRequest.getDefaultInstance());
      seen.get(TIMEOUT_SECONDS, TimeUnit.SECONDS);
      repeatCalls(KVGrpc.newFutureStub(channel));
    } finally {
      channel.shutdownNow();
    }
  }

  /** Makes the frequent calls often enough for the JVM to profile them. */
  private static void repeatCalls(KVGrpc.KVFutureStub stub)
      throws InterruptedException, ExecutionException {
    for (int round = 0; round < ROUNDS; round++) {
      final KVGrpc.KVFutureStub kv = stub.withDeadlineAfter(TIMEOUT_SECONDS, TimeUnit.SECONDS);
      final List<Future<?>> calls = new ArrayList<>();
      for (int i = 0; i < KEYS_PER_ROUND; i++) {
        final ByteString key = ByteString.copyFromUtf8("key/" + round * i);
        final PutRequest put = PutRequest.newBuilder().setKey(key).setValue(KEY).build();
        calls.add(kv.put(put));
        calls.add(kv.range(RangeRequest.newBuilder().setKey(key).build()));
        calls.add(
            kv.txn(
                TxnRequest.newBuilder()
                    .addSuccess(RequestOp.newBuilder().setRequestPut(put))
                    .build()));
      }
      for (Future<?> call : calls) {
        call.get();
      }
    }
  }

  /** Starts a watch; the future completes with the first event. */
  private static CompletableFuture<Void> watch(ManagedChannel channel) {
    final CompletableFuture<Void> seen = new CompletableFuture<>();
    WatchGrpc.newStub(channel)
        .watch(
            new StreamObserver<>() {
              @Override
              public void onNext(WatchResponse response) {
                if (response.getEventsCount() > 0) {
                  seen.complete(null);
                }
              }

              @Override
              public void onError(Throwable failure) {
                seen.completeExceptionally(failure);
              }

              @Override
              public void onCompleted() {
                seen.complete(null);
              }
            })
        .onNext(
            WatchRequest.newBuilder()
                .setCreateRequest(WatchCreateRequest.newBuilder().setKey(KEY).setStartRevision(1))
                .build());
    return seen;
  }

  private static void askByHttp(URI url) throws IOException {
    send(url, "GET /health HTTP/1.1", "");
    send(url, "POST /v3/kv/put HTTP/1.1", "{\"key\":\"cg==\",\"value\":\"cg==\"}");
  }

  /** Loads the classes of {@code ctl}, which uses the same archive. */
  private static void useTool(URI url) {
    final PrintStream nowhere = new PrintStream(OutputStream.nullOutputStream(), true, UTF_8);
    final Console console = Console.of(InputStream.nullInputStream(), nowhere, nowhere, Map.of());
    final String endpoint = "--endpoints=" + url;
    Ctl.run(List.of(endpoint, "put", "rehearsal", "tool"), console);
    Ctl.run(List.of(endpoint, "get", "rehearsal", "--write-out=json"), console);
    Ctl.run(List.of(endpoint, "endpoint", "status", "--write-out=table"), console);
  }

  private static void send(URI url, String request, String body) throws IOException {
    try (Socket socket = new Socket(url.getHost(), url.getPort())) {
      socket.setSoTimeout(Math.toIntExact(TimeUnit.SECONDS.toMillis(TIMEOUT_SECONDS)));
      final String headers =
          "\r\nHost: localhost\r\nConnection: close\r\nContent-Length: " + body.length();
      socket
          .getOutputStream()
          .write((request + headers + "\r\n\r\n" + body).getBytes(StandardCharsets.US_ASCII));
      final String answer =
          new String(socket.getInputStream().readAllBytes(), StandardCharsets.US_ASCII);
      if (!answer.startsWith("HTTP/1.1 200")) {
        throw new IOException("request failed: " + request);
      }
    }
  }
}
