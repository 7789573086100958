package io.cornerstone.cli.gateway;

import com.google.common.base.Ticker;
import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.cornerstone.protocol.library.ConnectDeadline;
import io.grpc.netty.shaded.io.netty.bootstrap.Bootstrap;
import io.grpc.netty.shaded.io.netty.channel.ChannelFuture;
import io.grpc.netty.shaded.io.netty.channel.ChannelInboundHandlerAdapter;
import io.grpc.netty.shaded.io.netty.channel.ChannelOption;
import io.grpc.netty.shaded.io.netty.channel.EventLoop;
import io.grpc.netty.shaded.io.netty.channel.socket.SocketChannel;
import io.grpc.netty.shaded.io.netty.channel.socket.nio.NioSocketChannel;
import io.grpc.netty.shaded.io.netty.util.concurrent.Future;
import io.grpc.netty.shaded.io.netty.util.concurrent.Promise;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Opens connections to one endpoint without blocking an event loop. If a lookup fails or is slow,
 * it uses the addresses of a recent one, so that a short failure of DNS is no outage. Thread-safe.
 */
final class Dialer {
  /** Finds the addresses of the endpoint; may block. */
  @FunctionalInterface
  interface Resolver {
    List<InetSocketAddress> resolve() throws IOException;
  }

  /** As long as the JVM's default cache. An older address may belong to another host by now. */
  private static final long KEPT_NANOS = TimeUnit.SECONDS.toNanos(30);

  /** The wait for a lookup if there are recent addresses. Clients have deadlines of their own. */
  static final long PATIENCE_MILLIS = 100;

  private record Found(List<InetSocketAddress> addresses, long atNanos) {}

  private final Resolver resolver;
  private final Executor lookups;
  private final int timeoutMillis;
  private final ConnectDeadline handshakes;
  private final Ticker clock;
  private final Object lock = new Object();
  private volatile @Nullable Found lastFound;

  // The lookup in progress, which all connections share: an endpoint blocks at most one thread.
  @GuardedBy("lock")
  private @Nullable Promise<List<InetSocketAddress>> lookup;

  Dialer(Resolver resolver, Executor lookups, Duration timeout) {
    this(resolver, lookups, timeout, Ticker.systemTicker());
  }

  Dialer(Resolver resolver, Executor lookups, Duration timeout, Ticker clock) {
    this.resolver = resolver;
    this.lookups = lookups;
    this.timeoutMillis = Math.toIntExact(timeout.toMillis());
    this.handshakes = new ConnectDeadline(timeout);
    this.clock = clock;
  }

  /** Looks the endpoint up, so that the first connection too has addresses to fall back on. */
  void prepare(EventLoop loop) {
    final Future<?> _ = addresses(loop);
  }

  /** Closes a socket that {@link #dial} has opened if the endpoint does not serve it. */
  void expectAnswer(SocketChannel member, Consumer<Throwable> onSilence) {
    member.pipeline().addLast(new FirstAnswer(handshakes, onSilence));
  }

  /** Tries each address of the endpoint. The socket belongs to the loop and does not read yet. */
  Future<SocketChannel> dial(EventLoop loop) {
    final Promise<SocketChannel> result = loop.newPromise();
    final Future<List<InetSocketAddress>> addresses = freshOrRecent(loop);
    addresses.addListener(resolved -> {
      if (resolved.isSuccess()) {
        connect(loop, addresses.getNow().iterator(), result);
      } else {
        result.setFailure(resolved.cause());
      }
    });
    return result;
  }

  private Future<List<InetSocketAddress>> freshOrRecent(EventLoop loop) {
    final Promise<List<InetSocketAddress>> chosen = loop.newPromise();
    final Future<List<InetSocketAddress>> fresh = addresses(loop);
    fresh.addListener(resolved -> {
      if (resolved.isSuccess()) {
        chosen.trySuccess(fresh.getNow());
      } else {
        recent().ifPresentOrElse(chosen::trySuccess, () -> chosen.tryFailure(resolved.cause()));
      }
    });
    final Future<?> patience =
        loop.schedule(
            () -> recent().ifPresent(chosen::trySuccess), PATIENCE_MILLIS, TimeUnit.MILLISECONDS);
    return chosen.addListener(done -> patience.cancel(false));
  }

  private Optional<List<InetSocketAddress>> recent() {
    return Optional.ofNullable(lastFound)
        .filter(last -> clock.read() - last.atNanos() < KEPT_NANOS)
        .map(Found::addresses);
  }

  private Future<List<InetSocketAddress>> addresses(EventLoop loop) {
    final Promise<List<InetSocketAddress>> started = loop.newPromise();
    synchronized (lock) {
      if (lookup != null) {
        return lookup;
      }
      lookup = started;
    }
    final Future<?> deadline =
        loop.schedule(
            () -> started.tryFailure(new IOException("host name lookup timed out")),
            timeoutMillis,
            TimeUnit.MILLISECONDS);
    started.addListener(done -> deadline.cancel(false));
    lookups.execute(() -> resolve(started));
    return started;
  }

  private void resolve(Promise<List<InetSocketAddress>> result) {
    try {
      final List<InetSocketAddress> addresses = resolver.resolve();
      lastFound = new Found(addresses, clock.read());
      result.trySuccess(addresses);
    } catch (IOException e) {
      result.tryFailure(e);
    } finally {
      synchronized (lock) {
        lookup = null;
      }
    }
  }

  private void connect(
      EventLoop loop, Iterator<InetSocketAddress> addresses, Promise<SocketChannel> result) {
    final ChannelFuture attempt =
        new Bootstrap()
            .group(loop)
            .channel(NioSocketChannel.class)
            .disableResolver()
            .option(ChannelOption.AUTO_READ, false)
            .option(ChannelOption.SO_KEEPALIVE, true)
            .option(ChannelOption.CONNECT_TIMEOUT_MILLIS, timeoutMillis)
            .handler(new ChannelInboundHandlerAdapter())
            .connect(addresses.next());
    attempt.addListener(done -> {
      if (done.isSuccess()) {
        result.setSuccess((SocketChannel) attempt.channel());
      } else if (addresses.hasNext()) {
        connect(loop, addresses, result);
      } else {
        result.setFailure(done.cause());
      }
    });
  }
}
