package io.cornerstone.it.process;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.protobuf.Message;
import io.grpc.CallOptions;
import io.grpc.ClientCall;
import io.grpc.ManagedChannel;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.ByteBuffer;
import java.nio.channels.SocketChannel;
import java.util.ArrayDeque;
import java.util.Deque;

/** Clients that do not read their responses, or do not finish their requests. Not thread-safe. */
final class SlowClients implements AutoCloseable {
  private static final int CONNECTIONS_MAX = 24;
  private static final int WINDOW_BYTES = 1024;

  private final Deque<Runnable> closers = new ArrayDeque<>();

  /** Makes the same call many times on a new connection, and reads nothing. */
  <Q, R> void call(URI url, MethodDescriptor<Q, R> method, Q request, int calls) {
    ManagedChannel channel = SoakRoute.connect(url).flowControlWindow(WINDOW_BYTES).build();
    keep(channel::shutdownNow);
    for (int i = 0; i < calls; i++) {
      ClientCall<Q, R> call = channel.newCall(method, CallOptions.DEFAULT);
      call.start(new ClientCall.Listener<>() {}, new Metadata());
      call.sendMessage(request);
      call.halfClose();
    }
  }

  /** Posts as much of a request as the socket takes, without its last bytes, and reads nothing. */
  void post(URI url, String path, Message request, int missingBytes) {
    String body = SoakRoute.json(request);
    String head = "POST /v3/" + path + " HTTP/1.1\r\nHost: x\r\nContent-Length: " + body.length();
    byte[] bytes = (head + "\r\n\r\n" + body).getBytes(UTF_8);
    try {
      SocketChannel socket = SocketChannel.open();
      keep(() -> close(socket));
      socket.socket().connect(new InetSocketAddress(url.getHost(), url.getPort()), 10_000);
      socket.configureBlocking(false);
      socket.write(ByteBuffer.wrap(bytes, 0, bytes.length - missingBytes));
    } catch (IOException e) {
      // The member is down, or has refused the request.
    }
  }

  private static void close(SocketChannel socket) {
    try {
      socket.close();
    } catch (IOException e) {
      throw new AssertionError(e);
    }
  }

  private void keep(Runnable closer) {
    closers.add(closer);
    if (closers.size() > CONNECTIONS_MAX) {
      closers.remove().run();
    }
  }

  @Override
  public void close() {
    closers.forEach(Runnable::run);
  }
}
