package io.cornerstone.server.sim;

import static io.cornerstone.testkit.simulation.internal.env.SimEvents.SECOND;
import static org.assertj.core.api.Assertions.assertThat;

import io.cornerstone.server.autopilot.discovery.Seeds;
import io.cornerstone.server.autopilot.local.RecoveryResult;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A recovery whose instance stops, or whose command loses its connection, after the decision. */
class ForcedStartTest {
  private static final List<String> URLS = List.of("http://a:1", "http://b:1", "http://c:1");

  private final Site site = new Site("ForcedStartTest", 1);
  private final Fleet fleet =
      new Fleet(
          site,
          new SimInstance.Settings("shop", "", 3, any -> new Seeds(URLS, true), Optional.empty()));

  private SimInstance stoppedSurvivor() {
    final List<SimInstance> all = URLS.stream().map(fleet::add).toList();
    all.forEach(SimInstance::start);
    site.await("the cluster", () -> all.stream().allMatch(SimInstance::isReady));
    all.forEach(one -> one.kill(false));
    return all.get(0);
  }

  @Test
  void onlyTheCommandThatHasCausedARecoveryIsToldOfIt() {
    final SimInstance survivor = stoppedSurvivor();
    survivor.start();
    site.await("its member", () -> survivor.member().isPresent());

    assertThat(text(survivor.recover())).startsWith("recovered");
    assertThat(text(survivor.repeatRecover())).startsWith("recovered");
    assertThat(text(survivor.recover())).startsWith("nothing to recover");
  }

  private String text(CompletableFuture<RecoveryResult> call) {
    site.await("the answer", call::isDone);
    return call.join().text();
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void aDecidedRecoveryUsesUpTheSetting(boolean crashes) {
    final SimInstance survivor = stoppedSurvivor();
    survivor.setForced(true);
    survivor.start();
    site.await("its member", () -> survivor.member().isPresent());
    survivor.stall("keeper-", 20 * SECOND); // It decides after 10 s.
    site.run(15 * SECOND);
    site.check(survivor.isRecovering(), "the request has ended already");

    if (crashes) {
      survivor.kill(true);
    } else {
      survivor.leave(() -> {});
      site.await("its stop", () -> !survivor.isUp());
    }
    survivor.start();

    for (int i = 0; i < 50; i++) {
      site.run(SECOND / 10);
      site.check(!survivor.isRecovering(), "the next start forces again");
    }
  }
}
