package io.cornerstone.testkit.cluster;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.ByteString;
import io.cornerstone.client.Client;
import io.cornerstone.client.fake.Tap;
import io.cornerstone.client.kv.Kv;
import io.cornerstone.protocol.wire.PutResponse;
import io.cornerstone.protocol.wire.WatchResponse;
import io.cornerstone.server.apply.CommandKind;
import io.cornerstone.server.apply.Outcome;
import io.cornerstone.server.member.MemberApi;
import io.cornerstone.server.rpc.LoginOptions;
import io.cornerstone.server.rpc.LongCalls;
import io.cornerstone.server.rpc.RpcServices;
import io.cornerstone.testkit.history.client.ClientHistory;
import io.cornerstone.testkit.junit.WithCluster;
import io.grpc.ForwardingServerCall.SimpleForwardingServerCall;
import io.grpc.Metadata;
import io.grpc.Server;
import io.grpc.ServerCall;
import io.grpc.ServerCallHandler;
import io.grpc.ServerInterceptor;
import io.grpc.netty.shaded.io.grpc.netty.NettyServerBuilder;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/**
 * A server with a bug that breaks a guarantee: a real member and its real services, with a mistake
 * between them. The history of its clients must show it.
 */
@WithCluster(needs = Capability.IN_JVM)
class BrokenMemberIT {
  private static final Duration PATIENCE = Duration.ofSeconds(30);

  private final ClientHistory history = new ClientHistory();
  private final List<AutoCloseable> opened = new ArrayList<>();

  @AfterEach
  void close() throws Exception {
    for (AutoCloseable each : opened) {
      each.close();
    }
  }

  /** The server answers reads from a cache that it does not update. */
  @Test
  void aStaleReadIsFound(TestCluster cluster) throws IOException {
    List<Object> cached = new ArrayList<>();
    Kv anna =
        connect(
            cluster,
            call -> {
              if (call.is("range")) {
                cached.add(call.proceed());
                return cached.get(0);
              }
              return call.proceed();
            });
    anna.put("stale", "1").join();
    anna.get("stale").join();
    anna.put("stale", "2").join();
    anna.get("stale").join();

    assertThatThrownBy(history::check)
        .hasMessageStartingWith("anna: get stale → 1 (revision ")
        .hasMessageContaining("it is older than \"put stale = 2 → revision ");
  }

  /** The server acknowledges a write without proposing it. */
  @Test
  void aLostWriteIsFound(TestCluster cluster, Client client) throws IOException {
    MemberApi member = member(cluster);
    Kv anna =
        connect(
            cluster,
            call ->
                call.is("propose")
                        && call.arguments()[0] == CommandKind.PUT
                        && ((ByteString) call.arguments()[1]).endsWith(ByteString.copyFromUtf8("2"))
                    ? CompletableFuture.completedFuture(
                        new Outcome(
                            PutResponse.getDefaultInstance(),
                            null,
                            member.currentRevision() + 1,
                            List.of()))
                    : call.proceed());
    anna.put("lost", "1").join();
    anna.put("lost", "2").join();
    client.kv().withTimeout(PATIENCE).put("other", "").join();
    client.kv().withTimeout(PATIENCE).put("other", "").join();
    anna.get("lost").join();

    assertThatThrownBy(history::check)
        .hasMessageStartingWith("anna: get lost → 1 (revision ")
        .hasMessageContaining("This cannot be explained: lost is 2 (revision ");
  }

  /** The server adds each event to its message twice. */
  @Test
  void aDoubledEventIsFound(TestCluster cluster) throws IOException {
    Client anna = connect(cluster, Tap.Call::proceed, new RepeatedEvents(2));
    WatchedEvents events = new WatchedEvents();
    anna.watch().key("event").listen(events).created().join();
    events.await(anna.kv().withTimeout(PATIENCE).put("event", "1").join().revision());

    assertThatThrownBy(history::check)
        .hasMessageStartingWith("anna received event = 1 (revision ")
        .hasMessageContaining(" again.");
  }

  private static MemberApi member(TestCluster cluster) {
    return ((JvmMember) cluster.member(0)).run().member();
  }

  private Kv connect(TestCluster cluster, Tap.Hand mistake) throws IOException {
    return connect(cluster, mistake, new RepeatedEvents(1)).kv().withTimeout(PATIENCE);
  }

  /** Returns a recorded client of a server whose services reach the member through the mistake. */
  private Client connect(TestCluster cluster, Tap.Hand mistake, ServerInterceptor answers)
      throws IOException {
    NettyServerBuilder builder =
        NettyServerBuilder.forAddress(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0));
    RpcServices.all(
            Tap.tapped(MemberApi.class, member(cluster), mistake),
            Duration.ofSeconds(1),
            answers,
            new LongCalls(),
            new LoginOptions(List.of(Runnable::run), 4, false))
        .forEach(builder::addService);
    Server server = builder.build().start();
    Client client = Client.connect("http://127.0.0.1:" + server.getPort());
    opened.add(client);
    opened.add(server::shutdownNow);
    return history.record("anna", client);
  }

  private record RepeatedEvents(int times) implements ServerInterceptor {
    @Override
    public <Q, R> ServerCall.Listener<Q> interceptCall(
        ServerCall<Q, R> call, Metadata headers, ServerCallHandler<Q, R> next) {
      return next.startCall(
          new SimpleForwardingServerCall<>(call) {
            @Override
            @SuppressWarnings("unchecked") // The same type of message.
            public void sendMessage(R message) {
              super.sendMessage(
                  message instanceof WatchResponse answer ? (R) repeated(answer) : message);
            }
          },
          headers);
    }

    private WatchResponse repeated(WatchResponse answer) {
      WatchResponse.Builder changed = answer.toBuilder();
      for (int i = 1; i < times; i++) {
        changed.addAllEvents(answer.getEventsList());
      }
      return changed.build();
    }
  }
}
