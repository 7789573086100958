package io.cornerstone.cli.console.demo;

import com.google.common.io.MoreFiles;
import com.google.common.io.RecursiveDeleteOption;
import io.cornerstone.server.ClusterConfig;
import io.cornerstone.server.EmbeddedServer;
import io.cornerstone.server.ListenerConfig;
import io.cornerstone.server.MaintenanceConfig;
import io.cornerstone.server.ServerConfig;
import io.cornerstone.server.ServerStartException;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;

/** Three members on loopback in a temporary directory, and a shop that uses them. */
public final class Demo implements AutoCloseable {
  private static final int MEMBERS = 3;
  private static final int STARTS_MAX = 3; // Another process may take a port before its member.
  private static final long REVISIONS_KEPT = 20_000;

  private final Deque<Runnable> closers = new ArrayDeque<>();
  private final List<EmbeddedServer> members = new ArrayList<>();

  private Demo() {}

  /** Returns when the cluster has a leader and the recipes run. */
  public static Demo start() throws IOException {
    for (int start = 1; ; start++) {
      Demo demo = new Demo();
      try {
        demo.startAll();
        return demo;
      } catch (IOException | RuntimeException e) {
        demo.close();
        if (!(e instanceof ServerStartException) || start == STARTS_MAX) {
          throw e;
        }
      }
    }
  }

  private void startAll() throws IOException {
    Path directory = Files.createTempDirectory("cornerstone-demo");
    closers.push(() -> delete(directory));
    Map<String, List<URI>> peers = new LinkedHashMap<>();
    for (int i = 1; i <= MEMBERS; i++) {
      peers.put("member-" + i, List.of(freeUrl()));
    }
    for (Map.Entry<String, List<URI>> peer : peers.entrySet()) {
      ListenerConfig listeners =
          ListenerConfig.DEFAULT.withClientUrls(List.of(freeUrl())).withPeerUrls(peer.getValue());
      EmbeddedServer member =
          EmbeddedServer.start(
              ServerConfig.singleMember(directory.resolve(peer.getKey()))
                  .withName(peer.getKey())
                  .withListeners(listeners)
                  .withCluster(ClusterConfig.DEFAULT.withInitialMembers(peers))
                  .withMaintenance(MaintenanceConfig.DEFAULT.withRevisionsKept(REVISIONS_KEPT)));
      closers.push(member::close);
      members.add(member);
    }
    members.forEach(member -> member.ready().copy().orTimeout(1, TimeUnit.MINUTES).join());
    DemoShop shop = new DemoShop(endpoints());
    closers.push(shop::close);
    shop.start();
  }

  private static URI freeUrl() throws IOException {
    try (ServerSocket socket = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
      return URI.create("http://127.0.0.1:" + socket.getLocalPort());
    }
  }

  /** Returns the client URLs of the members. */
  public List<String> endpoints() {
    return members.stream().map(member -> member.clientUrls().get(0).toString()).toList();
  }

  private static void delete(Path directory) {
    try {
      MoreFiles.deleteRecursively(directory, RecursiveDeleteOption.ALLOW_INSECURE);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** Stops everything and deletes the data. */
  @Override
  public void close() {
    while (!closers.isEmpty()) {
      closers.pop().run();
    }
  }
}
