package io.cornerstone.recipes.usercode;

import static org.assertj.core.api.Assertions.assertThat;

import io.cornerstone.client.Registration;
import io.cornerstone.client.lease.LeaseState;
import io.cornerstone.internal.text.Log;
import io.cornerstone.recipes.internal.plumbing.ChangeListeners;
import io.cornerstone.recipes.lock.Mutex;
import io.cornerstone.recipes.recovery.CapturedLog;
import io.cornerstone.recipes.session.Session;
import io.cornerstone.testkit.simulation.Simulation;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** The listener is stuck as long as the test does not run the tasks. */
class StateListenersTest {
  private final List<Runnable> tasks = new ArrayList<>();
  private final List<Integer> seen = new ArrayList<>();
  private final ChangeListeners<Integer> listeners =
      new ChangeListeners<>(tasks::add, Log.of(getClass()), "a number");
  private final Registration listening = listeners.add(seen::add);

  @Test
  void aListenerThatIsFarBehindGetsTheNewestValuesInOrder() {
    try (CapturedLog log = new CapturedLog()) {
      IntStream.range(0, 1_500).forEach(listeners::report);
      assertThat(log.lines("a number is 1000 calls behind")).hasSize(1);
    }
    tasks.forEach(Runnable::run);
    assertThat(seen).isEqualTo(IntStream.range(500, 1_500).boxed().toList());
  }

  @Test
  void aRemovedListenerGetsNoWaitingValue() {
    listeners.report(1);
    listening.close();
    tasks.forEach(Runnable::run);
    assertThat(seen).isEmpty();
  }

  @Test
  void aLossThatARecipeNoticesFirstIsReportedAsALoss() {
    Simulation.run(
        1,
        world -> {
          var cluster = world.cluster(1);
          Session session = world.await(Session.open(cluster.newClient()));
          List<LeaseState> states = new ArrayList<>();
          session.onState(states::add);
          world.await(cluster.newClient().leases().revoke(session.leaseId()));
          var _ = new Mutex(session, "m").acquire();
          world.await("the last state", () -> !states.isEmpty());
          assertThat(states)
              .containsExactly(new LeaseState.Lost(LeaseState.LostCause.GONE_AT_SERVER));
        });
  }
}
