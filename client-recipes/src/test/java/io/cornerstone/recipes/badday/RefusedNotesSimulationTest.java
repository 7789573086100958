package io.cornerstone.recipes.badday;

import static org.assertj.core.api.Assertions.assertThat;

import io.cornerstone.client.Bytes;
import io.cornerstone.client.EtcdException;
import io.cornerstone.client.KeyRange;
import io.cornerstone.client.auth.Permission;
import io.cornerstone.protocol.StatusCode;
import io.cornerstone.recipes.Coordinator;
import io.cornerstone.recipes.Hold;
import io.cornerstone.recipes.TappedClient;
import io.cornerstone.testkit.simulation.Simulation;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

/** A release that the cluster refuses is repeated without the note, which must not stay behind. */
class RefusedNotesSimulationTest {
  @Test
  void noNoteStaysIfThePermissionReturnsDuringARelease() {
    Simulation.run(
        1,
        world -> {
          Site site = new Site(world, true);
          Instance app = new Instance(site, "app", "app", 0);
          // One of these moments lies between the refusal and the repetition.
          for (int millis = 0; millis < 10; millis++) {
            Hold hold = holdWithoutPermission(site, app);
            var closed = app.onThread(hold::close);
            world.advance(Duration.ofMillis(millis));
            site.grant();
            world.await(closed.exceptionally(refusal -> null));
            site.pass(5);
            assertThat(site.leasedKeys()).as("keys, with a grant after %d ms", millis).isZero();
          }
        });
  }

  @Test
  void aHolderThatMayNoLongerWriteNotesStillReleases() {
    Simulation.run(
        1,
        world -> {
          Site site = new Site(world, true);
          // Granted first, because a holder that may not read its key for a moment loses the lock.
          KeyRange lockKeys = KeyRange.prefix(Row.NAME + "/");
          world.await(site.admin.auth().roleGrant("app", Permission.readWrite(lockKeys)));
          Hold hold = holdWithoutPermission(site, new Instance(site, "app", "app", 0));

          hold.close();

          assertThat(world.await(site.admin.kv().get(lockKeys)).kvs()).isEmpty();
        });
  }

  @Test
  void aLateDeletionSparesTheNoteOfTheNextHold() {
    Simulation.run(
        1,
        world -> {
          Site site = new Site(world, false);
          TappedClient tap = new TappedClient(site.connect(world.process("app"), "app"));
          var lock = Coordinator.of(tap.client()).lock(Row.NAME);
          Hold first = lock.acquire(Row.WAIT);
          List<Bytes> keyAndNote = keys(site);
          tap.failNext("commit", new EtcdException(StatusCode.PERMISSION_DENIED, null, "denied"));
          CompletableFuture<Void> deletionOfNote = tap.holdNext("commit");
          first.close();
          lock.acquire(Row.WAIT);
          assertThat(keys(site)).as("the keys are used again").hasSize(2).isEqualTo(keyAndNote);

          deletionOfNote.complete(null);
          site.pass(5);

          assertThat(keys(site)).isEqualTo(keyAndNote);
        });
  }

  private static List<Bytes> keys(Site site) {
    return site.world.await(site.admin.kv().get(KeyRange.prefix(Row.NAME))).kvs().stream()
        .map(kv -> kv.key())
        .toList();
  }

  private static Hold holdWithoutPermission(Site site, Instance app) throws Exception {
    Hold hold = app.coordinator.lock(Row.NAME).acquire(Row.WAIT);
    assertThat(site.leasedKeys()).as("the key and its note").isEqualTo(2);
    site.world.await(site.admin.auth().roleRevoke("app", KeyRange.all()));
    return hold;
  }
}
