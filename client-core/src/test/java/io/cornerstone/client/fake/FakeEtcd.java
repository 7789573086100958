package io.cornerstone.client.fake;

import com.google.protobuf.ByteString;
import io.cornerstone.protocol.EtcdError;
import io.cornerstone.protocol.wire.AuthGrpc;
import io.cornerstone.protocol.wire.AuthenticateRequest;
import io.cornerstone.protocol.wire.AuthenticateResponse;
import io.cornerstone.protocol.wire.ClusterGrpc;
import io.cornerstone.protocol.wire.DeleteRangeRequest;
import io.cornerstone.protocol.wire.DeleteRangeResponse;
import io.cornerstone.protocol.wire.KVGrpc;
import io.cornerstone.protocol.wire.LeaseGrantRequest;
import io.cornerstone.protocol.wire.LeaseGrantResponse;
import io.cornerstone.protocol.wire.LeaseGrpc;
import io.cornerstone.protocol.wire.LeaseKeepAliveRequest;
import io.cornerstone.protocol.wire.LeaseKeepAliveResponse;
import io.cornerstone.protocol.wire.MaintenanceGrpc;
import io.cornerstone.protocol.wire.Member;
import io.cornerstone.protocol.wire.MemberListRequest;
import io.cornerstone.protocol.wire.MemberListResponse;
import io.cornerstone.protocol.wire.PutRequest;
import io.cornerstone.protocol.wire.PutResponse;
import io.cornerstone.protocol.wire.RangeRequest;
import io.cornerstone.protocol.wire.RangeResponse;
import io.cornerstone.protocol.wire.RangeStreamResponse;
import io.cornerstone.protocol.wire.ResponseHeader;
import io.cornerstone.protocol.wire.SnapshotRequest;
import io.cornerstone.protocol.wire.SnapshotResponse;
import io.cornerstone.protocol.wire.TxnRequest;
import io.cornerstone.protocol.wire.TxnResponse;
import io.cornerstone.protocol.wire.WatchGrpc;
import io.grpc.Metadata;
import io.grpc.Server;
import io.grpc.ServerCall;
import io.grpc.ServerCallHandler;
import io.grpc.ServerInterceptor;
import io.grpc.Status;
import io.grpc.netty.shaded.io.grpc.netty.NettyServerBuilder;
import io.grpc.netty.shaded.io.netty.channel.EventLoopGroup;
import io.grpc.netty.shaded.io.netty.channel.MultiThreadIoEventLoopGroup;
import io.grpc.netty.shaded.io.netty.channel.epoll.EpollIoHandler;
import io.grpc.netty.shaded.io.netty.channel.epoll.EpollServerDomainSocketChannel;
import io.grpc.netty.shaded.io.netty.channel.unix.DomainSocketAddress;
import io.grpc.netty.shaded.io.netty.util.concurrent.DefaultThreadFactory;
import io.grpc.stub.ServerCallStreamObserver;
import io.grpc.stub.StreamObserver;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BiConsumer;
import java.util.function.IntFunction;
import org.jspecify.annotations.Nullable;

/**
 * A member whose answers and failures the test controls. It counts requests. Its watch service can
 * share a {@link FakeWatchStore} with other members.
 */
public final class FakeEtcd implements AutoCloseable {
  public final AtomicInteger puts = new AtomicInteger();
  public final AtomicInteger gets = new AtomicInteger();
  public final AtomicInteger streams = new AtomicInteger();
  public final AtomicInteger keepAlives = new AtomicInteger();
  public final AtomicInteger keepAliveStreams = new AtomicInteger();
  public final CountDownLatch cancelled = new CountDownLatch(1);
  public final List<Metadata> headers = new CopyOnWriteArrayList<>();
  public volatile BiConsumer<PutRequest, StreamObserver<PutResponse>> onPut = FakeEtcd::answer;
  public volatile BiConsumer<RangeRequest, StreamObserver<RangeResponse>> onGet = FakeEtcd::answer;
  public volatile BiConsumer<DeleteRangeRequest, StreamObserver<DeleteRangeResponse>> onDelete =
      (request, answer) -> answer.onError(Status.UNIMPLEMENTED.asException());
  public volatile BiConsumer<TxnRequest, StreamObserver<TxnResponse>> onTxn =
      (request, answer) -> answer.onError(Status.UNIMPLEMENTED.asException());
  public volatile BiConsumer<RangeRequest, StreamObserver<RangeStreamResponse>> onStream =
      (request, responses) -> responses.onError(Status.UNIMPLEMENTED.asRuntimeException());
  public volatile BiConsumer<LeaseGrantRequest, StreamObserver<LeaseGrantResponse>> onGrant =
      FakeEtcd::answer;
  public final AtomicInteger lists = new AtomicInteger();
  public final AtomicInteger logins = new AtomicInteger();

