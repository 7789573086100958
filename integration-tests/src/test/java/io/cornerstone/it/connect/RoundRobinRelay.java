package io.cornerstone.it.connect;

import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;

/**
 * A balancer on loopback that passes each new connection to the next target. Like a NAT, it forgets
 * a connection that was idle for 30 s, and sends no reset.
 */
public final class RoundRobinRelay implements AutoCloseable {
  static final Duration IDLE_MAX = Duration.ofSeconds(30);

  private final ServerSocket listener;
  private final List<String> targets;
  private final ExecutorService threads = Executors.newCachedThreadPool();
  private final Set<Socket> open = ConcurrentHashMap.newKeySet();
  private final AtomicInteger accepted = new AtomicInteger();
  private volatile long bytesPerSecond = Long.MAX_VALUE;

  /** Listens on 127.0.0.host. Port 0 means any. */
  public RoundRobinRelay(int host, int port, List<String> targets) throws IOException {
    this.listener = new ServerSocket(port, 50, InetAddress.getByName("127.0.0." + host));
    this.targets = targets;
    var _ = threads.submit(this::acceptAll);
  }

  public int port() {
    return listener.getLocalPort();
  }

  /** Limits each direction of each connection. */
  void throttle(long bytesPerSecond) {
    this.bytesPerSecond = bytesPerSecond;
  }

  public int accepted() {
    return accepted.get();
  }

  int open() {
    return open.size();
  }

  private Void acceptAll() throws IOException {
    while (true) {
      Socket caller = listener.accept();
      open.add(caller);
      URI target = URI.create(targets.get(accepted.getAndIncrement() % targets.size()));
      var _ = threads.submit(() -> serve(caller, target));
    }
  }

  private Void serve(Socket caller, URI target) throws IOException, InterruptedException {
    try (caller;
        Socket server = new Socket(target.getHost(), target.getPort())) {
      AtomicLong usedAt = new AtomicLong(System.nanoTime());
      var _ = threads.submit(() -> copy(server, caller, usedAt));
      return copy(caller, server, usedAt);
    } finally {
      open.remove(caller);
    }
  }

  private Void copy(Socket from, Socket to, AtomicLong usedAt)
      throws IOException, InterruptedException {
    try (to) {
      to.setTcpNoDelay(true);
      byte[] bytes = new byte[16_384];
      InputStream in = from.getInputStream();
      for (int count = in.read(bytes); count > 0; count = in.read(bytes)) {
        if (System.nanoTime() - usedAt.get() < IDLE_MAX.toNanos()) {
          usedAt.set(System.nanoTime());
          to.getOutputStream().write(bytes, 0, count);
          TimeUnit.MILLISECONDS.sleep(count * 1000L / bytesPerSecond);
        }
      }
      return null;
    }
  }

  @Override
  public void close() throws IOException {
    threads.shutdown();
    listener.close();
    for (Socket caller : open) {
      caller.close();
    }
  }
}
