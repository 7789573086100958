package io.cornerstone.recipes.pubsub;

import static org.assertj.core.api.Assertions.assertThat;

import io.cornerstone.client.Client;
import io.cornerstone.client.codec.Codec;
import io.cornerstone.client.watch.WatchEnd;
import io.cornerstone.testkit.simulation.SimulatedCluster;
import io.cornerstone.testkit.simulation.SimulatedProcess;
import io.cornerstone.testkit.simulation.Simulation;
import io.cornerstone.testkit.simulation.World;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

class TopicSimulationTest {
  private static final class Scene implements Topic.Subscriber<String> {
    final List<String> messages = new ArrayList<>();
    final CompletableFuture<WatchEnd> end = new CompletableFuture<>();
    final World world;
    final SimulatedCluster cluster;
    final SimulatedProcess reader;
    final Client admin;
    final Topic<String> topic;

    Scene(World world) {
      this.world = world;
      cluster = world.cluster(1);
      reader = world.process("reader");
      admin = cluster.newClient();
      topic = new Topic<>(reader.connect(cluster), "news", Codec.UTF8);
    }

    void publish(String message) {
      world.await(admin.kv().put("news", message));
    }

    void subscribe() {
      topic.subscribe(this);
      world.advance(Duration.ofSeconds(3));
    }

    void compactWhileAway(String... published) {
      world.advance(Duration.ofSeconds(1));
      world.isolate(reader);
      cluster.members().get(0).stop();
      cluster.members().get(0).restart();
      cluster.awaitReady();
      world.advance(Duration.ofSeconds(1));
      List.of(published).forEach(this::publish);
      world.await(admin.kv().put("other", "1"));
      world.await(admin.kv().put("other", "2"));
      world.await(admin.kv().compact(world.await(admin.kv().put("other", "3")).revision()));
      world.heal();
      world.advance(Duration.ofSeconds(40));
    }

    void expect(String... expected) {
      world.await("the messages", () -> messages.size() >= expected.length || end.isDone());
      assertThat(messages).containsExactly(expected);
    }

    @Override
    public void onMessage(String message, long revision) {
      messages.add(message);
    }

    @Override
    public void onEnded(WatchEnd last) {
      end.complete(last);
    }
  }

  @Test
  void survivesCompactionsThatTookNoMessage() {
    Simulation.run(
        1,
        world -> {
          Scene scene = new Scene(world);
          scene.subscribe();
          scene.compactWhileAway();
          scene.publish("a");
          scene.compactWhileAway();
          scene.compactWhileAway("b"); // The key still has this one.
          scene.publish("c");
          scene.expect("a", "b", "c");
        });
  }

  @Test
  void endsIfACompactionTookAMessage() {
    Simulation.run(
        1,
        world -> {
          Scene scene = new Scene(world);
          scene.publish("before the subscription");
          scene.subscribe();
          scene.compactWhileAway();
          assertThat(scene.end).isNotDone();
          scene.compactWhileAway("a", "b");
          assertThat(world.await(scene.end)).isInstanceOf(WatchEnd.Compacted.class);
          assertThat(scene.messages).isEmpty();
        });
  }

  @Test
  void deliversWhatIsPublishedRightAfterTheSubscriptionAndNothingEarlier() {
    Simulation.run(
        8,
        world -> {
          Scene scene = new Scene(world);
          world.await(scene.topic.publish("early"));
          scene.topic.subscribe(scene);
          world.await(scene.topic.publish("a"));
          world.await(scene.topic.publish("b"));
          scene.expect("a", "b");
        });
  }
}
