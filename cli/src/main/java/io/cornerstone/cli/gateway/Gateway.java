package io.cornerstone.cli.gateway;

import io.cornerstone.internal.text.Log;
import io.grpc.netty.shaded.io.netty.bootstrap.ServerBootstrap;
import io.grpc.netty.shaded.io.netty.channel.ChannelFuture;
import io.grpc.netty.shaded.io.netty.channel.ChannelInitializer;
import io.grpc.netty.shaded.io.netty.channel.ChannelOption;
import io.grpc.netty.shaded.io.netty.channel.EventLoop;
import io.grpc.netty.shaded.io.netty.channel.EventLoopGroup;
import io.grpc.netty.shaded.io.netty.channel.nio.NioEventLoopGroup;
import io.grpc.netty.shaded.io.netty.channel.socket.SocketChannel;
import io.grpc.netty.shaded.io.netty.channel.socket.nio.NioServerSocketChannel;
import io.grpc.netty.shaded.io.netty.util.concurrent.DefaultThreadFactory;
import io.grpc.netty.shaded.io.netty.util.concurrent.Future;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;

/**
 * Forwards each TCP connection to one member of a cluster. It does not interpret the bytes: TLS,
 * certificates and tokens work between client and member as they do without it.
 *
 * <pre>{@code
 * try (Gateway gateway =
 *     Gateway.start(GatewayConfig.DEFAULT.withEndpoints(List.of("m1:2379", "m2:2379")))) {
 *   // Clients connect to gateway.endpoint().
 * }
 * }</pre>
 *
 * <p>An endpoint that does not accept a connection is marked dead, and the next one is tried at
 * once. One that does not answer a handshake is marked dead too, and the connection is closed. Dead
 * endpoints are checked periodically.
 *
 * <p>Thread-safe. The threads of a gateway do not keep the JVM running.
 */
public final class Gateway implements AutoCloseable {
  private static final Log log = Log.of(Gateway.class);
  private static final int THREADS_MAX = 4;
  private static final Duration CLOSE_TIMEOUT = Duration.ofSeconds(10);

  private final GatewayConfig config;
  private final Balancer balancer;
  private final EventLoopGroup loops;
  private final ExecutorService lookups =
      Executors.newCachedThreadPool(new DefaultThreadFactory("gateway-names", true));
  private final Map<GatewayEndpoint, Dialer> dialers = new ConcurrentHashMap<>();
  private volatile InetSocketAddress address;

  private Gateway(GatewayConfig config, EventLoopGroup loops) {
    this.config = config;
    this.balancer = new Balancer(config.endpoints(), new SplittableRandom());
    this.loops = loops;
    this.address = config.listenAddress();
  }

  /**
   * Starts a gateway, which accepts connections when this method returns. The members need not run
   * yet.
   *
   * @throws IOException if the listen address cannot be bound, or if an endpoint cannot be resolved
   *     or is the gateway itself
   */
  @SuppressWarnings("deprecation") // The successor of the group is missing before gRPC 1.83.
  public static Gateway start(GatewayConfig config) throws IOException {
    for (GatewayEndpoint endpoint : config.endpoints()) {
      Addresses.resolve(endpoint, config.listenAddress());
    }
    final EventLoopGroup loops =
        new NioEventLoopGroup(
            Math.min(THREADS_MAX, Runtime.getRuntime().availableProcessors()),
            new DefaultThreadFactory("gateway", true));
    final Gateway gateway = new Gateway(config, loops);
    gateway.listen();
    for (GatewayEndpoint endpoint : config.endpoints()) {
      gateway.dialer(endpoint).prepare(loops.next());
      gateway.scheduleCheck(endpoint, loops.next());
    }
    return gateway;
  }

  /** Returns the bound address, with the actual port. */
  public InetSocketAddress address() {
    return address;
  }

  /** Returns the bound address as {@code host:port}, for the configuration of a client. */
  public String endpoint() {
    return Addresses.text(address);
  }