  /** The client URLs in its member list. */
  public volatile List<String> members = List.of();

  public volatile long clusterId = 1;

  /**
   * Returns the token of the nth login, or null to leave the login unanswered. Null while
   * authentication is disabled.
   */
  public volatile @Nullable IntFunction<@Nullable String> tokens;

  public volatile boolean answersKeepAlives = true;

  /** The TTL in answers to keep-alives. */
  public volatile long ttlSeconds = 3;

  private final List<StreamObserver<LeaseKeepAliveResponse>> keepAliveOpen =
      new CopyOnWriteArrayList<>();
  private final FakeWatchStore store;
  private final Server server;

  public FakeEtcd() {
    this(new FakeWatchStore());
  }

  public FakeEtcd(FakeWatchStore store) {
    this(store, FreePorts.one());
  }

  public FakeEtcd(FakeWatchStore store, int port) {
    this(
        store,
        NettyServerBuilder.forAddress(
            new InetSocketAddress(InetAddress.getLoopbackAddress(), port)));
  }

  private FakeEtcd(FakeWatchStore store, NettyServerBuilder builder) {
    this.store = store;
    this.server =
        builder
            .addService(new Kv())
            .addService(new Lease())
            .addService(new Watch())
            .addService(new Auth())
            .addService(new Cluster())
            .addService(new SilentSnapshots())
            .intercept(new Headers())
            .build();
    try {
      server.start();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** Starts a member at this address. */
  public static FakeEtcd at(String host, int port) {
    return new FakeEtcd(
        new FakeWatchStore(), NettyServerBuilder.forAddress(new InetSocketAddress(host, port)));
  }

  /** Starts a member at a Unix socket, with threads that end with the test. */
  public static FakeEtcd at(Path socket) {
    EventLoopGroup threads =
        new MultiThreadIoEventLoopGroup(
            1, new DefaultThreadFactory("fake-etcd", true), EpollIoHandler.newFactory());
    return new FakeEtcd(
        new FakeWatchStore(),
        NettyServerBuilder.forAddress(new DomainSocketAddress(socket.toFile()))
            .channelType(EpollServerDomainSocketChannel.class)
            .bossEventLoopGroup(threads)
            .workerEventLoopGroup(threads));
  }

  public String endpoint() {
    return "http://127.0.0.1:" + port();
  }

  public int port() {
    return server.getPort();
  }

  public static Status status(EtcdError error) {
    return Status.fromCodeValue(error.wireCode().number()).withDescription(error.message());
  }

  public static void answer(PutRequest request, StreamObserver<PutResponse> responses) {
    responses.onNext(PutResponse.newBuilder().setHeader(header(7)).build());
    responses.onCompleted();
  }

  public static void answer(RangeRequest request, StreamObserver<RangeResponse> responses) {
    responses.onNext(RangeResponse.newBuilder().setHeader(header(7)).setCount(1).build());
    responses.onCompleted();
  }

  public static void answer(
      LeaseGrantRequest request, StreamObserver<LeaseGrantResponse> responses) {
    responses.onNext(
        LeaseGrantResponse.newBuilder()
            .setHeader(header(1))
            .setID(5)
            .setTTL(request.getTTL())
            .build());
    responses.onCompleted();
  }

  /** Fails the open keep-alive streams. */
  public void failKeepAlives(Status status) {
    keepAliveOpen.forEach(responses -> responses.onError(status.asRuntimeException()));
    keepAliveOpen.clear();
  }

  /** Closes the port and all connections at once. */
  @Override
  public void close() {
    server.shutdownNow();
    try {
      server.awaitTermination();
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  public static ResponseHeader header(long revision) {
    return ResponseHeader.newBuilder().setClusterId(1).setRevision(revision).build();
  }

  private final class Kv extends KVGrpc.KVImplBase {
    @Override
    public void put(PutRequest request, StreamObserver<PutResponse> responses) {
      watchForCancel(responses);
      puts.incrementAndGet();
      onPut.accept(request, responses);
    }

    @Override
    public void range(RangeRequest request, StreamObserver<RangeResponse> responses) {
      watchForCancel(responses);
      gets.incrementAndGet();
      onGet.accept(request, responses);
    }

    @Override
    public void deleteRange(
        DeleteRangeRequest request, StreamObserver<DeleteRangeResponse> responses) {
      onDelete.accept(request, responses);
    }

    @Override
    public void txn(TxnRequest request, StreamObserver<TxnResponse> responses) {
      onTxn.accept(request, responses);
    }

    @Override
    public void rangeStream(RangeRequest request, StreamObserver<RangeStreamResponse> responses) {
      watchForCancel(responses);
      streams.incrementAndGet();
      onStream.accept(request, responses);
    }

    private void watchForCancel(StreamObserver<?> responses) {
      if (responses instanceof ServerCallStreamObserver<?> call) {
        call.setOnCancelHandler(cancelled::countDown);
      }
    }
  }

  private final class Lease extends LeaseGrpc.LeaseImplBase {
    @Override
    public void leaseGrant(
        LeaseGrantRequest request, StreamObserver<LeaseGrantResponse> responses) {
      onGrant.accept(request, responses);
    }

    @Override
    public StreamObserver<LeaseKeepAliveRequest> leaseKeepAlive(
        StreamObserver<LeaseKeepAliveResponse> responses) {
      keepAliveStreams.incrementAndGet();
      keepAliveOpen.add(responses);
      return new StreamObserver<>() {
        @Override
        public void onNext(LeaseKeepAliveRequest request) {
          if (request.getID() == 0) {
            return; // The probe for a proxy renews nothing.
          }
          keepAlives.incrementAndGet();
          if (answersKeepAlives) {
            responses.onNext(
                LeaseKeepAliveResponse.newBuilder()
                    .setID(request.getID())
                    .setTTL(ttlSeconds)
                    .build());
          }
        }

        @Override
        public void onError(Throwable failure) {
          keepAliveOpen.remove(responses);
        }

        @Override
        public void onCompleted() {
          responses.onCompleted();
        }
      };
    }
  }

  private final class Auth extends AuthGrpc.AuthImplBase {
    @Override
    public void authenticate(
        AuthenticateRequest request, StreamObserver<AuthenticateResponse> responses) {
      IntFunction<@Nullable String> giver = tokens;
      if (giver == null) {
        responses.onError(status(EtcdError.AUTH_NOT_ENABLED).asRuntimeException());
        return;
      }
      String token = giver.apply(logins.incrementAndGet());
      if (token == null) {
        return;
      }
      responses.onNext(
          AuthenticateResponse.newBuilder().setHeader(header(1)).setToken(token).build());
      responses.onCompleted();
    }
  }

  private final class Cluster extends ClusterGrpc.ClusterImplBase {
    @Override
    public void memberList(
        MemberListRequest request, StreamObserver<MemberListResponse> responses) {
      lists.incrementAndGet();
      MemberListResponse.Builder answer =
          MemberListResponse.newBuilder()
              .setHeader(ResponseHeader.newBuilder().setClusterId(clusterId));
      for (String url : members) {
        answer.addMembers(Member.newBuilder().setName("m").addClientURLs(url));
      }
      responses.onNext(answer.build());
      responses.onCompleted();
    }
  }

  private static final class SilentSnapshots extends MaintenanceGrpc.MaintenanceImplBase {
    @Override
    public void snapshot(SnapshotRequest request, StreamObserver<SnapshotResponse> responses) {}
  }

  private final class Watch extends WatchGrpc.WatchImplBase {
    @Override
    public StreamObserver<io.cornerstone.protocol.wire.WatchRequest> watch(
        StreamObserver<io.cornerstone.protocol.wire.WatchResponse> responses) {
      return store.open(responses);
    }
  }

  private final class Headers implements ServerInterceptor {
    @Override
    public <Q, P> ServerCall.Listener<Q> interceptCall(
        ServerCall<Q, P> call, Metadata metadata, ServerCallHandler<Q, P> next) {
      headers.add(metadata);
      return next.startCall(call, metadata);
    }
  }

  /** Encodes a text. */
  public static ByteString bytes(String text) {
    return ByteString.copyFromUtf8(text);
  }
}
