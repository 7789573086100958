package io.cornerstone.cli.ctl.zookeeper;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNull;

import java.io.BufferedOutputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicInteger;

/** Responds to reads like a server of ZooKeeper, from a map of nodes. */
final class FakeZooKeeper implements AutoCloseable {
  static final String CREDENTIALS = "digest:user:secret";

  private static final int NO_NODE = -101;
  private static final int NO_AUTH = -102;

  private final Map<String, Entry> nodes = new TreeMap<>();
  private final Set<String> restricted = ConcurrentHashMap.newKeySet();
  private final Set<String> unlistable = ConcurrentHashMap.newKeySet();
  private final Set<String> deleted = ConcurrentHashMap.newKeySet();
  private final AtomicInteger requestsUntilBreak = new AtomicInteger(Integer.MAX_VALUE);
  private final ServerSocket port;
  private final ExecutorService threads = Executors.newCachedThreadPool();

  private record Entry(String data, long owner) {}

  FakeZooKeeper() throws IOException {
    port = new ServerSocket(0, 50, InetAddress.getLoopbackAddress());
    put("/", "");
    var _ = threads.submit(this::accept);
  }

  String address() {
    return "127.0.0.1:" + port.getLocalPort();
  }

  /** Creates a node, or changes its data. */
  void put(String path, String data) {
    put(path, data, 0);
  }

  /** Creates a node with this {@code ephemeralOwner}. */
  synchronized void put(String path, String data, long owner) {
    nodes.put(path, new Entry(data, owner));
  }

  synchronized void delete(String path) {
    nodes.remove(path);
  }

  /** Lists the node among the children of its parent, but reports that it does not exist. */
  void deleteAfterListing(String path) {
    deleted.add(path);
  }

  /** Lets only {@link #CREDENTIALS} read a node. */
  void restrict(String path) {
    restricted.add(path);
  }

  /** Refuses to list the children of a node, as if its ACL had changed after its data was read. */
  void restrictListing(String path) {
    unlistable.add(path);
  }

  /** Breaks the connection once, instead of the response after these. */
  void breakAfter(int responses) {
    requestsUntilBreak.set(responses);
  }

  private Void accept() throws IOException {
    while (true) {
      Socket socket = port.accept();
      var _ = threads.submit(() -> serve(socket));
    }
  }

  private Void serve(Socket socket) throws IOException {
    try (socket) {
      DataInputStream in = new DataInputStream(socket.getInputStream());
      DataOutputStream out =
          new DataOutputStream(new BufferedOutputStream(socket.getOutputStream()));
      in.readNBytes(in.readInt());
      frame(out, new byte[4 + 4 + 8 + 4 + 16]);
      boolean isAuthenticated = false;
      while (true) {
        in.readInt();
        int id = in.readInt();
        int type = in.readInt();
        if (type == -11 || requestsUntilBreak.getAndDecrement() == 0) {
          return null;
        }
        if (type == 100) {
          in.readInt();
          isAuthenticated = CREDENTIALS.equals(text(in) + ":" + text(in));
          respond(out, id, 0, new byte[0]);
          continue;
        }
        String path = text(in);
        in.readBoolean();
        int error = type == 8 && unlistable.contains(path) ? NO_AUTH : error(path, isAuthenticated);
        respond(out, id, error, error == 0 ? body(type, path) : new byte[0]);
      }
    }
  }

  private synchronized int error(String path, boolean isAuthenticated) {
    if (!nodes.containsKey(path) || deleted.contains(path)) {
      return NO_NODE;
    }
    return restricted.contains(path) && !isAuthenticated ? NO_AUTH : 0;
  }

  private synchronized byte[] body(int type, String path) {
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    DataOutputStream out = new DataOutputStream(bytes);
    String prefix = path.equals("/") ? "/" : path + "/";
    List<String> children =
        nodes.keySet().stream()
            .filter(node -> node.startsWith(prefix) && !node.equals(path))
            .map(node -> node.substring(prefix.length()))
            .filter(name -> !name.contains("/"))
            .toList();
    try {
      if (type == 8) {
        out.writeInt(children.size());
        for (String child : children) {
          out.writeInt(child.getBytes(UTF_8).length);
          out.write(child.getBytes(UTF_8));
        }
        return bytes.toByteArray();
      }
      Entry entry = requireNonNull(nodes.get(path));
      byte[] data = entry.data().getBytes(UTF_8);
      out.writeInt(data.length == 0 ? -1 : data.length);
      out.write(data);
      out.write(new byte[4 * 8 + 3 * 4]);
      out.writeLong(entry.owner());
      out.writeInt(data.length);
      out.writeInt(children.size());
      out.writeLong(0);
      return bytes.toByteArray();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private static String text(DataInputStream in) throws IOException {
    return new String(in.readNBytes(in.readInt()), UTF_8);
  }

  private static void respond(DataOutputStream out, int id, int error, byte[] body)
      throws IOException {
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    DataOutputStream response = new DataOutputStream(bytes);
    response.writeInt(id);
    response.writeLong(1);
    response.writeInt(error);
    response.write(body);
    frame(out, bytes.toByteArray());
  }

  private static void frame(DataOutputStream out, byte[] bytes) throws IOException {
    out.writeInt(bytes.length);
    out.write(bytes);
    out.flush();
  }

  @Override
  public void close() throws IOException {
    port.close();
    threads.shutdownNow();
  }
}
