package io.cornerstone.recipes.restore;

import static org.assertj.core.api.Assertions.assertThat;

import io.cornerstone.client.Client;
import io.cornerstone.client.EtcdException;
import io.cornerstone.client.codec.Codec;
import io.cornerstone.client.watch.WatchEnd;
import io.cornerstone.protocol.StatusCode;
import io.cornerstone.recipes.Coordinator;
import io.cornerstone.recipes.TappedClient;
import io.cornerstone.recipes.pubsub.Topic;
import io.cornerstone.testkit.simulation.SimulatedBackup;
import io.cornerstone.testkit.simulation.SimulatedCluster;
import io.cornerstone.testkit.simulation.SimulatedProcess;
import io.cornerstone.testkit.simulation.Simulation;
import io.cornerstone.testkit.simulation.World;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The listeners of a topic after a reconnection, in the same history and in another one. */
class ReconnectedTopicSimulationTest {
  private static final Duration SETTLED = Duration.ofSeconds(30);

  /** More revisions than any first history has. */
  private static final int MANY = 30;

  private interface Script {
    void run(Scene scene) throws Exception;
  }

  private static final class Scene implements Topic.Subscriber<String> {
    final List<String> calls = new ArrayList<>();
    final World world;
    final SimulatedCluster cluster;
    final SimulatedProcess process;
    final TappedClient app;
    final Topic<String> topic;
    Client admin;

    Scene(World world) {
      this.world = world;
      cluster = world.cluster(1);
      process = world.process("app");
      app = new TappedClient(process.connect(cluster));
      topic = new Topic<>(app.client(), "news", Codec.UTF8);
      admin = cluster.newClient();
    }

    void listen() throws InterruptedException {
      Coordinator.of(app.client()).topic("news", Codec.UTF8).onMessage(calls::add);
      world.advance(SETTLED);
    }

    void publish(String message) {
      world.await(admin.kv().put("news", message));
      world.advance(Duration.ofSeconds(1));
    }

    void writeElsewhere(int times) {
      for (int i = 0; i < times; i++) {
        world.await(admin.kv().put("elsewhere", "x"));
      }
    }

    void compact() {
      world.await(admin.kv().compact(world.await(admin.kv().get("news")).revision()));
    }

    void replaceHistory(Runnable disaster, Runnable writes) {
      world.advance(SETTLED);
      world.isolate(process);
      disaster.run();
      cluster.awaitReady();
      admin = cluster.newClient();
      writes.run();
      world.heal();
      world.advance(SETTLED);
    }

    /** The application reconnects only after the new history has passed the old revision. */
    void wipeAndPublish(String... messages) {
      replaceHistory(
          cluster::wipeAll,
          () -> {
            List.of(messages).forEach(this::publish);
            writeElsewhere(MANY);
          });
    }

    void reconnect() {
      world.breakConnections(cluster.members().get(0));
      world.advance(SETTLED);
    }

    void expectAndThenLaterOnes(String... expected) {
      assertThat(calls).containsExactly(expected);
      calls.clear();
      publish("later");
      world.advance(SETTLED);
      assertThat(calls).containsExactly("later");
    }

    @Override
    public void onMessage(String message, long revision) {
      calls.add(message);
    }

    @Override
    public void onEnded(WatchEnd end) {
      boolean isHistoryChange = end instanceof WatchEnd.Refused why && why.isHistoryChange();
      calls.add(isHistoryChange ? "another history" : end.toString());
    }
  }

  private static void run(Script script) {
    Simulation.run(1, world -> script.run(new Scene(world)));
  }

  @ParameterizedTest
  @CsvSource({"0,false", "30,false", "0,true", "30,true"})
  void aListenerGetsAMessageAmongTheRevisionsThatItHasPassed(int writes, boolean compacts) {
    run(scene -> {
      scene.writeElsewhere(10);
      scene.listen();

      scene.replaceHistory(
          scene.cluster::wipeAll,
          () -> {
            scene.publish("new");
            scene.writeElsewhere(writes);
            if (compacts) {
              scene.compact();
            }
          });

      scene.expectAndThenLaterOnes("new");
    });
  }

