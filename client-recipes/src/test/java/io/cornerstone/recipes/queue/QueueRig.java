package io.cornerstone.recipes.queue;

import static org.assertj.core.api.Assertions.assertThat;

import io.cornerstone.client.Client;
import io.cornerstone.client.IndeterminateException;
import io.cornerstone.client.KeyRange;
import io.cornerstone.client.codec.Codec;
import io.cornerstone.protocol.StatusCode;
import io.cornerstone.recipes.TappedClient;
import io.cornerstone.recipes.internal.plumbing.Failures;
import io.cornerstone.recipes.session.SessionKeeper;
import io.cornerstone.testkit.simulation.Simulation;
import io.cornerstone.testkit.simulation.World;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;

/** The queue {@code q} in a simulation, on a client whose requests can be held and counted. */
final class QueueRig {
  private static final Duration TTL = Duration.ofSeconds(60);

  final Client client;
  final TappedClient tapped;
  final SessionKeeper sessions;
  final WorkQueue<String> queue;
  final World world;
  private final QueueOptions options;

  private QueueRig(World world, QueueOptions options) {
    this.world = world;
    this.options = options;
    client = world.cluster(1).newClient();
    tapped = new TappedClient(client);
    sessions = SessionKeeper.start(tapped.client(), TTL);
    queue = new WorkQueue<>(sessions, "q", Codec.UTF8, options);
    settle();
  }

  static void run(Consumer<QueueRig> test) {
    run(QueueOptions.DEFAULT, test);
  }

  static void run(QueueOptions options, Consumer<QueueRig> test) {
    Simulation.run(1, world -> test.accept(new QueueRig(world, options)));
  }

  static IndeterminateException lost() {
    return new IndeterminateException(StatusCode.UNAVAILABLE, null, "connection lost");
  }

  /** The same queue in another session, whose requests are not tapped. */
  WorkQueue<String> other() {
    return new WorkQueue<>(SessionKeeper.start(client, TTL), "q", Codec.UTF8, options);
  }

  void startWorker(Worker.Handler<String> handler) {
    var _ = Worker.start(queue, 1, Runnable::run, handler);
  }

  <T> T await(CompletableFuture<T> future) {
    return world.await(future);
  }

  /** Lets all happen that is not held back. */
  void settle() {
    world.advance(Duration.ofSeconds(3));
  }

  Throwable failureOf(CompletableFuture<?> future) {
    settle();
    assertThat(future).isCompletedExceptionally();
    return future.handle((result, failure) -> Failures.unwrap(failure)).join();
  }

  long commits() {
    return tapped.calls.stream().filter("commit"::equals).count();
  }

  /** Takes and acknowledges all items, and returns their payloads. */
  List<String> drain() {
    List<String> payloads = new ArrayList<>();
    for (var item = await(queue.tryTake()); item.isPresent(); item = await(queue.tryTake())) {
      payloads.add(item.get().payload());
      await(item.get().ack());
    }
    return payloads;
  }

  /** The keys that belong to items. */
  List<String> itemKeys() {
    return await(client.kv().get(KeyRange.prefix("q/"))).kvs().stream()
        .map(kv -> kv.key().utf8())
        .filter(key -> key.matches("q/(body|dead|later|ready|taken|unique|last-error)/.*"))
        .toList();
  }
}
