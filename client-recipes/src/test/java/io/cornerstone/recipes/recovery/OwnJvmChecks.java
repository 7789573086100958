package io.cornerstone.recipes.recovery;

import io.cornerstone.client.Client;
import io.cornerstone.client.ClientConfig;
import io.cornerstone.client.fake.Eventually;
import io.cornerstone.recipes.session.Session;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.Security;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;

/**
 * A program for what needs a JVM of its own: one without other threads, and with a hosts file as
 * its name server. Its argument is the endpoint of a member at 127.0.0.1.
 */
final class OwnJvmChecks {
  /** Below the 30 s for which gRPC's resolver keeps an address. */
  private static final Duration PATIENCE = Duration.ofSeconds(25);

  private static final ExecutorService RELAY = Executors.newCachedThreadPool();
  private static volatile boolean isSilent;

  private OwnJvmChecks() {}

  public static void main(String[] args) {
    Security.setProperty("networkaddress.cache.ttl", "0");
    Security.setProperty("networkaddress.cache.negative.ttl", "0");
    try {
      printRemainingThreads(args[0]);
      followName(URI.create(args[0]).getPort());
    } catch (IOException | RuntimeException e) {
      System.out.println("failed: " + e);
    }
    System.exit(0);
  }

  private static void printRemainingThreads(String endpoint) {
    Set<Thread> before = Thread.getAllStackTraces().keySet();
    List<String> endpoints = List.of(endpoint, endpoint.replace("http://", "dns:///"));
    try (Client client =
        Client.connect(ClientConfig.DEFAULT.withEndpoints(endpoints).withCallTimeout(PATIENCE))) {
      Session.open(client).join();
      CompletableFuture<Object> seen = new CompletableFuture<>();
      client.watch().key("threads").listen(seen::complete).created().join();
      client.kv().put("threads", "v").join();
      seen.join();
    }
    List<String> left =
        Thread.getAllStackTraces().keySet().stream()
            .filter(thread -> !before.contains(thread))
            .map(Thread::getName)
            // The JDK shares these among all delays of CompletableFuture.
            .filter(name -> !name.matches("CompletableFutureDelay.*|ForkJoinPool.commonPool.*"))
            // Java 27 frees all direct buffers on this one.
            .filter(name -> !name.startsWith("InnocuousThread"))
            .toList();
    System.out.println("threads: " + left);
  }

  /** A relay at 127.0.0.2 plays the member at its old address. */
  private static void followName(int port) throws IOException {
    ServerSocket old = new ServerSocket(port, 50, InetAddress.getByName("127.0.0.2"));
    var _ = RELAY.submit(() -> relay(old));
    ClientConfig config = ClientConfig.DEFAULT.withEndpoints(List.of("http://member.test:" + port));
    Client silenced = Client.connect(config);
    CompletableFuture<?> first = silenced.kv().withTimeout(PATIENCE).get("k");
    Eventually.holds(
        "a failure",
        PATIENCE,
        () -> first.isDone() || lastFailure(silenced).contains("unknown host"));
    System.out.println("before: " + lastFailure(silenced));
    resolveTo("127.0.0.2");
    first.join();

    isSilent = true;
    old.close();
    Client refused = Client.connect("http://member_1:" + port);
    CompletableFuture<?> moved = refused.kv().withTimeout(PATIENCE).get("k");
    Eventually.holds(
        "a failure", PATIENCE, () -> moved.isDone() || lastFailure(refused).contains("refused"));
    resolveTo("127.0.0.1");
    moved.join();
    System.out.println("followed after a refused connection");

    silenced.kv().withTimeout(Duration.ofMillis(200)).get("k").exceptionally(e -> null).join();
    // These calls end before a ping would have closed the old connection.
    for (int i = 0; i < 12; i++) {
      if (silenced
          .kv()
          .withTimeout(Duration.ofSeconds(1))
          .get("k")
          .handle((r, e) -> e == null)
          .join()) {
        System.out.println("followed after silence");
        return;
      }
    }
  }

  private static String lastFailure(Client client) {
    return client.diagnose().join().endpoints().get(0).lastFailure().orElse("");
  }

  private static void resolveTo(String address) throws IOException {
    Files.writeString(
        Path.of(System.getProperty("jdk.net.hosts.file")), address + " member.test member_1\n");
  }

  private static Void relay(ServerSocket old) throws IOException {
    while (true) {
      Socket client = old.accept();
      Socket member = new Socket(InetAddress.getLoopbackAddress(), old.getLocalPort());
      var _ = RELAY.submit(() -> copy(client, member));
      var _ = RELAY.submit(() -> copy(member, client));
    }
  }

  private static Void copy(Socket from, Socket to) throws IOException {
    byte[] buffer = new byte[4096];
    for (int n; (n = from.getInputStream().read(buffer)) > 0; ) {
      if (!isSilent) {
        to.getOutputStream().write(buffer, 0, n);
      }
    }
    return null;
  }
}
