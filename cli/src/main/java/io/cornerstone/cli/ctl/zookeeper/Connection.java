package io.cornerstone.cli.ctl.zookeeper;

import io.cornerstone.client.Bytes;
import java.io.BufferedInputStream;
import java.io.BufferedOutputStream;
import java.io.Closeable;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.EOFException;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;

/**
 * A connection to one server of ZooKeeper, with the part of its protocol that reading needs.
 *
 * <p>Each message is a frame: its length, a header, and fields in big-endian order; texts and
 * buffers begin with their length. The server responds in the order of the requests, so that a list
 * of requests costs one round trip. A connection has its own session, which holds nothing: there
 * are no pings, and an expired session is replaced by a new connection.
 *
 * <p>See {@code zookeeper.jute} and {@code ZooDefs.java} in the sources of ZooKeeper.
 */
final class Connection implements Closeable {
  private static final int TIMEOUT_MILLIS = 10_000;
  private static final int BUFFER_BYTES = 1 << 16;

  /** A longer message is no response of ZooKeeper. */
  private static final int FRAME_BYTES_MAX = 1 << 28;

  private static final int PASSWORD_BYTES = 16;
  private static final int AUTHENTICATION_ID = -4;

  private static final int NO_NODE = -101;
  private static final int NO_AUTH = -102;
  private static final int AUTH_FAILED = -115;

  private final Socket socket = new Socket();
  private final DataInputStream in;
  private final DataOutputStream out;
  private int lastId;
  private long lastZxid;

  private enum Request {
    GET_DATA(4),
    GET_CHILDREN(8),
    CLOSE_SESSION(-11),
    AUTHENTICATE(100);

    private final int code;

    Request(int code) {
      this.code = code;
    }
  }

  private enum Outcome {
    DONE,
    NO_NODE,
    NO_AUTH
  }

  private record Response(Outcome outcome, ByteBuffer body) {}

  /** Receives what {@link #read} and {@link #children} find. */
  interface Reader {
    void found(Node node);

    /** The credentials do not allow to read the node. */
    void unreadable(String path);
  }

  /**
   * Connects to a server and opens a session.
   *
   * @param seen last transaction that was seen; the server refuses the session if it is behind it
   */
  Connection(InetSocketAddress server, long seen) throws IOException {
    this.lastZxid = seen;
    if (server.isUnresolved()) {
      throw new IOException("unknown host " + server.getHostString());
    }
    try {
      socket.setTcpNoDelay(true);
      socket.setSoTimeout(TIMEOUT_MILLIS);
      socket.connect(server, TIMEOUT_MILLIS);
      this.in = new DataInputStream(new BufferedInputStream(socket.getInputStream(), BUFFER_BYTES));
      this.out =
          new DataOutputStream(new BufferedOutputStream(socket.getOutputStream(), BUFFER_BYTES));
      openSession();
    } catch (IOException e) {
      socket.close();
      throw e;
    }
  }

  private void openSession() throws IOException {
    out.writeInt(Integer.BYTES + Long.BYTES + Integer.BYTES + Long.BYTES + 4 + PASSWORD_BYTES + 1);
    out.writeInt(0); // Version of the protocol.
    out.writeLong(lastZxid);
    out.writeInt(TIMEOUT_MILLIS);
    out.writeLong(0); // A new session.
    writeBuffer(new byte[PASSWORD_BYTES]);
    out.writeBoolean(false); // A server without a quorum may have old data.
    out.flush();
    readFrame();
  }

  /** Presents credentials, such as {@code digest} and {@code user:password}. */
  void authenticate(String scheme, String credentials) throws IOException {
    byte[] schemeBytes = scheme.getBytes(StandardCharsets.UTF_8);
    byte[] credentialBytes = credentials.getBytes(StandardCharsets.UTF_8);
    out.writeInt(5 * Integer.BYTES + schemeBytes.length + credentialBytes.length);
    out.writeInt(AUTHENTICATION_ID);
    out.writeInt(Request.AUTHENTICATE.code);
    out.writeInt(0);
    writeBuffer(schemeBytes);
    writeBuffer(credentialBytes);
    out.flush();
    readResponse(AUTHENTICATION_ID);
  }

