package io.cornerstone.recipes.recovery;

import static org.assertj.core.api.Assertions.assertThat;

import io.cornerstone.client.ClientConfig;
import io.cornerstone.client.codec.Codec;
import io.cornerstone.recipes.queue.WorkQueue;
import io.cornerstone.recipes.queue.Worker;
import io.cornerstone.recipes.session.SessionKeeper;
import io.cornerstone.testkit.simulation.Simulation;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class WorkerLogTest {
  private static final Duration TTL = Duration.ofSeconds(60);

  @Test
  void aWorkerStopsTryingWhenNoSessionWillFollow() {
    Simulation.run(
        1,
        world -> {
          SessionKeeper sessions = SessionKeeper.start(world.cluster(1).newClient(), TTL);
          var worker =
              Worker.start(new WorkQueue<>(sessions, "q", Codec.UTF8), 2, item -> List.of());
          world.advance(Duration.ofSeconds(3));
          world.await(sessions.closeAsync());
          world.advance(Duration.ofSeconds(1));

          try (CapturedLog log = new CapturedLog()) {
            world.advance(Duration.ofSeconds(6));
            assertThat(log.lines("no item can be taken")).isEmpty();
          }
          world.await(worker.closeAsync());
        });
  }

  /** The handler is never run, and the call timeout is short because the close waits for it. */
  @Test
  void aCloseThatGivesUpSaysSo() {
    Simulation.run(
        1,
        world -> {
          var cluster = world.cluster(1);
          cluster.awaitReady();
          SessionKeeper sessions =
              SessionKeeper.start(
                  world
                      .process("worker")
                      .connect(
                          cluster, ClientConfig.DEFAULT.withCallTimeout(Duration.ofMillis(200))),
                  TTL);
          WorkQueue<String> queue = new WorkQueue<>(sessions, "q", Codec.UTF8);
          List<Runnable> handlers = new ArrayList<>();
          Worker<String> worker = Worker.start(queue, 1, handlers::add, item -> List.of());
          world.await(queue.put("job"));
          world.await("a handler", () -> !handlers.isEmpty());

          try (CapturedLog log = new CapturedLog()) {
            worker.close();
            assertThat(log.lines("1 of its items are still in progress")).hasSize(1);
          }
        });
  }
}
