package io.cornerstone.benchmarks.server;

import com.google.protobuf.ByteString;
import io.cornerstone.benchmarks.Median;
import io.cornerstone.benchmarks.Stopwatch;
import io.cornerstone.client.Bytes;
import io.cornerstone.client.kv.Kv;
import io.cornerstone.protocol.wire.KVGrpc;
import io.cornerstone.protocol.wire.PutRequest;
import io.cornerstone.protocol.wire.RangeRequest;
import io.grpc.Grpc;
import io.grpc.InsecureChannelCredentials;
import io.grpc.ManagedChannel;
import java.util.ArrayList;
import java.util.List;

/**
 * Compares a thread that waits for each call of our client with one that uses a blocking gRPC stub.
 */
final class SingleCalls {
  private static final int CALLS = 20_000;
  private static final int CALLS_IN_A_ROW = 100;

  private SingleCalls() {}

  static void compare(Subject subject, Tables tables) {
    Kv kv = subject.client(0).kv();
    Bytes key = Load.key(0);
    ByteString rawKey = ByteString.copyFrom(key.toByteArray());
    PutRequest put =
        PutRequest.newBuilder()
            .setKey(rawKey)
            .setValue(ByteString.copyFrom(Load.VALUE.toByteArray()))
            .build();
    RangeRequest get = RangeRequest.newBuilder().setKey(rawKey).build();
    ManagedChannel channel =
        Grpc.newChannelBuilder(
                subject.firstMember().clientUrl().getAuthority(),
                InsecureChannelCredentials.create())
            .build();
    try {
      KVGrpc.KVBlockingStub stub = KVGrpc.newBlockingStub(channel);
      tables.beginValues("one call at a time, median in us", "our client", "gRPC stub");
      compare("put", () -> kv.put(key, Load.VALUE).join(), () -> stub.put(put), tables);
      compare("linearizable get", () -> kv.get(key).join(), () -> stub.range(get), tables);
    } finally {
      channel.shutdownNow();
    }
  }

  /** The first half of the calls is the warm-up. */
  private static void compare(String name, Runnable client, Runnable stub, Tables tables) {
    List<Double> clientMicros = new ArrayList<>();
    List<Double> stubMicros = new ArrayList<>();
    while (clientMicros.size() < CALLS) {
      time(client, clientMicros);
      time(stub, stubMicros);
    }
    tables.values(
        name,
        Median.of(clientMicros.subList(CALLS / 2, CALLS)),
        Median.of(stubMicros.subList(CALLS / 2, CALLS)));
  }

  private static void time(Runnable call, List<Double> micros) {
    for (int i = 0; i < CALLS_IN_A_ROW; i++) {
      Stopwatch watch = Stopwatch.start();
      call.run();
      micros.add(watch.nanos() / 1e3);
    }
  }
}