  /** Returns the endpoints that are not marked dead, in the order of the configuration. */
  public List<GatewayEndpoint> liveEndpoints() {
    return config.endpoints().stream().filter(balancer::isLive).toList();
  }

  /** Closes the port and all connections, and ends the threads. Idempotent. */
  @Override
  public void close() {
    loops
        .shutdownGracefully(0, 0, TimeUnit.MILLISECONDS)
        .awaitUninterruptibly(CLOSE_TIMEOUT.toMillis());
    lookups.shutdownNow();
  }

  private void listen() throws IOException {
    final ChannelFuture bound =
        new ServerBootstrap()
            .group(loops)
            .channel(NioServerSocketChannel.class)
            .childOption(ChannelOption.AUTO_READ, false)
            .childOption(ChannelOption.SO_KEEPALIVE, true)
            .childHandler(
                new ChannelInitializer<SocketChannel>() {
                  @Override
                  protected void initChannel(SocketChannel client) {
                    forward(client, new HashSet<>());
                  }
                })
            .bind(address)
            .awaitUninterruptibly();
    if (!bound.isSuccess()) {
      close();
      throw new IOException(
          "cannot listen on " + endpoint() + ": " + bound.cause().getMessage(), bound.cause());
    }
    address = (InetSocketAddress) bound.channel().localAddress();
  }

  private void forward(SocketChannel client, Set<GatewayEndpoint> tried) {
    final Optional<GatewayEndpoint> next = balancer.choose(tried);
    if (next.isEmpty() || client.eventLoop().isShuttingDown()) {
      client.close();
      return;
    }
    tried.add(next.get());
    final Future<SocketChannel> member = dial(next.get(), client.eventLoop());
    member.addListener(done -> {
      if (!done.isSuccess()) {
        forward(client, tried);
      } else if (client.isActive()) {
        dialer(next.get()).expectAnswer(member.getNow(), cause -> markDead(next.get(), cause));
        Relay.join(client, member.getNow());
      } else {
        member.getNow().close();
      }
    });
  }

  /** Connects to an endpoint, and records whether it is live. */
  private Future<SocketChannel> dial(GatewayEndpoint endpoint, EventLoop loop) {
    return dialer(endpoint).dial(loop).addListener(done -> record(endpoint, done));
  }

  private Dialer dialer(GatewayEndpoint endpoint) {
    return dialers.computeIfAbsent(endpoint, this::newDialer);
  }

  private Dialer newDialer(GatewayEndpoint endpoint) {
    return new Dialer(() -> Addresses.resolve(endpoint, address), lookups, config.dialTimeout());
  }

  private void record(GatewayEndpoint endpoint, Future<?> attempt) {
    if (!attempt.isSuccess()) {
      markDead(endpoint, attempt.cause());
    } else if (balancer.activate(endpoint)) {
      log.info("activated: address={}", endpoint);
    }
  }

  private void markDead(GatewayEndpoint endpoint, Throwable cause) {
    if (!loops.isShuttingDown() && balancer.deactivate(endpoint)) {
      log.warn(
          "deactivated endpoint: address={} interval={} error={}",
          endpoint,
          config.retryDelay(),
          cause.getMessage());
    }
  }

  private void scheduleCheck(GatewayEndpoint endpoint, EventLoop loop) {
    if (!loop.isShuttingDown()) {
      loop.schedule(
          () -> check(endpoint, loop), config.retryDelay().toMillis(), TimeUnit.MILLISECONDS);
    }
  }

  private void check(GatewayEndpoint endpoint, EventLoop loop) {
    if (balancer.isLive(endpoint)) {
      scheduleCheck(endpoint, loop);
      return;
    }
    final Future<SocketChannel> probe = dial(endpoint, loop);
    probe.addListener(done -> {
      if (done.isSuccess()) {
        probe.getNow().close();
      } else {
        log.warn(
            "failed to activate endpoint (stay inactive for another interval):"
                + " address={} interval={} error={}",
            endpoint,
            config.retryDelay(),
            done.cause().getMessage());
      }
      scheduleCheck(endpoint, loop);
    });
  }
}
