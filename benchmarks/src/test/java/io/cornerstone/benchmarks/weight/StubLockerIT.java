package io.cornerstone.benchmarks.weight;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.Message;
import com.google.protobuf.TextFormat;
import io.cornerstone.protocol.wire.KVGrpc;
import io.cornerstone.protocol.wire.LeaseGrpc;
import io.cornerstone.protocol.wire.RangeRequest;
import io.cornerstone.protocol.wire.TxnRequest;
import io.cornerstone.protocol.wire.WatchGrpc;
import io.cornerstone.testkit.cluster.TestCluster;
import io.grpc.CallOptions;
import io.grpc.Channel;
import io.grpc.ClientCall;
import io.grpc.Grpc;
import io.grpc.InsecureChannelCredentials;
import io.grpc.ManagedChannel;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.Server;
import io.grpc.ServerCall;
import io.grpc.ServerCallHandler;
import io.grpc.ServerServiceDefinition;
import io.grpc.ServiceDescriptor;
import io.grpc.Status;
import io.grpc.netty.shaded.io.grpc.netty.NettyServerBuilder;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.URI;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The floor is only true while the stubs send what our lock sends. */
class StubLockerIT {
  private static final int LOCKS = 1 + 2 + 20; // The first, the warm-up, and the measured ones.
  private static final int SAMPLED_NAMES = 16;

  @Test
  @Tag("long")
  void theStubsSendTheRequestsOfOurLock() throws IOException {
    try (TestCluster cluster = TestCluster.start(1)) {
      List<String> ours = requestsOf(Library.CORNERSTONE, cluster);

      assertThat(ours).hasSize(2 * LOCKS + SAMPLED_NAMES);
      assertThat(requestsOf(Library.STUBS, cluster)).containsExactlyInAnyOrderElementsOf(ours);
    }
  }

  private static List<String> requestsOf(Library library, TestCluster cluster) throws IOException {
    String member = URI.create(cluster.endpoints().get(0)).getAuthority();
    ManagedChannel channel =
        Grpc.newChannelBuilder(member, InsecureChannelCredentials.create()).build();
    Relay relay = new Relay(channel);
    Server server = relay.start();
    try (Lockers lockers = Lockers.client(library, "http://127.0.0.1:" + server.getPort())) {
      lockers.ordinary(2, 20);
    } finally {
      server.shutdownNow();
      channel.shutdownNow();
    }
    return relay.requests.stream()
        .filter(StubLockerIT::isIndependentOfTiming)
        .map(StubLockerIT::withoutIdentity)
        .toList();
  }

  /** Renewals depend on the time, as do the watch of a slow holder and the read of its key. */
  private static boolean isIndependentOfTiming(Message request) {
    return request instanceof TxnRequest
        || (request instanceof RangeRequest range && !range.getRangeEnd().isEmpty());
  }

  private static String withoutIdentity(Message request) {
    return TextFormat.shortDebugString(request)
        .replaceAll("/[0-9a-f]+-", "/LEASE-")
        .replaceAll("lease: [0-9]+", "lease: LEASE")
        .replaceAll("process [0-9]+[^\"\\\\]*", "INSTANCE")
        .replaceAll("(application|host|process|started|requested)=[^\"\\\\]*", "$1=");
  }

  /** Passes calls on to a member, and records their requests. */
  private static final class Relay {
    final List<Message> requests = new CopyOnWriteArrayList<>();
    private final Channel member;

    Relay(Channel member) {
      this.member = member;
    }

    Server start() throws IOException {
      var server = NettyServerBuilder.forAddress(new InetSocketAddress("127.0.0.1", 0));
      for (ServiceDescriptor service :
          List.of(
              KVGrpc.getServiceDescriptor(),
              LeaseGrpc.getServiceDescriptor(),
              WatchGrpc.getServiceDescriptor())) {
        ServerServiceDefinition.Builder methods = ServerServiceDefinition.builder(service);
        service.getMethods().forEach(method -> add(methods, method));
        server.addService(methods.build());
      }
      return server.build().start();
    }

    private <Q, R> void add(ServerServiceDefinition.Builder to, MethodDescriptor<Q, R> method) {
      ServerCallHandler<Q, R> handler = (call, headers) -> pass(call);
      to.addMethod(method, handler);
    }

    private <Q, R> ServerCall.Listener<Q> pass(ServerCall<Q, R> in) {
      ClientCall<Q, R> out = member.newCall(in.getMethodDescriptor(), CallOptions.DEFAULT);
      in.sendHeaders(new Metadata());
      out.start(
          new ClientCall.Listener<>() {
            @Override
            public void onMessage(R response) {
              in.sendMessage(response);
            }

            @Override
            public void onClose(Status status, Metadata trailers) {
              in.close(status, new Metadata());
            }
          },
          new Metadata());
      out.request(Integer.MAX_VALUE);
      in.request(Integer.MAX_VALUE);
      return new ServerCall.Listener<>() {
        @Override
        public void onMessage(Q request) {
          requests.add((Message) request);
          out.sendMessage(request);
        }

        @Override
        public void onHalfClose() {
          out.halfClose();
        }
      };
    }
  }
}
