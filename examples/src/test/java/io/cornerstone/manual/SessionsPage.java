package io.cornerstone.manual;

import io.cornerstone.client.Bytes;
import io.cornerstone.client.codec.Codec;
import io.cornerstone.recipes.CoordinatedEntry;
import io.cornerstone.recipes.session.EphemeralKey;
import io.cornerstone.recipes.session.Session;
import io.cornerstone.recipes.session.SessionKeeper;
import java.time.Duration;
import java.util.concurrent.TimeUnit;

/** The code of {@code docs/recipes/sessions.md}. */
@SuppressWarnings("UnusedVariable")
abstract class SessionsPage extends Surroundings {
  void withCoordinator() throws Exception {
    CoordinatedEntry<String> status =
        coordinator.ephemeralKey("hosts/host-1", Codec.UTF8, "starting");
    status.update("ready");
  }

  void example() throws Exception {
    SessionKeeper sessions = SessionKeeper.start(client, Duration.ofSeconds(10));
    EphemeralKey status = EphemeralKey.start(sessions, "hosts/host-1", Bytes.of("starting"));
    status.update(Bytes.of("ready")).join();
    Session session = sessions.session().get(30, TimeUnit.SECONDS);
    session.close();
  }
}
