package io.cornerstone.recipes;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.cornerstone.client.Bytes;
import io.cornerstone.client.Client;
import io.cornerstone.client.codec.Codec;
import io.cornerstone.recipes.discovery.Service;
import io.cornerstone.recipes.group.Group;
import io.cornerstone.recipes.group.GroupListener;
import io.cornerstone.recipes.group.GroupMember;
import io.cornerstone.recipes.pubsub.Topic;
import io.cornerstone.recipes.session.SessionKeeper;
import io.cornerstone.recipes.sync.CountDown;
import io.cornerstone.recipes.sync.SharedValue;
import io.cornerstone.testkit.simulation.Simulation;
import io.cornerstone.testkit.simulation.World;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BiConsumer;
import org.junit.jupiter.api.Test;

/** Errors of user code and foreign values stop no recipe that follows keys. */
class ThrowingCallbacksTest {
  private static final Codec<String> PICKY =
      Codec.<String>of(
          text -> Bytes.of(text), bytes -> bytes.utf8().equals("bad") ? fail() : bytes.utf8());

  private static String fail() {
    throw new LinkageError("thrown by the test");
  }

  private static void run(BiConsumer<World, Client> test) {
    Simulation.run(1, world -> test.accept(world, world.cluster(1).newClient()));
  }

  @Test
  void aTopicDeliversTheNextMessage() {
    run((world, client) -> {
      Topic<String> topic = new Topic<>(client, "t", PICKY);
      List.of("bad", "a", "b").forEach(message -> world.await(topic.publish(message)));
      List<String> seen = new ArrayList<>();
      topic.subscribeFrom(
          1,
          (message, revision) -> {
            seen.add(message);
            fail();
          });
      world.await("both messages", () -> seen.equals(List.of("a", "b")));
    });
  }

  @Test
  void aViewLeavesAnInstanceOutAndCallsAllListeners() {
    run((world, client) -> {
      world.await(client.kv().put("s/1", "bad"));
      var view = world.await(new Service<>(client, "s", PICKY).discover().ready());
      List<String> seen = new ArrayList<>();
      view.listen(instances -> fail());
      view.listen(seen::addAll);
      world.await(client.kv().put("s/2", "good"));
      world.await("the instance", () -> seen.equals(List.of("good")));
    });
  }

  @Test
  void aGroupMakesTheRemainingCallsOfAChange() {
    run((world, client) -> {
      SessionKeeper keeper = SessionKeeper.start(client, Duration.ofSeconds(10));
      keeper.onSession(session -> fail());
      Group group = new Group(client, "g");
      world.await(client.kv().put("g/foreign", "x"));
      world.await(group.join(keeper, Bytes.EMPTY).joined());
      List<Integer> sizes = new ArrayList<>();
      group.follow(
          new GroupListener() {
            @Override
            public void onJoined(GroupMember member) {
              fail();
            }

            @Override
            public void onMembers(List<GroupMember> members) {
              sizes.add(members.size());
              fail();
            }
          });
      world.await("the first member", () -> sizes.contains(1));
      group.join(keeper, Bytes.EMPTY);
      world.await("the second member", () -> sizes.contains(2));
    });
  }

  @Test
  void aLatchWaitsOnPastAForeignValue() {
    run((world, client) -> {
      world.await(client.kv().put("l", "no number"));
      var waiting = new CountDown(client, "l").await();
      world.advance(Duration.ofSeconds(1));
      assertThat(waiting).isNotDone();
      world.await(client.kv().put("l", "0"));
      world.await(waiting);
    });
  }

  @Test
  void aSharedValueReportsTheErrorToItsCaller() {
    run((world, client) -> {
      SharedValue<String> value = new SharedValue<>(client, "v", PICKY);
      var failed = value.update(present -> fail());
      world.await("the failure", failed::isDone);
      assertThatThrownBy(failed::join).hasCauseInstanceOf(LinkageError.class);
      assertThat(world.await(value.update(present -> "good"))).isEqualTo("good");
    });
  }
}
