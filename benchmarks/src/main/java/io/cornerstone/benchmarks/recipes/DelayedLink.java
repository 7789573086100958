package io.cornerstone.benchmarks.recipes;

import io.cornerstone.benchmarks.CommandLine;
import io.cornerstone.benchmarks.Stopwatch;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.Arrays;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.locks.LockSupport;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A port on loopback whose connections reach a server with a fixed delay in each direction. The
 * test kit's proxy checks its waiting bytes only every 2 ms, which is too coarse for a measurement.
 */
final class DelayedLink {
  private static final Pattern PORT = Pattern.compile("(?<=127\\.0\\.0\\.1:)[0-9]+");
  private static final InetAddress LOOPBACK = InetAddress.getLoopbackAddress();

  /** The link stops reading at this number of waiting chunks, like a network with full buffers. */
  private static final int CHUNKS_MAX = 1_024;

  private final ExecutorService threads = Executors.newCachedThreadPool();
  private final Stopwatch clock = Stopwatch.start();
  private final ServerSocket listener;
  private final int serverPort;
  private final long delayNanos;

  /** Bytes on their way. A chunk without bytes ends the connection. */
  private record Chunk(ByteBuffer bytes, long dueNanos) {}

  private DelayedLink(int serverPort, Duration roundTrip) throws IOException {
    this.listener = new ServerSocket(0, 200, LOOPBACK);
    this.serverPort = serverPort;
    this.delayNanos = roundTrip.toNanos() / 2;
  }

  /** Reads the argument {@code --round-trip}, in milliseconds. */
  static Duration roundTrip(CommandLine arguments) {
    boolean isDirect = arguments.text("--round-trip", "0").equals("0");
    return Duration.ofMillis(isDirect ? 0 : arguments.count("--round-trip", 1));
  }

  /** Returns the server as its clients see it. With a round trip of zero, they connect directly. */
  static RecipeServer before(RecipeServer server, Duration roundTrip) throws IOException {
    if (roundTrip.isZero()) {
      return server;
    }
    Matcher port = PORT.matcher(server.endpoint());
    if (!port.find()) {
      throw new IllegalArgumentException("no port on loopback in " + server.endpoint());
    }
    DelayedLink link = new DelayedLink(Integer.parseInt(port.group()), roundTrip);
    link.threads.submit(link::accept);
    return new RecipeServer(
        port.replaceFirst(Integer.toString(link.listener.getLocalPort())),
        () -> {
          server.stop().run(); // That ends all connections.
          link.close();
        });
  }

  private Void accept() throws IOException {
    while (true) {
      Socket client = listener.accept();
      try {
        Socket server = new Socket(LOOPBACK, serverPort);
        carry(client, server);
        carry(server, client);
      } catch (IOException e) {
        client.close(); // The server is still starting.
      }
    }
  }

  private void carry(Socket from, Socket to) throws IOException {
    to.setTcpNoDelay(true);
    BlockingQueue<Chunk> chunks = new ArrayBlockingQueue<>(CHUNKS_MAX);
    threads.submit(() -> read(from, chunks));
    threads.submit(() -> write(chunks, to));
  }

  private Void read(Socket from, BlockingQueue<Chunk> chunks)
      throws IOException, InterruptedException {
    byte[] buffer = new byte[64 * 1_024];
    try {
      InputStream input = from.getInputStream();
      for (int count = input.read(buffer); count > 0; count = input.read(buffer)) {
        chunks.put(
            new Chunk(ByteBuffer.wrap(Arrays.copyOf(buffer, count)), clock.nanos() + delayNanos));
      }
      return null;
    } finally {
      chunks.put(new Chunk(ByteBuffer.allocate(0), 0));
    }
  }

  private Void write(BlockingQueue<Chunk> chunks, Socket to)
      throws IOException, InterruptedException {
    try (to) {
      for (Chunk next = chunks.take(); next.bytes().hasRemaining(); next = chunks.take()) {
        while (clock.nanos() < next.dueNanos()) {
          LockSupport.parkNanos(next.dueNanos() - clock.nanos());
        }
        to.getOutputStream().write(next.bytes().array());
      }
      return null;
    }
  }

  private void close() {
    threads.shutdownNow();
    try {
      listener.close();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
