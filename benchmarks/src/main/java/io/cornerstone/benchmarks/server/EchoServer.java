package io.cornerstone.benchmarks.server;

import com.google.protobuf.ByteString;
import io.cornerstone.protocol.wire.KVGrpc;
import io.cornerstone.protocol.wire.KeyValue;
import io.cornerstone.protocol.wire.RangeRequest;
import io.cornerstone.protocol.wire.RangeResponse;
import io.cornerstone.testkit.cluster.ServerBinary;
import io.grpc.Server;
import io.grpc.netty.shaded.io.grpc.netty.NettyServerBuilder;
import io.grpc.stub.StreamObserver;
import java.io.File;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A gRPC server that answers every get with the same value: the limit of any server on gRPC for
 * Java.
 */
public final class EchoServer extends KVGrpc.KVImplBase {
  private static final String URL_FLAG = "--listen-client-urls=";
  private static final RangeResponse RESPONSE =
      RangeResponse.newBuilder()
          .setCount(1)
          .addKvs(
              KeyValue.newBuilder()
                  .setKey(ByteString.copyFrom(Load.key(0).toByteArray()))
                  .setValue(ByteString.copyFrom(Load.VALUE.toByteArray())))
          .build();

  private EchoServer() {}

  /** Returns this server as a program that the test kit can start like a member. */
  static ServerBinary binary() {
    String classPath =
        Stream.of(System.getProperty("java.class.path").split(File.pathSeparator))
            .map(entry -> Path.of(entry).toAbsolutePath().toString())
            .collect(Collectors.joining(File.pathSeparator));
    return new ServerBinary(
        "echo",
        List.of(
            Path.of(System.getProperty("java.home"), "bin", "java").toString(),
            "-XX:+UseSerialGC",
            "-cp",
            classPath,
            EchoServer.class.getName()));
  }

  /** Listens on the client URL among etcd's flags until the process is killed. */
  public static void main(String[] flags) throws IOException, InterruptedException {
    String flag =
        Stream.of(flags).filter(one -> one.startsWith(URL_FLAG)).findFirst().orElseThrow();
    URI url = URI.create(flag.substring(URL_FLAG.length()));
    Server server =
        NettyServerBuilder.forAddress(new InetSocketAddress(url.getHost(), url.getPort()))
            .directExecutor()
            .addService(new EchoServer())
            .build()
            .start();
    System.out.println("ready to serve client requests");
    server.awaitTermination();
  }

  @Override
  public void range(RangeRequest request, StreamObserver<RangeResponse> client) {
    client.onNext(RESPONSE);
    client.onCompleted();
  }
}
