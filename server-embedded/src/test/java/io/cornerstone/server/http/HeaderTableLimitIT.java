package io.cornerstone.server.http;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;

import io.cornerstone.server.EmbeddedServer;
import io.cornerstone.server.ServerConfig;
import io.grpc.netty.shaded.io.netty.buffer.ByteBuf;
import io.grpc.netty.shaded.io.netty.buffer.ByteBufUtil;
import io.grpc.netty.shaded.io.netty.buffer.Unpooled;
import io.grpc.netty.shaded.io.netty.handler.codec.http2.DefaultHttp2Headers;
import io.grpc.netty.shaded.io.netty.handler.codec.http2.DefaultHttp2HeadersDecoder;
import io.grpc.netty.shaded.io.netty.handler.codec.http2.DefaultHttp2HeadersEncoder;
import io.grpc.netty.shaded.io.netty.handler.codec.http2.Http2Exception;
import io.grpc.netty.shaded.io.netty.handler.codec.http2.Http2FrameTypes;
import io.grpc.netty.shaded.io.netty.handler.codec.http2.Http2Headers;
import java.io.DataInputStream;
import java.io.IOException;
import java.net.Socket;
import java.net.URI;
import java.nio.ByteBuffer;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/** A client cannot make the server keep the headers of its responses. */
class HeaderTableLimitIT {
  private static final int END_STREAM_AND_HEADERS = 5;
  private static final int TABLE_BYTES = 1 << 20;

  private static EmbeddedServer server;

  private record Frame(int type, byte[] payload) {}

  @BeforeAll
  static void start() {
    server = EmbeddedServer.start(ServerConfig.DEFAULT);
    server.ready().join();
  }

  @AfterAll
  static void stop() {
    server.close();
  }

  /** A text that the table has kept would take one byte in the second response. */
  @Test
  void aLargeHeaderIsNotKept() throws Exception {
    final String service = "x".repeat(5000);
    final DefaultHttp2HeadersDecoder decoder = new DefaultHttp2HeadersDecoder();
    decoder.maxHeaderTableSize(TABLE_BYTES);
    for (URI url : List.of(server.clientUrls().get(0), server.peerUrls().get(0))) {
      try (Socket socket = connect(url, 1)) {
        for (int stream : List.of(1, 3)) {
          final Frame answer = call(socket, stream, service);
          assertThat(answer.payload().length).isGreaterThan(service.length() / 2);
          final Http2Headers headers =
              decoder.decodeHeaders(stream, Unpooled.wrappedBuffer(answer.payload()));
          assertThat(String.valueOf(headers.get("grpc-message"))).contains(service);
        }
      }
    }
  }

  @Test
  void tooManyChangesOfTheSizeEndTheConnection() throws Exception {
    try (Socket socket = connect(server.clientUrls().get(0), 101)) {
      assertThat(new String(answer(socket).payload(), US_ASCII)).contains("too many changes");
    }
  }

  @Test
  void aResponseMakesRoomForFurtherChanges() throws Exception {
    try (Socket socket = connect(server.clientUrls().get(0), 100)) {
      for (int stream = 1; stream < 300; stream += 2) {
        assertThat(call(socket, stream, "a").type()).isEqualTo(Http2FrameTypes.HEADERS);
        sendTableSize(socket);
      }
    }
  }

  private static Socket connect(URI url, int settings) throws IOException {
    final Socket socket = new Socket(url.getHost(), url.getPort());
    socket.setSoTimeout(30_000);
    socket.getOutputStream().write("PRI * HTTP/2.0\r\n\r\nSM\r\n\r\n".getBytes(US_ASCII));
    for (int i = 0; i < settings; i++) {
      sendTableSize(socket);
    }
    return socket;
  }

  private static void sendTableSize(Socket socket) throws IOException {
    final byte[] setting = ByteBuffer.allocate(6).putShort((short) 1).putInt(TABLE_BYTES).array();
    send(socket, 0, 0, new Frame(Http2FrameTypes.SETTINGS, setting));
  }

  /** Calls a service that does not exist. */
  private static Frame call(Socket socket, int stream, String service)
      throws IOException, Http2Exception {
    final Http2Headers headers = new DefaultHttp2Headers().method("POST").scheme("http");
    headers.authority("a").path("/" + service + "/Method");
    headers.set("content-type", "application/grpc").set("te", "trailers");
    final ByteBuf block = Unpooled.buffer();
    new DefaultHttp2HeadersEncoder().encodeHeaders(stream, headers, block);
    final Frame request = new Frame(Http2FrameTypes.HEADERS, ByteBufUtil.getBytes(block));
    send(socket, END_STREAM_AND_HEADERS, stream, request);
    return answer(socket);
  }

  private static void send(Socket socket, int flags, int stream, Frame frame) throws IOException {
    final ByteBuffer bytes = ByteBuffer.allocate(9 + frame.payload().length);
    bytes.putInt(frame.payload().length << 8 | frame.type()).put((byte) flags).putInt(stream);
    socket.getOutputStream().write(bytes.put(frame.payload()).array());
  }

  /** Returns the next frame that has headers or ends the connection. */
  private static Frame answer(Socket socket) throws IOException {
    final DataInputStream in = new DataInputStream(socket.getInputStream());
    while (true) {
      final int lengthAndType = in.readInt();
      in.skipNBytes(5); // The flags and the stream.
      final Frame frame = new Frame(lengthAndType & 0xff, in.readNBytes(lengthAndType >>> 8));
      if (frame.type() == Http2FrameTypes.HEADERS || frame.type() == Http2FrameTypes.GO_AWAY) {
        return frame;
      }
    }
  }
}
