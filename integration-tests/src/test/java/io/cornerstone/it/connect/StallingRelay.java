package io.cornerstone.it.connect;

import com.google.common.util.concurrent.Uninterruptibles;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.URI;
import java.time.Duration;
import java.util.Queue;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicBoolean;

/**
 * A relay on loopback that stalls its first connection in one phase, and serves the later ones. A
 * handshake stalls for ever. A lookup or a TCP connect stalls for longer than the usual deadline:
 * the JDK and the kernel would hold up the later attempts as well.
 */
final class StallingRelay implements AutoCloseable {
  private static final InetAddress LOOPBACK = InetAddress.getLoopbackAddress();
  private static final Duration OUTAGE = Duration.ofSeconds(6);
  private static final int PART_BYTES = 7; // Less than the header of an HTTP/2 frame.

  enum Phase {
    LOOKUP(false),
    TCP_CONNECT(false),
    BEFORE_ANY_BYTE(false),
    WITHIN_SETTINGS(false),
    WITHIN_TLS(true),
    AFTER_TLS(true);

    final boolean usesTls;

    Phase(boolean usesTls) {
      this.usesTls = usesTls;
    }

    URI url(int port) {
      return URI.create((usesTls ? "https" : "http") + "://127.0.0.1:" + port);
    }
  }

  private final Phase phase;
  private final int target;
  private final ServerSocket listener;
  private final ExecutorService threads = Executors.newCachedThreadPool();
  private final Queue<Socket> sockets = new ConcurrentLinkedQueue<>();
  private final AtomicBoolean hasStalled = new AtomicBoolean();
  private final CompletableFuture<Void> over = new CompletableFuture<>();

  StallingRelay(Phase phase, int target) throws IOException {
    this.phase = phase;
    this.target = target;
    this.listener = new ServerSocket(0, phase == Phase.TCP_CONNECT ? 1 : 50, LOOPBACK);
    if (phase == Phase.TCP_CONNECT) {
      // Linux ignores further connects while the backlog is full.
      sockets.add(new Socket(LOOPBACK, listener.getLocalPort()));
      sockets.add(new Socket(LOOPBACK, listener.getLocalPort()));
    }
    run(this::acceptAll);
  }

  URI url() {
    return phase.url(listener.getLocalPort());
  }

  /** Completes when the caller has closed the stalled connection, or the outage has ended. */
  CompletableFuture<Void> over() {
    return over;
  }

  /** Called within each lookup of this relay's address. */
  void lookUp() {
    if (phase == Phase.LOOKUP) {
      outage();
    }
  }

  private void outage() {
    if (!hasStalled.getAndSet(true)) {
      Uninterruptibles.sleepUninterruptibly(OUTAGE);
      over.complete(null);
    }
    over.join();
  }

  private Void acceptAll() throws IOException {
    if (phase == Phase.TCP_CONNECT) {
      outage();
    }
    while (true) {
      Socket caller = listener.accept();
      sockets.add(caller);
      run(() -> serve(caller));
    }
  }

  private Void serve(Socket caller) throws IOException {
    try (caller;
        Socket server = new Socket()) {
      sockets.add(server);
      server.connect(new InetSocketAddress(LOOPBACK, target));
      if (phase == Phase.LOOKUP || hasStalled.getAndSet(true)) {
        run(() -> copy(server, caller));
        return copy(caller, server);
      }
      try {
        stall(caller, server);
      } finally {
        over.complete(null);
      }
      return null;
    }
  }

  private static Void copy(Socket from, Socket to) throws IOException {
    try (to) {
      from.getInputStream().transferTo(to.getOutputStream());
      return null;
    }
  }

  /** Returns when the caller has closed the connection, whatever the server does. */
  private void stall(Socket caller, Socket server) throws IOException {
    InputStream requests = caller.getInputStream();
    if (phase != Phase.BEFORE_ANY_BYTE) {
      byte[] greeting = new byte[16_384];
      server.getOutputStream().write(greeting, 0, Math.max(0, requests.read(greeting)));
      run(() -> answerInPart(server.getInputStream(), caller.getOutputStream()));
    }
    requests.transferTo(OutputStream.nullOutputStream());
  }

  /** With TLS 1.3, the server's whole answer to the greeting completes the caller's handshake. */
  private Void answerInPart(InputStream server, OutputStream caller) throws IOException {
    if (phase == Phase.AFTER_TLS) {
      server.transferTo(caller);
    } else {
      caller.write(server.readNBytes(PART_BYTES));
    }
    return null;
  }

  /** Each task ends with the exception of a closed socket. */
  private void run(Callable<Void> task) {
    var _ = threads.submit(task);
  }

  @Override
  public void close() throws IOException {
    listener.close();
    for (Socket socket : sockets) {
      socket.close();
    }
    threads.shutdown();
  }
}
