package io.cornerstone.recipes.badday;

import static io.cornerstone.client.codec.Codec.UTF8;
import static io.cornerstone.recipes.badday.Row.NAME;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.cornerstone.client.Bytes;
import io.cornerstone.client.EtcdException;
import io.cornerstone.client.Registration;
import io.cornerstone.client.watch.WatchEnd;
import io.cornerstone.recipes.CoordinatedConfig;
import io.cornerstone.recipes.CoordinatedGroup;
import io.cornerstone.recipes.CoordinatedService;
import io.cornerstone.recipes.group.GroupListener;
import io.cornerstone.recipes.group.GroupMember;
import io.cornerstone.recipes.pubsub.Topic;
import io.cornerstone.testkit.simulation.Simulation;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** The exact calls that listeners get around refusals, gaps and their start. */
class FollowersSimulationTest {
  private final List<String> calls = new ArrayList<>();

  private interface Script {
    void run(Site site, Instance app, Instance peer) throws Exception;
  }

  private void run(boolean hasAccessControl, Script script) {
    Simulation.run(
        1,
        world -> {
          calls.clear();
          Site site = new Site(world, hasAccessControl);
          script.run(
              site, new Instance(site, "app", "app", 0), new Instance(site, "peer", "root", 0));
        });
  }

  private static void put(Site site, String... values) {
    List.of(values).forEach(value -> site.world.await(site.admin.kv().put(NAME, value)));
  }

  @Test
  void followReportsTheCurrentValueAndEachChangeOnce() {
    run(
        false,
        (site, app, peer) -> {
          put(site, "0");
          CoordinatedConfig<String> config = app.coordinator.config(NAME, UTF8, "default");
          List<List<String>> seen = new ArrayList<>();
          List<String> values = new ArrayList<>(List.of("0"));
          config.onChange(calls::add);
          for (int i = 1; i <= 10; i++) {
            values.add("" + i);
            put(site, "" + i); // Its event may still be on its way.
            List<String> own = new ArrayList<>();
            seen.add(own);
            config.follow(own::add);
          }
          site.pass(1);
          assertThat(calls).isEqualTo(values.subList(1, 11));
          assertThat(seen)
              .allSatisfy(own ->
                  assertThat(own).isNotEmpty().isEqualTo(values.subList(11 - own.size(), 11)));
        });
  }

  @Test
  void followStartsWithTheDefaultInAnOutageAndEndsWithItsClose() {
    run(
        false,
        (site, app, peer) -> {
          site.disconnect(app);
          Registration following = app.coordinator.config(NAME, UTF8, "default").follow(calls::add);
          site.pass(1);
          assertThat(calls).containsExactly("default");
          site.world.heal();
          site.pass(20);
          put(site, "set");
          site.pass(1);
          following.close();
          put(site, "late");
          site.pass(1);
          assertThat(calls).containsExactly("default", "set");
        });
  }

  @Test
  void aServiceKeepsItsInstancesDuringARefusalAndReportsOnlyChanges() {
    run(
        true,
        (site, app, peer) -> {
          var instance = peer.coordinator.service(NAME, UTF8).register("a");
          CoordinatedService<String> service = app.coordinator.service(NAME, UTF8);
          service.follow(all -> calls.add("follow " + all));
          service.onChange(all -> calls.add("onChange " + all));
          for (boolean isLast : List.of(false, true)) {
            site.revoke();
            site.pass(1);
            if (isLast) {
              instance.close();
            }
            site.pass(3);
            assertThat(service.instances()).containsExactly("a");
            site.grant();
            site.pass(10);
          }
          assertThat(service.instances()).isEmpty();
          assertThat(calls).containsExactlyInAnyOrder("follow [a]", "follow []", "onChange []");
        });
  }

  @Test
  void aGroupReportsTheChangesDuringARefusalTogether() {
    run(
        true,
        (site, app, peer) -> {
          CoordinatedGroup group = peer.coordinator.group(NAME);
          group.join(Bytes.of("stays"));
          var leaving = group.join(Bytes.of("leaves"));
          var changing = group.join(Bytes.of("old"));
          app.coordinator.group(NAME).onChange(new Recorder());
          site.pass(1);
          calls.clear();
          site.revoke();
          site.pass(1);
          leaving.close();
          changing.update(Bytes.of("new"));
          group.join(Bytes.of("joins"));
          site.pass(3);
          site.grant();
          site.pass(10);
          assertThat(calls)
              .containsExactly("left leaves", "changed new", "joined joins", "3 members");
        });
  }

  @Test
  void aTopicDeliversEachMessageOfARefusalOnceAndTheNewestOfAGap() {
    run(
        true,
        (site, app, peer) -> {
          put(site, "earlier");
          app.coordinator.topic(NAME, UTF8).onMessage(calls::add);
          put(site, "a");
          site.pass(1);
          site.revoke();
          site.pass(1);
          put(site, "b", "c");
          site.grant();
          site.pass(10);
          for (List<String> missed :
              List.of(List.<String>of(), List.of("lost", "d"), List.of("e"))) {
            site.revoke();
            site.pass(1);
            missed.forEach(message -> put(site, message));
            site.compactAndReconnect();
            site.grant();
            site.pass(10);
          }
          put(site, "f");
          site.pass(1);
          assertThat(calls).containsExactly("a", "b", "c", "d", "e", "f");
        });
  }

  @Test
  void aRefusalAtTheStartOrOfAnAsynchronousRecipeIsFinal() {
    run(
        true,
        (site, app, peer) -> {
          var view = app.coordinator.service(NAME, UTF8).async().discover();
          app.coordinator.group(NAME).async().follow(new Recorder());
          app.coordinator.topic(NAME, UTF8).async().subscribe(new Recorder());
          site.pass(1);
          calls.clear();
          site.revoke();
          site.pass(1);
          app.coordinator.group(NAME).onChange(new Recorder());
          assertThatThrownBy(() -> app.coordinator.service(NAME, UTF8))
              .isInstanceOf(EtcdException.class);
          assertThatThrownBy(() -> app.coordinator.config(NAME, UTF8, ""))
              .isInstanceOf(EtcdException.class);
          assertThatThrownBy(() -> app.coordinator.topic(NAME, UTF8).onMessage(calls::add))
              .isInstanceOf(EtcdException.class);
          site.grant();
          site.pass(10);
          peer.coordinator.group(NAME).join(Bytes.EMPTY);
          put(site, "message");
          site.pass(1);
          assertThat(view.ended()).isCompletedExceptionally();
          assertThat(calls).containsExactly("ended", "ended", "ended");
        });
  }

  private final class Recorder implements GroupListener, Topic.Subscriber<String> {
    @Override
    public void onMembers(List<GroupMember> members) {
      calls.add(members.size() + " members");
    }

    @Override
    public void onJoined(GroupMember member) {
      calls.add("joined " + member.value().utf8());
    }

    @Override
    public void onChanged(GroupMember member) {
      calls.add("changed " + member.value().utf8());
    }

    @Override
    public void onLeft(GroupMember member) {
      calls.add("left " + member.value().utf8());
    }

    @Override
    public void onMessage(String message, long revision) {
      calls.add(message);
    }

    @Override
    public void onEnded(EtcdException cause) {
      calls.add("ended");
    }

    @Override
    public void onEnded(WatchEnd end) {
      calls.add("ended");
    }
  }
}
