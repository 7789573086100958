package io.cornerstone.cli.systemd;

import static java.nio.charset.StandardCharsets.US_ASCII;

import io.cornerstone.internal.text.Log;
import io.grpc.netty.shaded.io.netty.channel.epoll.Epoll;
import io.grpc.netty.shaded.io.netty.channel.unix.DomainSocketAddress;
import io.grpc.netty.shaded.io.netty.channel.unix.Socket;
import java.io.IOException;
import java.nio.ByteBuffer;

/**
 * The {@code sd_notify} protocol for units with {@code Type=notify}. Only commands use it: an
 * embedded server must not report the readiness of its application.
 */
public final class Systemd {
  private Systemd() {}

  /** Sends {@code READY=1} to {@code NOTIFY_SOCKET}, if set. Never blocks, and logs a failure. */
  public static void notifyReady() {
    final String address = System.getenv("NOTIFY_SOCKET");
    if (address == null || address.isEmpty()) {
      return;
    }
    try {
      send(address, "READY=1".getBytes(US_ASCII));
    } catch (IOException | RuntimeException | LinkageError e) {
      Log.of(Systemd.class)
          .error("cannot send READY=1 to NOTIFY_SOCKET: socket={} error={}", address, e.toString());
    }
  }

  /** Uses Netty's native library, since the JDK has no Unix datagram sockets. */
  private static void send(String address, byte[] message) throws IOException {
    Epoll.ensureAvailability();
    final boolean isAbstract = address.startsWith("@");
    final Socket socket = Socket.newSocketDomainDgram();
    try {
      socket.connect(new DomainSocketAddress(isAbstract ? "\0" + address.substring(1) : address));
      final ByteBuffer datagram = ByteBuffer.allocateDirect(message.length).put(message);
      if (socket.write(datagram, 0, message.length) == 0) {
        throw new IOException("the queue of the socket is full");
      }
    } finally {
      socket.close();
    }
  }
}
