package io.cornerstone.cli.ctl.zookeeper;

import io.cornerstone.cli.ctl.run.Failure;
import io.cornerstone.internal.net.Endpoints;
import io.cornerstone.internal.text.Typed;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.locks.LockSupport;
import org.jspecify.annotations.Nullable;

/**
 * A subtree of ZooKeeper. Reads from one server and moves to the next if the connection breaks;
 * since requests only read, they are repeated there.
 */
public final class Source implements AutoCloseable {
  private static final int PORT = 2181;
  private static final int BATCH = 128;
  private static final int ROUNDS = 20;
  private static final Duration PAUSE = Duration.ofMillis(500);

  /** ZooKeeper's own nodes, such as quotas. */
  private static final String SYSTEM = "/zookeeper";

  private final List<InetSocketAddress> servers;
  private final String root;
  private final String credentials;
  private int next; // Index of the next server to try.
  private long seen;
  private @Nullable Connection connection;

  /** Receives the nodes of a subtree. */
  interface Visitor {
    void found(Node node);

    /** The credentials do not allow to read the node, so nothing is known of those below it. */
    void unreadable(String path);

    /** The node and those below it are not read, since they are ZooKeeper's own. */
    void skipped(String path);

    /** Called from time to time. */
    void progress();
  }

  private interface Call<T> {
    T run(Connection connection) throws IOException;
  }

  private Source(List<InetSocketAddress> servers, String root, String credentials) {
    this.servers = servers;
    this.root = root;
    this.credentials = credentials;
  }

  /**
   * Returns the subtree of a connection string. Connects with the first read.
   *
   * @param text {@code host:port,host:port/path}, as ZooKeeper's own clients take it
   * @param credentials scheme and credentials, such as {@code digest:user:password}; empty for none
   * @throws IllegalArgumentException if the text is not a connection string
   */
  public static Source of(String text, String credentials) {
    // Not stripped as a whole: the name of a node may end with a space.
    String line = Typed.withoutReturn(text);
    String bare = line.matches("\\s*[\"'].*") ? Typed.value(line) : line;
    int slash = bare.indexOf('/');
    String root = slash < 0 ? "/" : bare.substring(slash);
    if ((root.length() > 1 && root.endsWith("/")) || root.contains("//")) {
      throw new IllegalArgumentException(quoted(root, bare) + " is not the path of a node");
    }
    if (!credentials.isEmpty() && credentials.indexOf(':') < 1) {
      throw new IllegalArgumentException("credentials need a scheme, as in digest:user:password");
    }
    List<String> servers = Endpoints.split(slash < 0 ? bare : bare.substring(0, slash));
    if (servers.isEmpty()) {
      throw new IllegalArgumentException("a server such as host:2181 is needed");
    }
    return new Source(
        servers.stream().map(server -> address(server, bare)).toList(), root, credentials);
  }

  private static InetSocketAddress address(String server, String whole) {
    int colon = server.endsWith("]") ? -1 : server.lastIndexOf(':');
    String host = colon < 0 ? server : server.substring(0, colon);
    try {
      int port = colon < 0 ? PORT : Integer.parseInt(server.substring(colon + 1));
      if (!host.isEmpty()) {
        // A host with a login cannot be resolved, and the error would quote it.
        return host.contains("@")
            ? InetSocketAddress.createUnresolved(Endpoints.printable(host), port)
            : new InetSocketAddress(host, port);
      }
    } catch (IllegalArgumentException e) {
      // Reported below.
    }
    throw new IllegalArgumentException(
        quoted(server, whole) + " is not a server such as host:2181");
  }

  /** Quotes a part of a connection string, unless the part may belong to a login. */
  private static String quoted(String part, String whole) {
    return whole.contains("@")
        ? "a part of \"" + Endpoints.printable(whole) + "\""
        : "\"" + part + "\"";
  }

  /** Returns the path of the topmost node. */
  public String root() {
    return root;
  }

  /**
   * Reads all nodes, each after its parent. Omits nodes that are deleted in the meantime.
   *
   * @throws UncheckedIOException if no server can be reached
   * @throws Failure if the topmost node does not exist
   */
  void visit(Visitor visitor) {
    Deque<String> pending = new ArrayDeque<>(List.of(root));
    while (!pending.isEmpty()) {
      List<String> batch = new ArrayList<>();
      while (batch.size() < BATCH && !pending.isEmpty()) {
        batch.add(pending.pop());
      }
      Batch read = read(batch);
      if (batch.contains(root) && read.nodes.isEmpty() && read.unreadable.isEmpty()) {
        throw new Failure(Failure.ERROR, "ZooKeeper has no node " + root);
      }
      for (String child : read.children) {
        if (child.equals(SYSTEM)) {
          visitor.skipped(child);
        } else {
          pending.push(child);
        }
      }
      read.nodes.forEach(visitor::found);
      read.unreadable.forEach(visitor::unreadable);
      visitor.progress();
    }
  }

  private Batch read(List<String> paths) {
    return call(server -> {
      Batch batch = new Batch(); // A repeated call begins again.
      server.read(paths, batch);
      batch.children = server.children(batch.parents(), batch);
      return batch;
    });
  }

  private <T> T call(Call<T> call) {
    IOException last = new IOException("no server");
    for (int tries = 0; tries < ROUNDS * servers.size(); tries++) {
      if (tries > 0 && tries % servers.size() == 0) {
        LockSupport.parkNanos(PAUSE.toNanos());
      }
      try {
        return call.run(connection());
      } catch (IOException e) {
        last = e;
        close();
      }
    }
    throw new UncheckedIOException("cannot read from ZooKeeper: " + last.getMessage(), last);
  }

  private Connection connection() throws IOException {
    Connection present = connection;
    if (present == null) {
      InetSocketAddress server = servers.get(next++ % servers.size());
      present = new Connection(server, seen);
      connection = present;
      int colon = credentials.indexOf(':');
      if (colon > 0) {
        present.authenticate(credentials.substring(0, colon), credentials.substring(colon + 1));
      }
    }
    return present;
  }

  @Override
  public void close() {
    Connection present = connection;
    if (present != null) {
      seen = present.lastZxid();
      connection = null;
      try {
        present.close();
      } catch (IOException e) {
        // The server ends the session after its timeout.
      }
    }
  }

  private static final class Batch implements Connection.Reader {
    private final List<Node> nodes = new ArrayList<>();
    private final List<String> unreadable = new ArrayList<>();
    private List<String> children = List.of();

    @Override
    public void found(Node node) {
      nodes.add(node);
    }

    @Override
    public void unreadable(String path) {
      nodes.removeIf(node -> node.path().equals(path));
      unreadable.add(path);
    }

    List<String> parents() {
      return nodes.stream().filter(node -> node.children() > 0).map(Node::path).toList();
    }
  }
}
