package io.cornerstone.benchmarks.embedded;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.cornerstone.client.Client;
import io.cornerstone.recipes.Coordinator;
import io.cornerstone.recipes.Hold;
import io.cornerstone.server.ClusterInstance;
import io.cornerstone.server.FailureTolerance;
import io.cornerstone.server.JoinConfig;
import io.cornerstone.server.ListenerConfig;
import io.cornerstone.server.ServerConfig;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.URI;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeoutException;

/** Runs instances with a shared secret in one JVM, and answers {@link StandbyCost}. */
public final class InstanceGroup {
  private static final String SECRET = "the secret of a benchmark";

  private final List<ClusterInstance> instances = new ArrayList<>();
  private final List<Client> clients = new ArrayList<>();
  private final List<Hold> holds = new ArrayList<>();

  private InstanceGroup() {}

  /** Takes the own addresses, all addresses, and a directory. */
  public static void main(String[] arguments)
      throws IOException, InterruptedException, TimeoutException {
    System.setProperty("java.io.tmpdir", arguments[2]);
    InstanceGroup group = new InstanceGroup();
    group.start(arguments[0], arguments[1]);
    System.out.println(Instance.ANSWER + 0);
    BufferedReader commands = new BufferedReader(new InputStreamReader(System.in, UTF_8));
    for (String command = commands.readLine(); command != null; command = commands.readLine()) {
      System.out.println(Instance.ANSWER + group.answer(command));
    }
    Runtime.getRuntime().halt(0);
  }

  private void start(String own, String all) {
    for (String address : own.split(",", -1)) {
      ListenerConfig listeners =
          ListenerConfig.DEFAULT.withPeerUrls(List.of(URI.create("https://" + address)));
      instances.add(
          ClusterInstance.start(
              JoinConfig.of(all).withSecret(SECRET),
              ServerConfig.DEFAULT.withListeners(listeners)));
    }
    instances.forEach(instance -> instance.ready().join());
  }

  private long answer(String command) throws InterruptedException, TimeoutException {
    return switch (command) {
      case "lock" -> lock();
      case "read" -> read();
      case "held" -> holds.stream().filter(Hold::isHeld).count();
      case "leader" -> clients.get(0).maintenance().status("local").join().isLeader() ? 1 : 0;
      case "tolerance" ->
          instances.get(0).failureTolerance().map(FailureTolerance::voters).orElse(0);
      default -> throw new IllegalArgumentException(command);
    };
  }

  private long lock() throws InterruptedException, TimeoutException {
    for (ClusterInstance instance : instances) {
      Client client = instance.newClient();
      clients.add(client);
      holds.add(
          Coordinator.of(client).lock("lock-" + UUID.randomUUID()).acquire(Duration.ofMinutes(1)));
    }
    return holds.size();
  }

  /** Returns how many instances get an answer from a leader. */
  private long read() {
    List<CompletableFuture<Boolean>> reads =
        clients.stream()
            .map(client -> client.kv().get("key").handle((found, failure) -> failure == null))
            .toList();
    return reads.stream().filter(CompletableFuture::join).count();
  }
}
