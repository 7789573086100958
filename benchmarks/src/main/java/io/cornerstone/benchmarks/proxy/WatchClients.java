package io.cornerstone.benchmarks.proxy;

import com.google.protobuf.ByteString;
import com.google.protobuf.CodedInputStream;
import com.google.protobuf.WireFormat;
import io.cornerstone.protocol.wire.WatchCreateRequest;
import io.cornerstone.protocol.wire.WatchGrpc;
import io.cornerstone.protocol.wire.WatchRequest;
import io.cornerstone.protocol.wire.WatchResponse;
import io.cornerstone.testkit.cluster.Polling;
import io.grpc.CallOptions;
import io.grpc.ClientCall;
import io.grpc.ManagedChannel;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.Status;
import io.grpc.netty.shaded.io.grpc.netty.NettyChannelBuilder;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BooleanSupplier;

/**
 * Clients with one connection and one watcher each. They count events without decoding them, to
 * leave the processors to the server.
 */
final class WatchClients implements AutoCloseable {
  static final String PREFIX = "crowd/";
  private static final int CONNECTING_MAX = 100;
  private static final Duration PATIENCE = Duration.ofSeconds(60);
  private static final WatchRequest CREATE =
      WatchRequest.newBuilder()
          .setCreateRequest(
              WatchCreateRequest.newBuilder()
                  .setKey(ByteString.copyFromUtf8(PREFIX))
                  .setRangeEnd(ByteString.copyFromUtf8("crowd0")))
          .build();
  private static final MethodDescriptor<WatchRequest, Integer> WATCH =
      WatchGrpc.getWatchMethod().toBuilder(
              WatchGrpc.getWatchMethod().getRequestMarshaller(), new EventCounter())
          .build();

  private final List<ManagedChannel> connections = new ArrayList<>();
  private final List<AtomicLong> events = new ArrayList<>();
  private final AtomicInteger created = new AtomicInteger();
  private volatile Status failure = Status.OK;

  /** Connects the clients and waits until their watchers are created. */
  void connect(String address, int clients) {
    for (int i = 0; i < clients; i++) {
      await("watchers", () -> connections.size() - created.get() < CONNECTING_MAX);
      add(address);
    }
    await("watchers", () -> created.get() >= clients);
  }

  private void add(String address) {
    ManagedChannel connection =
        NettyChannelBuilder.forTarget(address)
            .usePlaintext()
            .directExecutor()
            .disableRetry()
            .flowControlWindow(1 << 20)
            .build();
    AtomicLong received = new AtomicLong();
    connections.add(connection);
    events.add(received);
    ClientCall<WatchRequest, Integer> call = connection.newCall(WATCH, CallOptions.DEFAULT);
    call.start(
        new ClientCall.Listener<>() {
          @Override
          public void onMessage(Integer count) {
            if (received.addAndGet(count) == 0) {
              created.incrementAndGet();
            }
          }

          @Override
          public void onClose(Status status, Metadata trailers) {
            failure = status;
          }
        },
        new Metadata());
    call.request(Integer.MAX_VALUE);
    call.sendMessage(CREATE);
  }

  /** Waits until every client has received exactly this many events. */
  void awaitEvents(long count) {
    String what = count + " events";
    events.forEach(received -> await(what, () -> received.get() == count));
  }

  private void await(String what, BooleanSupplier condition) {
    Polling.await(PATIENCE, what, () -> !failure.isOk() || condition.getAsBoolean());
    if (!failure.isOk()) {
      throw new IllegalStateException("a watch has ended: " + failure);
    }
  }

  @Override
  public void close() {
    connections.forEach(ManagedChannel::shutdownNow);
    Polling.await(
        PATIENCE,
        "closed connections",
        () -> connections.stream().allMatch(ManagedChannel::isTerminated));
  }

  private static final class EventCounter implements MethodDescriptor.Marshaller<Integer> {
    @Override
    public InputStream stream(Integer count) {
      throw new UnsupportedOperationException("clients send no responses");
    }

    @Override
    public Integer parse(InputStream response) {
      try {
        CodedInputStream fields =
            CodedInputStream.newInstance(response, Math.max(16, response.available()));
        int count = 0;
        for (int tag = fields.readTag(); tag != 0; tag = fields.readTag()) {
          count += WireFormat.getTagFieldNumber(tag) == WatchResponse.EVENTS_FIELD_NUMBER ? 1 : 0;
          fields.skipField(tag);
        }
        return count;
      } catch (IOException e) {
        throw new UncheckedIOException(e);
      }
    }
  }
}
