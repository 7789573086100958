package io.cornerstone.server.peer;

import io.grpc.netty.shaded.io.netty.handler.codec.http2.Http2CodecUtil;
import io.grpc.netty.shaded.io.netty.handler.codec.http2.Http2FrameTypes;
import java.io.Closeable;
import java.io.DataInputStream;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.URI;
import java.util.Arrays;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicInteger;

/** Relays plain HTTP/2 frame by frame, and discards frames of unknown types, as a proxy does. */
final class Http2Proxy implements AutoCloseable {
  private static final int PREFACE_BYTES = 24;
  private static final int HEADER_BYTES = Http2CodecUtil.FRAME_HEADER_LENGTH;

  final AtomicInteger discarded = new AtomicInteger();

  private final ServerSocket port = new ServerSocket(0, 8, InetAddress.getLoopbackAddress());
  private final Queue<Closeable> sockets = new ConcurrentLinkedQueue<>();
  private final ExecutorService threads = Executors.newCachedThreadPool();

  Http2Proxy(URI target) throws IOException {
    threads.execute(() -> accept(target));
  }

  URI url() {
    return URI.create("http://127.0.0.1:" + port.getLocalPort());
  }

  private void accept(URI target) {
    try {
      while (!port.isClosed()) {
        final Socket caller = port.accept();
        sockets.add(caller);
        final Socket member = new Socket(target.getHost(), target.getPort());
        sockets.add(member);
        threads.execute(() -> relay(caller, member, PREFACE_BYTES));
        threads.execute(() -> relay(member, caller, 0));
      }
    } catch (IOException e) {
      // The proxy or its target is closed.
    }
  }

  private void relay(Socket from, Socket to, int prefaceBytes) {
    try (from;
        to) {
      to.setTcpNoDelay(true);
      final DataInputStream in = new DataInputStream(from.getInputStream());
      to.getOutputStream().write(in.readNBytes(prefaceBytes));
      final byte[] header = new byte[HEADER_BYTES];
      while (!from.isClosed()) {
        in.readFully(header);
        final int length = (header[0] & 0xff) << 16 | (header[1] & 0xff) << 8 | (header[2] & 0xff);
        final byte[] frame = Arrays.copyOf(header, HEADER_BYTES + length);
        in.readFully(frame, HEADER_BYTES, length);
        if ((header[3] & 0xff) <= Http2FrameTypes.CONTINUATION) {
          to.getOutputStream().write(frame);
        } else {
          discarded.incrementAndGet();
        }
      }
    } catch (IOException e) {
      // One end has closed the connection.
    }
  }

  @Override
  public void close() throws IOException {
    port.close();
    threads.shutdown();
    for (Closeable socket : sockets) {
      socket.close();
    }
  }
}
