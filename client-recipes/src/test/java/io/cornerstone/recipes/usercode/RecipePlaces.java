package io.cornerstone.recipes.usercode;

import static io.cornerstone.recipes.usercode.Trial.PATIENCE;
import static io.cornerstone.recipes.usercode.Trial.await;
import static org.assertj.core.api.Assertions.assertThat;

import io.cornerstone.client.Bytes;
import io.cornerstone.client.codec.Codec;
import io.cornerstone.client.observe.RecipeObserver;
import io.cornerstone.recipes.Hold;
import io.cornerstone.recipes.election.Election;
import io.cornerstone.recipes.lock.Mutex;
import io.cornerstone.recipes.session.Session;
import io.cornerstone.recipes.sync.SharedValue;
import java.time.Duration;
import java.util.List;

/** Where the recipes call listeners, codecs and functions of the user. */
final class RecipePlaces {
  static final List<Place> ALL =
      List.of(
          new Place("config listener", RecipePlaces::configListener),
          new Place("config codec", RecipePlaces::configCodec),
          new Place("service listener", RecipePlaces::serviceListener),
          new Place("service codec", RecipePlaces::serviceCodec),
          new Place("balancer", RecipePlaces::balancer),
          new Place("topic listener", RecipePlaces::topicListener),
          new Place("topic codec", RecipePlaces::topicCodec),
          new Place("group listener", RecipePlaces::groupListener),
          new Place("leader change listener", RecipePlaces::leaderChangeListener),
          new Place("election observer", RecipePlaces::electionObserver),
          new Place("session state listener", RecipePlaces::sessionStateListener),
          new Place("session end listener", RecipePlaces::sessionEndListener),
          new Place("new session listener", RecipePlaces::newSessionListener),
          new Place("loss listener", RecipePlaces::lossListener),
          new Place("release request listener", RecipePlaces::releaseRequestListener),
          new Place("shared value function", RecipePlaces::sharedValueFunction),
          new Place("encoder", RecipePlaces::encoder),
          new Place("recipe observer", RecipePlaces::recipeObserver));

  private RecipePlaces() {}

  private static void configListener(Trial trial) throws Exception {
    var config = trial.coordinator.config(trial.key, Codec.UTF8, "none");
    config.onChange(trial::listen);
    config.onChange(value -> trial.note("other " + value));
    trial.put("first");
    trial.checkOthers();
    trial.put("second");
    trial.awaitReceived("other second");
    assertThat(config.get()).isEqualTo("second");
    trial.release();
    trial.awaitReceived("second");
  }

  private static void configCodec(Trial trial) throws Exception {
    trial.coordinator.config(trial.key, trial.codec(), "none").onChange(trial::note);
    trial.checkNextValueArrives(trial::put);
  }

  private static void serviceListener(Trial trial) throws Exception {
    var service = trial.coordinator.service(trial.key, Codec.UTF8);
    service.onChange(all -> trial.listen(all.size()));
    service.onChange(all -> trial.note("other " + all.size()));
    addInstance(trial, "a:1");
    trial.checkOthers();
    addInstance(trial, "b:1");
    trial.awaitReceived("other 2");
    trial.release();
    trial.awaitReceived(2);
  }

  private static void serviceCodec(Trial trial) throws Exception {
    var service = trial.coordinator.service(trial.key, trial.codec());
    service.onChange(all -> all.forEach(trial::note));
    trial.checkNextValueArrives(address -> addInstance(trial, address));
  }

  private static void balancer(Trial trial) throws Exception {
    addInstance(trial, "a:1");
    var service = trial.coordinator.service(trial.key, Codec.UTF8);
    trial.checkOutcome(trial.onOwnThread(() -> service.choose(all -> trial.pass(0))));
  }

  private static void topicListener(Trial trial) throws Exception {
    var topic = trial.coordinator.topic(trial.key, Codec.UTF8);
    topic.onMessage(trial::listen);
    trial.checkNextValueArrives(topic::publish);
  }

