package io.cornerstone.testkit.wire;

import io.cornerstone.internal.environment.ParkingFuture;
import io.cornerstone.internal.environment.Waiting;
import io.cornerstone.internal.net.Endpoints;
import java.io.Closeable;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.URI;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.Nullable;

/**
 * A TCP proxy in front of a server. The faults of two lanes affect each connection: one for each
 * direction. Thread-safe.
 */
public final class TcpProxy implements AutoCloseable {
  private static final int BACKLOG = 128;

  /** The ports of the open proxies of this JVM, each with the port of its server. */
  private static final Map<Integer, Integer> TARGETS = new ConcurrentHashMap<>();

  private final InetSocketAddress target;
  private final InetSocketAddress address;
  private final Router router;
  private final Set<Socket> sockets = ConcurrentHashMap.newKeySet();
  private final AtomicInteger accepted = new AtomicInteger();
  private final ExecutorService threads = Executors.newCachedThreadPool(TcpProxy::daemon);
  private volatile @Nullable ServerSocket listener;
  private CompletableFuture<Void> accepting = ParkingFuture.completedFuture(null);
  private Socket placeholder = new Socket();

  /** The lanes of a connection. */
  public record Route(Lane toServer, Lane toClient) {}

  /** Finds the lanes of a connection. */
  @FunctionalInterface
  public interface Router {
    /**
     * Returns the lanes for a new connection.
     *
     * @throws IOException if they cannot be found; the connection is then closed
     */
    Route route(Socket client) throws IOException;
  }

  private TcpProxy(InetSocketAddress target, ServerSocket listener, Router router) {
    this.target = target;
    this.router = router;
    this.listener = listener;
    this.address = (InetSocketAddress) listener.getLocalSocketAddress();
  }

  /**
   * Starts a proxy on a free loopback port.
   *
   * @param endpoint the server behind the proxy, as {@code http://host:port}
   */
  public static TcpProxy before(String endpoint, Router router) {
    return before(endpoint, 0, router);
  }

  /** Like {@link #before(String, Router)}, on this loopback port; 0 for a free one. */
  public static TcpProxy before(String endpoint, int port, Router router) {
    URI uri = URI.create(Endpoints.withoutLogin(Endpoints.target(endpoint)));
    ServerSocket listener = bind(new InetSocketAddress(InetAddress.getLoopbackAddress(), port));
    TcpProxy proxy =
        new TcpProxy(new InetSocketAddress(uri.getHost(), uri.getPort()), listener, router);
    proxy.listen(listener);
    TARGETS.put(listener.getLocalPort(), uri.getPort());
    return proxy;
  }

  /** Returns the port of the server behind a port and all its proxies, or else the port itself. */
  public static int portBehind(int port) {
    int behind = port;
    for (int hops = TARGETS.size(); hops > 0; hops--) { // A proxy can get the port of its server.
      behind = TARGETS.getOrDefault(behind, behind);
    }
    return behind;
  }

  /** Returns the endpoint for clients, {@code http://127.0.0.1:port}. It never changes. */
  public String endpoint() {
    return "http://127.0.0.1:" + address.getPort();
  }

  /** Returns the number of connections accepted so far. */
  public int connections() {
    return accepted.get();
  }

  /** Closes all connections; new ones are accepted. */
  public void cut() {
    List.copyOf(sockets).forEach(TcpProxy::close); // A client may reconnect meanwhile.
  }

  /** Closes all connections and refuses new ones until {@link #accept()}. */
  public synchronized void refuse() {
    ServerSocket open = listener;
    listener = null;
    if (open != null) {
      close(open);
      Waiting.join(accepting); // The kernel keeps the port listening until accept() has returned.
      keepPort();
    }
    cut();
  }

  /** Accepts connections again after {@link #refuse}. */
  public synchronized void accept() {
    if (listener == null && !threads.isShutdown()) {
      close(placeholder);
      listen(bind(address));
    }
  }

  @Override
  public synchronized void close() {
    if (!threads.isShutdown()) {
      TARGETS.remove(address.getPort());
    }
    refuse();
    close(placeholder);
    threads.shutdownNow();
  }

  /** Binds a socket without listening: connections are refused, but the port stays reserved. */
  private void keepPort() {
    placeholder = new Socket();
    try {
      placeholder.setReuseAddress(true);
      placeholder.bind(address);
    } catch (IOException e) {
      // Another process took the port; accept() will report it.
    }
  }

  private synchronized void listen(ServerSocket open) {
    listener = open;
    accepting = ParkingFuture.runAsync(() -> acceptAll(open), threads);
  }

  private void acceptAll(ServerSocket open) {
    while (!open.isClosed()) {
      try {
        Socket client = open.accept();
        accepted.incrementAndGet();
        threads.execute(() -> connect(open, client));
      } catch (IOException e) {
        // The listener was closed, which ends the loop.
      }
    }
  }

  private void connect(ServerSocket open, Socket client) {
    Socket server = new Socket();
    sockets.add(client);
    sockets.add(server);
    final Route route;
    try {
      route = router.route(client);
      if (route.toServer().has(Effect.Kind.HANG) || route.toClient().has(Effect.Kind.HANG)) {
        client.getInputStream().transferTo(OutputStream.nullOutputStream());
        end(client, server);
        return;
      }
      server.connect(target);
      client.setTcpNoDelay(true);
      server.setTcpNoDelay(true);
      threads.execute(() -> pump(route.toClient(), server, client));
    } catch (IOException | RuntimeException e) {
      end(client, server); // Otherwise the client would wait for an answer.
      return;
    }
    if (open.isClosed()) {
      end(client, server); // Accepted while refuse() was closing the listener.
      return;
    }
    pump(route.toServer(), client, server);
  }

  private void pump(Lane lane, Socket from, Socket to) {
    // Both sockets: with only one closed, the pump could still write what it has read.
    Closeable connection = () -> end(from, to);
    try {
      lane.add(connection);
      new LanePump(lane, from, to).run();
    } catch (IOException e) {
      // The connection was cut, or one of its ends closed it.
    } finally {
      lane.remove(connection);
      end(from, to);
    }
  }

  private void end(Socket one, Socket other) {
    close(one);
    close(other);
    sockets.remove(one);
    sockets.remove(other);
  }

  private static ServerSocket bind(InetSocketAddress address) {
    try {
      ServerSocket socket = new ServerSocket();
      socket.setReuseAddress(true);
      socket.bind(address, BACKLOG);
      return socket;
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private static Thread daemon(Runnable task) {
    Thread thread = Executors.defaultThreadFactory().newThread(task);
    thread.setDaemon(true);
    return thread;
  }

  private static void close(AutoCloseable closeable) {
    try {
      closeable.close();
    } catch (Exception e) {
      // Already closed.
    }
  }
}
