package io.cornerstone.server.rpc;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import com.google.protobuf.ByteString;
import io.cornerstone.protocol.EtcdError;
import io.cornerstone.protocol.wire.KVGrpc;
import io.cornerstone.protocol.wire.PutRequest;
import io.cornerstone.protocol.wire.ResponseHeader;
import io.cornerstone.server.env.SystemClock;
import io.cornerstone.server.metrics.ServerMetrics;
import io.grpc.ManagedChannel;
import io.grpc.Metadata;
import io.grpc.Server;
import io.grpc.StatusRuntimeException;
import io.grpc.netty.shaded.io.grpc.netty.NettyChannelBuilder;
import io.grpc.netty.shaded.io.grpc.netty.NettyServerBuilder;
import io.grpc.stub.AbstractStub;
import io.grpc.stub.MetadataUtils;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.List;

/** A fake member behind a real port, with a connected client channel. */
public final class RpcFixture implements AutoCloseable {
  public final FakeMember member = new FakeMember();
  final LongCalls longCalls = new LongCalls();
  private final Server server;
  public final ManagedChannel channel;

  public RpcFixture() {
    NettyServerBuilder builder =
        RpcServices.configure(
            NettyServerBuilder.forAddress(new InetSocketAddress("127.0.0.1", 0)),
            member.limits().requestBytesMax());
    ServerMetrics metrics = new ServerMetrics(new SystemClock(), false);
    RpcServices.all(
            member,
            Duration.ofSeconds(1),
            metrics.calls(),
            longCalls,
            new LoginOptions(List.of(member.passwords), 4, false))
        .forEach(builder::addService);
    try {
      server = builder.build().start();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    channel = NettyChannelBuilder.forAddress("127.0.0.1", server.getPort()).usePlaintext().build();
  }

  int port() {
    return server.getPort();
  }

  public KVGrpc.KVBlockingStub kv() {
    return KVGrpc.newBlockingStub(channel);
  }

  public void put(String key, String value) {
    kv().put(PutRequest.newBuilder().setKey(bytes(key)).setValue(bytes(value)).build());
  }

  public static ByteString bytes(String text) {
    return ByteString.copyFromUtf8(text);
  }

  /** Returns a stub whose calls require a leader. */
  static <S extends AbstractStub<S>> S requiringLeader(S stub) {
    Metadata headers = new Metadata();
    headers.put(Metadata.Key.of("hasleader", Metadata.ASCII_STRING_MARSHALLER), "true");
    return stub.withInterceptors(MetadataUtils.newAttachHeadersInterceptor(headers));
  }

  static void assertRefused(
      EtcdError error, org.assertj.core.api.ThrowableAssert.ThrowingCallable call) {
    assertIs(error, catchThrowableOfType(StatusRuntimeException.class, call));
  }

  static void assertIs(EtcdError error, StatusRuntimeException refusal) {
    assertThat(refusal).as("refused with %s", error).isNotNull();
    assertThat(refusal.getStatus().getDescription()).isEqualTo(error.message());
    assertThat(refusal.getStatus().getCode().value()).isEqualTo(error.wireCode().number());
  }

  static void assertHeader(ResponseHeader header, long revision) {
    assertThat(header.getClusterId()).isEqualTo(FakeMember.CLUSTER_ID);
    assertThat(header.getMemberId()).isEqualTo(FakeMember.MEMBER_ID);
    assertThat(header.getRaftTerm()).isEqualTo(FakeMember.TERM);
    assertThat(header.getRevision()).isEqualTo(revision);
  }

  @Override
  public void close() {
    channel.shutdownNow();
    server.shutdownNow();
    member.close();
  }
}