  @Test
  void aListenerGetsAnotherMessageWithTheSameRevision() {
    run(scene -> {
      scene.listen();
      scene.publish("old");
      scene.app.failNext("get", new EtcdException(StatusCode.UNAVAILABLE, null, "no leader"));
      scene.wipeAndPublish("new");
      scene.expectAndThenLaterOnes("old", "new");
    });
  }

  @Test
  void aListenerLosesNoMessageThatTheWatcherStillReaches() {
    run(scene -> {
      scene.listen();
      scene.publish("old");
      scene.wipeAndPublish("a", "b", "c", "d");
      assertThat(scene.calls.stream().distinct()).containsExactly("old", "b", "c", "d");
      assertThat(scene.calls).hasSizeBetween(4, 5).endsWith("d");
    });
  }

  @ParameterizedTest
  @ValueSource(ints = {0, MANY})
  void aRestoreThatKeepsTheLastMessageRepeatsNothing(int writes) {
    run(scene -> {
      scene.listen();
      scene.publish("a");
      SimulatedBackup backup = scene.cluster.backup();
      scene.writeElsewhere(5);
      scene.replaceHistory(() -> scene.cluster.restore(backup), () -> scene.writeElsewhere(writes));
      scene.expectAndThenLaterOnes("a");
    });
  }

  @Test
  void aRestoreThatLacksTheLastMessageRepeatsOne() {
    run(scene -> {
      scene.listen();
      scene.publish("a");
      scene.publish("b");
      SimulatedBackup backup = scene.cluster.backup();
      scene.publish("c");
      scene.replaceHistory(() -> scene.cluster.restore(backup), () -> scene.writeElsewhere(MANY));
      scene.expectAndThenLaterOnes("a", "b", "c", "b");
    });
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 10})
  void aReconnectionCostsOneReadAndRepeatsNothing(int reconnections) {
    run(scene -> {
      scene.publish("before the start");
      scene.listen();
      scene.app.calls.clear();
      List<String> published = new ArrayList<>();
      for (int i = 0; i < reconnections; i++) {
        scene.world.breakConnections(scene.cluster.members().get(0));
        scene.world.advance(Duration.ofMillis(10L * i));
        scene.admin = scene.cluster.newClient();
        published.add("message " + i);
        scene.publish(published.getLast());
        scene.world.advance(SETTLED);
      }
      assertThat(scene.calls).isEqualTo(published);
      assertThat(Collections.frequency(scene.app.calls, "get")).isEqualTo(reconnections);
    });
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void aSubscriptionEndsIfItHasMissedAMessage(boolean hasRevision) {
    run(scene -> {
      scene.writeElsewhere(10);
      var _ = hasRevision ? scene.topic.subscribeFrom(2, scene) : scene.topic.subscribe(scene);
      scene.world.advance(SETTLED);
      scene.writeElsewhere(10);
      scene.world.advance(SETTLED);
      scene.reconnect();
      assertThat(scene.calls).isEmpty();

      scene.wipeAndPublish("new");
      // A watcher passes over revisions only if the server has reported its progress.
      String orIfNotPassed = hasRevision ? "new" : "another history";
      assertThat(scene.calls).singleElement().isIn("another history", orIfNotPassed);
    });
  }

  @Test
  void aSubscriptionContinuesIfTheNewHistoryHasNoMessage() {
    run(scene -> {
      var _ = scene.topic.subscribeFrom(1, scene);
      scene.publish("old");
      scene.wipeAndPublish();
      scene.expectAndThenLaterOnes("old");
    });
  }

  @Test
  void aSubscriptionFromAFutureRevisionSurvivesAReconnection() {
    run(scene -> {
      var _ = scene.topic.subscribeFrom(10, scene);
      scene.publish("too early");
      scene.world.advance(SETTLED);
      scene.reconnect();
      scene.writeElsewhere(10);
      scene.expectAndThenLaterOnes();
    });
  }
}
