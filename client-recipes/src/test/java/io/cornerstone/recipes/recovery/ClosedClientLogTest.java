package io.cornerstone.recipes.recovery;

import static org.assertj.core.api.Assertions.assertThat;

import io.cornerstone.client.Bytes;
import io.cornerstone.client.EtcdException;
import io.cornerstone.protocol.StatusCode;
import io.cornerstone.recipes.TappedClient;
import io.cornerstone.recipes.group.Group;
import io.cornerstone.recipes.group.Membership;
import io.cornerstone.recipes.session.SessionKeeper;
import io.cornerstone.testkit.simulation.Simulation;
import java.time.Duration;
import org.junit.jupiter.api.Test;

class ClosedClientLogTest {
  @Test
  void aClientThatIsClosedBeforeItsSessionsNoticeItCausesNoStackTrace() {
    Simulation.run(
        1,
        world -> {
          TappedClient tapped = new TappedClient(world.cluster(1).newClient());
          var closed = new EtcdException(StatusCode.CANCELLED, null, "the client is closed");
          tapped.failNext("commit", closed);
          try (CapturedLog log = new CapturedLog()) {
            SessionKeeper keeper = SessionKeeper.start(tapped.client(), Duration.ofSeconds(10));
            Membership member = new Group(tapped.client(), "g").join(keeper, Bytes.EMPTY);
            world.await("a request", () -> tapped.calls.contains("commit"));
            world.advance(Duration.ofMillis(100));
            tapped.client().close();
            world.await(member.closeAsync());
            world.await(keeper.closeAsync());

            assertThat(log.lines("the client is closed")).isEmpty();
          }
        });
  }
}