  /** Reads nodes with their data. Omits nodes that do not exist. */
  void read(List<String> paths, Reader reader) throws IOException {
    List<Response> responses = ask(Request.GET_DATA, paths);
    for (int i = 0; i < paths.size(); i++) {
      switch (responses.get(i).outcome()) {
        case DONE -> reader.found(node(paths.get(i), responses.get(i).body()));
        case NO_AUTH -> reader.unreadable(paths.get(i));
        case NO_NODE -> {}
      }
    }
  }

  private static Node node(String path, ByteBuffer body) throws IOException {
    try {
      Bytes data = Bytes.of(buffer(body));
      body.position(body.position() + 4 * Long.BYTES + 3 * Integer.BYTES); // Times and versions.
      long owner = body.getLong();
      body.getInt(); // Length of the data.
      return new Node(path, data, owner, body.getInt());
    } catch (BufferUnderflowException | IllegalArgumentException e) {
      throw new IOException("the server sent a truncated response", e);
    }
  }

  /** Returns the paths of all children of these nodes, and reports those that cannot be listed. */
  List<String> children(List<String> paths, Reader reader) throws IOException {
    List<Response> responses = ask(Request.GET_CHILDREN, paths);
    List<String> children = new ArrayList<>();
    for (int i = 0; i < paths.size(); i++) {
      if (responses.get(i).outcome() == Outcome.NO_AUTH) {
        reader.unreadable(paths.get(i)); // Its ACL has changed since its data was read.
      }
      if (responses.get(i).outcome() != Outcome.DONE) {
        continue;
      }
      String parent = paths.get(i).equals("/") ? "/" : paths.get(i) + "/";
      ByteBuffer body = responses.get(i).body();
      try {
        for (int left = body.getInt(); left > 0; left--) {
          children.add(parent + new String(buffer(body), StandardCharsets.UTF_8));
        }
      } catch (BufferUnderflowException e) {
        throw new IOException("the server sent a truncated response", e);
      }
    }
    return children;
  }

  /** Returns the last transaction that the server has mentioned. */
  long lastZxid() {
    return lastZxid;
  }

  private List<Response> ask(Request request, List<String> paths) throws IOException {
    int firstId = lastId + 1;
    for (String path : paths) {
      byte[] text = path.getBytes(StandardCharsets.UTF_8);
      out.writeInt(3 * Integer.BYTES + text.length + 1);
      out.writeInt(++lastId);
      out.writeInt(request.code);
      writeBuffer(text);
      out.writeBoolean(false); // No watch.
    }
    out.flush();
    List<Response> responses = new ArrayList<>(paths.size());
    for (int id = firstId; id <= lastId; id++) {
      responses.add(readResponse(id));
    }
    return responses;
  }

  private Response readResponse(int id) throws IOException {
    ByteBuffer frame = readFrame();
    if (frame.remaining() < 2 * Integer.BYTES + Long.BYTES || frame.getInt() != id) {
      throw new IOException("the server sent an unexpected response");
    }
    lastZxid = Math.max(lastZxid, frame.getLong());
    int error = frame.getInt();
    return switch (error) {
      case 0 -> new Response(Outcome.DONE, frame);
      case NO_NODE -> new Response(Outcome.NO_NODE, frame);
      case NO_AUTH -> new Response(Outcome.NO_AUTH, frame);
      case AUTH_FAILED -> throw new IOException("the server does not accept the credentials");
      default -> throw new IOException("the server responded with error " + error);
    };
  }

  private ByteBuffer readFrame() throws IOException {
    try {
      int length = in.readInt();
      if (length < 0 || length > FRAME_BYTES_MAX) {
        throw new IOException("the server does not use ZooKeeper's protocol");
      }
      byte[] frame = new byte[length];
      in.readFully(frame);
      return ByteBuffer.wrap(frame);
    } catch (EOFException e) {
      throw new IOException("the server closed the connection", e);
    }
  }

  private void writeBuffer(byte[] bytes) throws IOException {
    out.writeInt(bytes.length);
    out.write(bytes);
  }

  /** Reads a buffer; a length of -1 stands for none. */
  private static byte[] buffer(ByteBuffer from) {
    int length = Math.max(0, from.getInt());
    if (length > from.remaining()) {
      throw new BufferUnderflowException();
    }
    byte[] bytes = new byte[length];
    from.get(bytes);
    return bytes;
  }

  /** Ends the session, without waiting for the response. */
  @Override
  public void close() throws IOException {
    try (socket) {
      out.writeInt(2 * Integer.BYTES);
      out.writeInt(++lastId);
      out.writeInt(Request.CLOSE_SESSION.code);
      out.flush();
    }
  }
}
