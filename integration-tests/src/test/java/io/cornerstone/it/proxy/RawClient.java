package io.cornerstone.it.proxy;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import io.cornerstone.protocol.wire.AuthGrpc;
import io.cornerstone.protocol.wire.AuthenticateRequest;
import io.cornerstone.protocol.wire.ClusterGrpc;
import io.cornerstone.protocol.wire.CompactionRequest;
import io.cornerstone.protocol.wire.Event;
import io.cornerstone.protocol.wire.KVGrpc;
import io.cornerstone.protocol.wire.LeaseGrantRequest;
import io.cornerstone.protocol.wire.LeaseGrpc;
import io.cornerstone.protocol.wire.LeaseKeepAliveRequest;
import io.cornerstone.protocol.wire.LeaseKeepAliveResponse;
import io.cornerstone.protocol.wire.MemberListRequest;
import io.cornerstone.protocol.wire.PutRequest;
import io.cornerstone.protocol.wire.RangeRequest;
import io.cornerstone.protocol.wire.WatchCreateRequest;
import io.cornerstone.protocol.wire.WatchGrpc;
import io.cornerstone.protocol.wire.WatchProgressRequest;
import io.cornerstone.protocol.wire.WatchRequest;
import io.cornerstone.protocol.wire.WatchResponse;
import io.grpc.CallOptions;
import io.grpc.Channel;
import io.grpc.ClientInterceptors;
import io.grpc.ManagedChannel;
import io.grpc.Metadata;
import io.grpc.netty.shaded.io.grpc.netty.NettyChannelBuilder;
import io.grpc.stub.MetadataUtils;
import java.net.URI;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;

/** A client that neither retries nor resumes, so that it hides no mistake of the proxy. */
record RawClient(ManagedChannel connection, Channel channel) implements AutoCloseable {
  static final WatchRequest PROGRESS =
      WatchRequest.newBuilder()
          .setProgressRequest(WatchProgressRequest.getDefaultInstance())
          .build();

  static RawClient connect(String endpoint) {
    ManagedChannel connection =
        NettyChannelBuilder.forTarget(URI.create(endpoint).getAuthority())
            .usePlaintext()
            .flowControlWindow(64 << 10)
            .maxInboundMessageSize(Integer.MAX_VALUE)
            .build();
    return new RawClient(connection, connection);
  }

  static ByteString bytes(String text) {
    return ByteString.copyFromUtf8(text);
  }

  static WatchCreateRequest.Builder range(String key, String rangeEnd) {
    return WatchCreateRequest.newBuilder().setKey(bytes(key)).setRangeEnd(bytes(rangeEnd));
  }

  static WatchRequest create(WatchCreateRequest.Builder request) {
    return WatchRequest.newBuilder().setCreateRequest(request).build();
  }

  static List<String> keys(WatchResponse response) {
    return response.getEventsList().stream()
        .map(event -> event.getKv().getKey().toStringUtf8())
        .toList();
  }

  /** Takes events until one has this revision or a later one. */
  static List<Event> eventsUntil(RawStream<WatchRequest, WatchResponse> stream, long revision) {
    List<Event> events = new ArrayList<>();
    while (events.isEmpty() || events.getLast().getKv().getModRevision() < revision) {
      WatchResponse response = stream.take();
      assertThat(response.getEventsList()).as("events of %s", response).isNotEmpty();
      events.addAll(response.getEventsList());
    }
    return events;
  }

  RawClient with(String header, String value) {
    Metadata headers = new Metadata();
    headers.put(Metadata.Key.of(header, Metadata.ASCII_STRING_MARSHALLER), value);
    return new RawClient(
        connection,
        ClientInterceptors.intercept(channel, MetadataUtils.newAttachHeadersInterceptor(headers)));
  }

  /** Logs in as a user whose password is its name. */
  RawClient as(String user) {
    return with(
        "token",
        AuthGrpc.newBlockingStub(connection)
            .authenticate(AuthenticateRequest.newBuilder().setName(user).setPassword(user).build())
            .getToken());
  }

  KVGrpc.KVBlockingStub kv() {
    return KVGrpc.newBlockingStub(channel)
        .withDeadlineAfter(Proxies.PATIENCE.toSeconds(), TimeUnit.SECONDS);
  }

  long put(String key, String value) {
    return kv().put(PutRequest.newBuilder().setKey(bytes(key)).setValue(bytes(value)).build())
        .getHeader()
        .getRevision();
  }

  /** Returns the values of a serializable read. */
  List<String> read(String key, String rangeEnd) {
    return kv()
        .range(
            RangeRequest.newBuilder()
                .setKey(bytes(key))
                .setRangeEnd(bytes(rangeEnd))
                .setSerializable(true)
                .build())
        .getKvsList()
        .stream()
        .map(kv -> kv.getValue().toStringUtf8())
        .toList();
  }

  void compact(long revision) {
    var _ = kv().compact(CompactionRequest.newBuilder().setRevision(revision).build());
  }

  LeaseKeepAliveRequest grant(long seconds) {
    return LeaseKeepAliveRequest.newBuilder()
        .setID(
            LeaseGrpc.newBlockingStub(channel)
                .leaseGrant(LeaseGrantRequest.newBuilder().setTTL(seconds).build())
                .getID())
        .build();
  }

  void attach(String key, LeaseKeepAliveRequest lease) {
    var _ = kv().put(PutRequest.newBuilder().setKey(bytes(key)).setLease(lease.getID()).build());
  }

  List<String> memberUrls() {
    return ClusterGrpc.newBlockingStub(channel)
        .memberList(MemberListRequest.getDefaultInstance())
        .getMembersList()
        .stream()
        .flatMap(member -> member.getClientURLsList().stream())
        .toList();
  }

  RawStream<LeaseKeepAliveRequest, LeaseKeepAliveResponse> keepAlives() {
    return new RawStream<>(
        channel.newCall(LeaseGrpc.getLeaseKeepAliveMethod(), CallOptions.DEFAULT));
  }

  RawStream<WatchRequest, WatchResponse> watches() {
    return new RawStream<>(channel.newCall(WatchGrpc.getWatchMethod(), CallOptions.DEFAULT));
  }

  /** Opens a stream with one watcher, and waits until it is created. */
  RawStream<WatchRequest, WatchResponse> watch(WatchCreateRequest.Builder request) {
    var stream = watches().send(create(request));
    assertThat(stream.take()).matches(response -> response.getCreated() && !response.getCanceled());
    return stream;
  }

  @Override
  public void close() {
    connection.shutdownNow();
  }
}
