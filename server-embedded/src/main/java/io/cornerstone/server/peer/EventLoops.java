package io.cornerstone.server.peer;

import com.google.common.util.concurrent.Uninterruptibles;
import io.cornerstone.internal.environment.CleanThreads;
import io.cornerstone.internal.net.Endpoints;
import io.cornerstone.internal.net.HostChannels;
import io.cornerstone.internal.net.HostLookups;
import io.cornerstone.protocol.library.ConnectDeadline;
import io.cornerstone.protocol.library.DialingCredentials;
import io.cornerstone.protocol.library.LibraryCheck;
import io.cornerstone.server.env.ServerLog;
import io.grpc.ChannelCredentials;
import io.grpc.InsecureChannelCredentials;
import io.grpc.ServerCredentials;
import io.grpc.TlsChannelCredentials;
import io.grpc.netty.shaded.io.grpc.netty.NettyChannelBuilder;
import io.grpc.netty.shaded.io.grpc.netty.NettyServerBuilder;
import io.grpc.netty.shaded.io.netty.channel.Channel;
import io.grpc.netty.shaded.io.netty.channel.ChannelOption;
import io.grpc.netty.shaded.io.netty.channel.DefaultSelectStrategyFactory;
import io.grpc.netty.shaded.io.netty.channel.EventLoop;
import io.grpc.netty.shaded.io.netty.channel.EventLoopGroup;
import io.grpc.netty.shaded.io.netty.channel.SelectStrategyFactory;
import io.grpc.netty.shaded.io.netty.channel.ServerChannel;
import io.grpc.netty.shaded.io.netty.channel.SingleThreadEventLoop;
import io.grpc.netty.shaded.io.netty.channel.epoll.Epoll;
import io.grpc.netty.shaded.io.netty.channel.epoll.EpollChannelOption;
import io.grpc.netty.shaded.io.netty.channel.epoll.EpollDomainSocketChannel;
import io.grpc.netty.shaded.io.netty.channel.epoll.EpollEventLoopGroup;
import io.grpc.netty.shaded.io.netty.channel.epoll.EpollServerDomainSocketChannel;
import io.grpc.netty.shaded.io.netty.channel.epoll.EpollServerSocketChannel;
import io.grpc.netty.shaded.io.netty.channel.epoll.EpollSocketChannel;
import io.grpc.netty.shaded.io.netty.channel.nio.NioEventLoopGroup;
import io.grpc.netty.shaded.io.netty.channel.socket.nio.NioChannelOption;
import io.grpc.netty.shaded.io.netty.channel.socket.nio.NioDomainSocketChannel;
import io.grpc.netty.shaded.io.netty.channel.socket.nio.NioServerDomainSocketChannel;
import io.grpc.netty.shaded.io.netty.channel.socket.nio.NioServerSocketChannel;
import io.grpc.netty.shaded.io.netty.channel.socket.nio.NioSocketChannel;
import io.grpc.netty.shaded.io.netty.channel.unix.DomainSocketAddress;
import io.grpc.netty.shaded.io.netty.channel.unix.UnixChannelOption;
import io.grpc.netty.shaded.io.netty.handler.codec.http2.Http2ConnectionHandler;
import io.grpc.netty.shaded.io.netty.util.concurrent.DefaultEventExecutorChooserFactory;
import io.grpc.netty.shaded.io.netty.util.concurrent.DefaultThreadFactory;
import io.grpc.netty.shaded.io.netty.util.concurrent.EventExecutor;
import io.grpc.netty.shaded.io.netty.util.concurrent.EventExecutorChooserFactory;
import java.net.SocketAddress;
import java.net.StandardSocketOptions;
import java.net.URI;
import java.net.UnixDomainSocketAddress;
import java.nio.channels.spi.SelectorProvider;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Executor;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * Event loop threads for all client and peer sockets of one member. They replace gRPC's shared
 * event loops, so that they end with the member and a simulated crash can close all of its sockets
 * at once. The first thread is {@linkplain #onFirstThreadOf reserved for peers}; other sockets get
 * the remaining ones in turn.
 */
public final class EventLoops implements AutoCloseable {
  private static final int THREADS_MAX = 4;
  private static final Duration CLOSE_TIMEOUT = Duration.ofSeconds(2);
  private static final ServerLog log = ServerLog.of(EventLoops.class);

  private final boolean isNative;
  private final EventLoopGroup group;
  private final HostLookups lookups;
  private final ChannelCredentials tls;
  private final Set<AcceptGate> gates; // Those with sockets on the threads of this group.

  private EventLoops(
      boolean isNative,
      EventLoopGroup group,
      HostLookups lookups,
      ChannelCredentials tls,
      Set<AcceptGate> gates) {
    this.gates = gates;
    this.isNative = isNative;
    this.group = group;
    this.lookups = lookups;
    this.tls = tls;
  }

  public static EventLoops start(String memberName) {
    return start(memberName, () -> {}, cause -> {});
  }

  /**
   * @param setUp runs on each thread when it starts, which is with its first socket or task
   * @param onEnd is told when a thread ends: after {@link #close}, or earlier after an {@link
   *     Error}. It must work without free heap.
   */
  @SuppressWarnings("deprecation") // The successor of these groups is missing before gRPC 1.83.
  public static EventLoops start(String memberName, Runnable setUp, Consumer<Throwable> onEnd) {
    final int threads =
        1 + Math.max(1, Math.min(THREADS_MAX, Runtime.getRuntime().availableProcessors()));
    final ThreadFactory named =
        CleanThreads.around(new DefaultThreadFactory("socket-" + memberName, true));
    final Throwable ended = new IllegalStateException("a network thread has ended");
    final ThreadFactory factory =
        loop ->
            named.newThread(() -> {
              try {
                setUp.run();
                loop.run();
              } finally {
                onEnd.accept(ended);
              }
            });
    final ClassLoader loader = Thread.currentThread().getContextClassLoader();
    final Executor starter =
        task -> {
          final Thread thread = factory.newThread(task);
          thread.setContextClassLoader(loader);
          thread.start();
        };
    final EventExecutorChooserFactory allButFirst =
        all ->
            DefaultEventExecutorChooserFactory.INSTANCE.newChooser(
                Arrays.copyOfRange(all, 1, all.length));
    final SelectStrategyFactory strategy = DefaultSelectStrategyFactory.INSTANCE;
    final boolean isNative = Epoll.isAvailable();
    // A conditional expression would name the common superclass, which older gRPC lacks.
    final EventLoopGroup group;
    if (isNative) {
      group = new EpollEventLoopGroup(threads, starter, allButFirst, strategy);
    } else {
      group =
          new NioEventLoopGroup(
              threads, starter, allButFirst, SelectorProvider.provider(), strategy);
    }
    return new EventLoops(
        isNative,
        group,
        new HostLookups(
            CleanThreads.around(new DefaultThreadFactory("names-" + memberName, true)), log::info),
        TlsChannelCredentials.create(),
        ConcurrentHashMap.newKeySet());
  }

  /**
   * Returns the same threads, with other credentials for client channels to {@code https} URLs. By
   * default they trust the certificates that the JVM trusts.
   */
  public EventLoops withTls(ChannelCredentials credentials) {
    return new EventLoops(isNative, group, lookups, credentials, gates);
  }

  /**
   * Returns the first thread of {@code owner}, with these credentials. All connections between
   * members use one thread, so that a message that answers another one wakes no second thread. It
   * serves no client, whose load would delay the heartbeats. The result must not be closed.
   */
  public EventLoops onFirstThreadOf(EventLoops owner) {
    return new EventLoops(
        isNative, (EventLoop) owner.group.iterator().next(), lookups, tls, owner.gates);
  }

  /** Runs a short task on one of these threads after a delay. */
  void schedule(Duration delay, Runnable task) {
    var _ = group.schedule(task, delay.toNanos(), TimeUnit.NANOSECONDS);
  }

  /**
   * Returns a builder for a server on these event loops. Service handlers run on them too and must
   * not block. The server binds its port when it starts and accepts connections once the gate is
   * open.
   */
  public NettyServerBuilder server(
      SocketAddress address, ServerCredentials credentials, AcceptGate gate) {
    return onTheseThreads(NettyServerBuilder.forAddress(address, credentials))
        .channelFactory(() ->
            hold(gate, isNative ? new EpollServerSocketChannel() : new NioServerSocketChannel()));
  }

  /**
   * Like {@link #server(SocketAddress, ServerCredentials, AcceptGate)}, on a Unix domain socket.
   * The socket file must not exist yet.
   */
  public NettyServerBuilder server(Path socket, ServerCredentials credentials, AcceptGate gate) {
    return onTheseThreads(NettyServerBuilder.forAddress(address(socket), credentials))
        // gRPC enables keep-alive by default. Unix sockets do not support it and would log a
        // warning for each connection.
        .withChildOption(ChannelOption.SO_KEEPALIVE, null)
        .channelFactory(() ->
            hold(
                gate,
                isNative
                    ? new EpollServerDomainSocketChannel()
                    : (ServerChannel) NioUnixSockets.listener()));
  }

  private ServerChannel hold(AcceptGate gate, ServerChannel socket) {
    gates.removeIf(AcceptGate::isUsedUp);
    gates.add(gate);
    return gate.hold(socket);
  }

  @SuppressWarnings("deprecation") // The new name of the option is missing before gRPC 1.83.
  private NettyServerBuilder onTheseThreads(NettyServerBuilder builder) {
    return builder
        .bossEventLoopGroup(group)
        .workerEventLoopGroup(group)
        .withChildOption(ChannelOption.ALLOCATOR, SocketBuffers.POOL)
        .withChildOption(ChannelOption.RCVBUF_ALLOCATOR, SocketBuffers.readSizes())
        .directExecutor();
  }

  /** Allows other processes to listen on the same port. */
  public NettyServerBuilder sharingPort(NettyServerBuilder builder) {
    return builder.withOption(
        isNative
            ? UnixChannelOption.SO_REUSEPORT
            : NioChannelOption.of(StandardSocketOptions.SO_REUSEPORT),
        true);
  }

  /**
   * Returns a builder for a client channel. Callbacks run on the event loops too and must not
   * block.
   */
  public NettyChannelBuilder channel(URI url, Duration connectTimeout) {
    return channel(url, new ConnectDeadline(connectTimeout));
  }

  /**
   * @param deadline shared by the channels that replace each other, so that it can grow
   */
  public NettyChannelBuilder channel(URI url, ConnectDeadline deadline) {
    return channel(url, deadline, http2 -> {});
  }

  /**
   * @param onConnection receives the HTTP/2 handler of each new connection
   */
  NettyChannelBuilder channel(
      URI url, ConnectDeadline deadline, Consumer<Http2ConnectionHandler> onConnection) {
    LibraryCheck.requireServiceFiles();
    final ChannelCredentials credentials =
        DialingCredentials.unlogged(
            "https".equals(url.getScheme()) ? tls : InsecureChannelCredentials.create(),
            deadline,
            http2 -> onConnection.accept((Http2ConnectionHandler) http2));
    return (SocketFiles.isSocketFile(url)
            ? channel(SocketFiles.file(url), credentials)
            : channel(url, credentials, deadline))
        .eventLoopGroup(group)
        .withOption(ChannelOption.ALLOCATOR, SocketBuffers.POOL)
        .withOption(ChannelOption.CONNECT_TIMEOUT_MILLIS, deadline.connectMillis())
        .directExecutor();
  }

  /**
   * Lets the kernel probe a quiet connection each second, which wakes no thread. gRPC then ends it
   * after its keep-alive timeout without an answer, rather than after its next ping. Needs epoll.
   */
  NettyChannelBuilder withTcpProbes(URI url, NettyChannelBuilder builder) {
    return isNative && !SocketFiles.isSocketFile(url)
        ? builder
            .withOption(EpollChannelOption.TCP_KEEPIDLE, 1)
            .withOption(EpollChannelOption.TCP_KEEPINTVL, 1)
        : builder;
  }

  private NettyChannelBuilder channel(
      URI url, ChannelCredentials credentials, ConnectDeadline deadline) {
    return HostChannels.builder(
            Endpoints.requireHost(url),
            Endpoints.port(url),
            credentials,
            lookups,
            deadline.lookup())
        .channelType(isNative ? EpollSocketChannel.class : NioSocketChannel.class);
  }

  private NettyChannelBuilder channel(Path socket, ChannelCredentials credentials) {
    return NettyChannelBuilder.forAddress(address(socket), credentials)
        .channelType(
            isNative ? EpollDomainSocketChannel.class : NioUnixSockets.channelType(),
            isNative ? DomainSocketAddress.class : UnixDomainSocketAddress.class)
        .withOption(ChannelOption.SO_KEEPALIVE, null) // Unix sockets do not support it.
        .overrideAuthority("localhost");
  }

  private SocketAddress address(Path socket) {
    return isNative ? new DomainSocketAddress(socket.toString()) : NioUnixSockets.address(socket);
  }

  /**
   * Gracefully closes the connections that were accepted through a gate: HTTP/2 clients receive
   * GOAWAY, and active calls may complete.
   */
  public void closeConnections(AcceptGate gate) {
    forEachChannel(channel -> {
      if (gate.isOrigin(channel)) {
        channel.close();
      }
    });
  }

  /** After {@link #closeConnections}, completes when no further gRPC call can arrive on them. */
  public CompletableFuture<Void> lastCallsArrived(AcceptGate gate) {
    final Queue<CompletableFuture<Void>> each = new ConcurrentLinkedQueue<>();
    forEachChannel(channel -> {
      if (gate.isOrigin(channel)) {
        each.add(GoAway.whenFinal(channel));
      }
    });
    return CompletableFuture.allOf(each.toArray(CompletableFuture<?>[]::new));
  }

  /**
   * Closes all sockets abruptly, as a crash of the process would, without a closing handshake of
   * their protocol.
   */
  public void dropConnections() {
    forEachChannel(channel -> channel.unsafe().close(channel.voidPromise()));
  }

  /** Abruptly closes the connections that were accepted through a gate. Its sockets stay open. */
  public void dropConnections(AcceptGate gate) {
    forEachChannel(channel -> {
      if (gate.isOrigin(channel)) {
        channel.unsafe().close(channel.voidPromise());
      }
    });
  }

  /** Runs one task on each thread, without waiting for it. For the test kit. */
  public void onEachThread(Supplier<Runnable> tasks) {
    for (EventExecutor loop : group) {
      loop.execute(tasks.get());
    }
  }

  /** Runs an action for each open channel on its event loop and waits for completion. */
  private void forEachChannel(Consumer<Channel> action) {
    for (EventExecutor loop : group) {
      if (loop instanceof SingleThreadEventLoop sockets) {
        sockets
            .submit(() -> {
              // Copied, since closing a channel modifies the original.
              final List<Channel> open = new ArrayList<>();
              sockets.registeredChannelsIterator().forEachRemaining(open::add);
              open.forEach(action);
            })
            .awaitUninterruptibly(CLOSE_TIMEOUT.toMillis());
      }
    }
  }

  /**
   * Closes all remaining sockets and ends the threads. A thread that is stalled does so later, by
   * itself.
   */
  @Override
  public void close() {
    close(CLOSE_TIMEOUT);
  }

  void close(Duration waitMax) {
    lookups.endIdleThreads();
    group.shutdownGracefully(0, 0, TimeUnit.MILLISECONDS);
    // The group's future needs Netty's global thread, which a lack of heap can end for good.
    if (!Uninterruptibles.awaitTerminationUninterruptibly(
        group, waitMax.toMillis(), TimeUnit.MILLISECONDS)) {
      log.warn("a network thread is still busy, and closes its sockets later: waited={}", waitMax);
    }
    gates.forEach(AcceptGate::closeOrphans);
  }

  /** Unix sockets without epoll. A class of its own, since an older gRPC lacks these channels. */
  private static final class NioUnixSockets {
    static SocketAddress address(Path socket) {
      try {
        Class<?> _ = channelType();
      } catch (NoClassDefFoundError e) {
        throw new IllegalArgumentException(
            "Unix sockets need Linux or a newer gRPC: import io.grpc:grpc-bom:1.70.0 or newer", e);
      }
      return UnixDomainSocketAddress.of(socket);
    }

    static Class<? extends Channel> channelType() {
      return NioDomainSocketChannel.class;
    }

    /** Returns an object, since a conversion would load the class when this one is verified. */
    static Object listener() {
      return new NioServerDomainSocketChannel();
    }
  }

  /** Runs timers on these threads. Their tasks must not block. */
  public ScheduledExecutorService timers() {
    return group;
  }

  /** Returns the credentials for {@code https} URLs. */
  public ChannelCredentials tls() {
    return tls;
  }
}
