package io.cornerstone.server.boot.instance;

import io.cornerstone.client.Client;
import io.cornerstone.client.ClientConfig;
import io.cornerstone.server.FreePorts;
import io.cornerstone.server.JoinConfig;
import io.cornerstone.server.RaftConfig;
import io.cornerstone.server.ServerConfig;
import io.cornerstone.server.Waits;
import io.cornerstone.server.instance.SeedLookup;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.function.IntFunction;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AfterEach;

/** Instances in this JVM, named m0, m1 and so on, on real ports and on disks with hooks. */
abstract class RunningInstances {
  static final Duration DEADLINE = Duration.ofSeconds(60);
  static final RaftConfig FAST =
      RaftConfig.DEFAULT.withTiming(Duration.ofMillis(30), Duration.ofMillis(300));

  record Instance(String name, InstanceRun run, HookedDisk disk, Client client) {}

  final List<Integer> ports = FreePorts.some(4);
  final List<Instance> all = new ArrayList<>();

  @AfterEach
  void stop() {
    all.forEach(one -> one.disk().set((operation, path) -> {}));
    all.forEach(one -> one.client().close());
    all.forEach(one -> one.run().kill());
  }

  JoinConfig join(int voters) {
    return JoinConfig.of(
            ports.subList(0, voters).stream()
                .map(port -> "127.0.0.1:" + port)
                .toArray(String[]::new))
        .withVoters(voters);
  }

  /** Starts more instances, and waits until they are ready. */
  void start(int count, JoinConfig join, IntFunction<ServerConfig> config) {
    for (int i = 0; i < count; i++) {
      add(join, config.apply(all.size()), new HookedDisk());
    }
    all.forEach(one -> get(one.run().ready()));
  }

  Instance add(JoinConfig join, ServerConfig config, HookedDisk disk) {
    final String name = "m" + all.size();
    final InstanceRun run =
        InstanceRun.start(join, config.withName(name), SeedLookup.Resolver.SYSTEM, disk.disk());
    final Client client =
        run.newClient(ClientConfig.DEFAULT.withCallTimeout(Duration.ofSeconds(5)));
    all.add(new Instance(name, run, disk, client));
    return all.getLast();
  }

  /** Repeats a write until it is acknowledged. */
  static void put(Instance at, String key) {
    Waits.until("a write", DEADLINE, () -> succeeds(at.client().kv().put(key, "value")));
  }

  static long count(Instance at, String key) {
    Waits.until("a read", DEADLINE, () -> succeeds(at.client().kv().get(key)));
    return get(at.client().kv().get(key)).count();
  }

  /** Returns the ids of the voters by name, and that of a learner; empty without an answer. */
  static Map<String, Long> voters(Instance at) {
    return get(
        at.client()
            .cluster()
            .memberList()
            .thenApply(list ->
                list.members().stream()
                    .collect(
                        Collectors.toMap(
                            one -> one.isLearner() ? "learner" : one.name(), one -> one.id())))
            .exceptionally(failure -> Map.of()));
  }

  static boolean succeeds(CompletableFuture<?> call) {
    return get(call.handle((result, failure) -> failure == null));
  }

  static <T> T get(CompletableFuture<T> future) {
    return Waits.get(future, DEADLINE);
  }
}