  private static void topicCodec(Trial trial) throws Exception {
    var topic = trial.coordinator.topic(trial.key, trial.codec());
    topic.onMessage(trial::note);
    trial.checkNextValueArrives(topic::publish);
  }

  private static void groupListener(Trial trial) throws Exception {
    var group = trial.coordinator.group(trial.key);
    group.onChange(members -> members.forEach(member -> trial.listen(member.value().utf8())));
    trial.checkNextValueArrives(value -> group.join(Bytes.of(value)));
  }

  private static void leaderChangeListener(Trial trial) throws Exception {
    trial.coordinator.onLeaderChange(trial.key, leader -> trial.listen(leader.isPresent()));
    trial.checkOthersAndRelease();
    await(new Election(trial.client, trial.key).campaign(openSession(trial), "x"));
    trial.awaitReceived(true);
  }

  private static void electionObserver(Trial trial) throws Exception {
    Election election = new Election(trial.client, trial.key);
    trial.own(election.observe(leader -> trial.listen(leader.isPresent())));
    trial.checkOthersAndRelease();
    await(election.campaign(openSession(trial), "x"));
    trial.awaitReceived(true);
  }

  private static void sessionStateListener(Trial trial) throws Exception {
    Session session = openSession(trial);
    session.onState(trial::listen);
    checkHoldEndsWith(session, trial);
  }

  private static void sessionEndListener(Trial trial) throws Exception {
    Session session = openSession(trial);
    session.onEnded(trial::listen);
    checkHoldEndsWith(session, trial);
  }

  private static void newSessionListener(Trial trial) throws Exception {
    trial.coordinator.sessions().onSession(trial::listen);
    trial.coordinator.sessions().onSession(session -> trial.note("other"));
    trial.checkOthers();
    trial.awaitReceived("other");
  }

  private static void lossListener(Trial trial) throws Exception {
    Session session = openSession(trial);
    await(new Mutex(session, "first/" + trial.key).acquire()).onLost(trial::listen);
    checkHoldEndsWith(session, trial);
  }

  private static void releaseRequestListener(Trial trial) throws Exception {
    Hold hold = await(new Mutex(openSession(trial), trial.key).acquire());
    hold.onReleaseRequested(trial::listen);
    var request =
        new Mutex(openSession(trial), trial.key).requestRelease("test", Duration.ofMinutes(5));
    trial.checkOthers();
    await(hold.release());
    await(request);
  }

  private static void sharedValueFunction(Trial trial) throws Exception {
    var value = new SharedValue<>(trial.client, trial.key, Codec.UTF8);
    trial.checkOutcome(trial.onOwnThread(() -> await(value.update(present -> trial.pass("x")))));
  }

  private static void encoder(Trial trial) throws Exception {
    Codec<String> codec = Codec.of(text -> Bytes.of(trial.pass(text)), Bytes::utf8);
    trial.checkOutcome(
        trial.onOwnThread(() -> trial.coordinator.ephemeralKey(trial.key, codec, "x")));
    if (trial.isThrowing()) {
      trial.coordinator.topic(trial.key, codec).publish("The name is free again.");
    }
  }

  private static void recipeObserver(Trial trial) throws Exception {
    trial.own(
        trial.client.observe(
            new RecipeObserver() {
              @Override
              public void holdBegan(String kind, String name) {
                trial.listen(name);
              }
            }));
    trial.checkNextValueArrives(name -> trial.coordinator.lock(name).run(PATIENCE, hold -> {}));
  }

  private static void addInstance(Trial trial, String address) {
    await(trial.client.kv().put(trial.key + "/" + address, address));
  }

  private static Session openSession(Trial trial) {
    return trial.own(await(Session.open(trial.client)));
  }

  private static void checkHoldEndsWith(Session session, Trial trial) throws Exception {
    Hold hold = await(new Mutex(session, trial.key).acquire());
    hold.onLost(cause -> trial.note("lost"));
    session.detach();
    trial.checkOthers();
    trial.awaitReceived("lost");
    await(session.ended());
  }
}
