package io.cornerstone.recipes.badday;

import static io.cornerstone.client.codec.Codec.BYTES;
import static io.cornerstone.recipes.badday.Row.NAME;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.cornerstone.client.Bytes;
import io.cornerstone.client.KeyRange;
import io.cornerstone.client.codec.Codec;
import io.cornerstone.recipes.CoordinatedEntry;
import io.cornerstone.recipes.internal.layout.Note;
import io.cornerstone.testkit.simulation.Simulation;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** The rows of {@link BadDaySimulationTest} for the recipes that keep a key for the application. */
class EntriesSimulationTest {
  enum Recipe {
    INSTANCE,
    MEMBER,
    EPHEMERAL_KEY;

    CoordinatedEntry<Bytes> start(Instance app, Codec<Bytes> codec, String value)
        throws InterruptedException {
      return switch (this) {
        case INSTANCE -> app.coordinator.service(NAME, codec).register(Bytes.of(value));
        case MEMBER -> app.coordinator.group(NAME).join(Bytes.of(value));
        case EPHEMERAL_KEY -> app.coordinator.ephemeralKey(NAME, codec, Bytes.of(value));
      };
    }
  }

  private interface Event {
    /** Returns the entry that is open afterwards, with the value "first". */
    CoordinatedEntry<Bytes> happen(Site site, Instance app, CoordinatedEntry<Bytes> entry)
        throws Exception;
  }

  private static void cell(Recipe recipe, boolean hasAccessControl, Event event) {
    Simulation.run(
        1,
        world -> {
          Site site = new Site(world, hasAccessControl);
          Instance app = new Instance(site, "old", "app", 0);
          CoordinatedEntry<Bytes> entry =
              event.happen(site, app, recipe.start(app, BYTES, "first"));
          site.pass(15);
          assertThat(values(site)).containsExactly("first");
          entry.update(Bytes.of("second"));
          assertThat(values(site)).containsExactly("second");
          entry.close();
          assertThat(site.leasedKeys()).isZero();
        });
  }

  private static List<String> values(Site site) {
    return site.world.await(site.admin.kv().get(KeyRange.prefix(NAME))).kvs().stream()
        .filter(kv -> Note.of(kv).isEmpty())
        .map(kv -> kv.value().utf8())
        .toList();
  }

  /** A group has no codec. */
  @ParameterizedTest
  @EnumSource(names = {"INSTANCE", "EPHEMERAL_KEY"})
  void theUsersCodecThrows(Recipe recipe) {
    Codec<Bytes> broken =
        new Codec<>() {
          @Override
          public Bytes encode(Bytes value) {
            throw new UnsupportedOperationException(Instance.FAILURE);
          }

          @Override
          public Bytes decode(Bytes value) {
            throw new UnsupportedOperationException(Instance.FAILURE);
          }
        };
    cell(
        recipe,
        false,
        (site, app, entry) -> {
          assertThatThrownBy(() -> recipe.start(app, broken, "bad")).hasMessage(Instance.FAILURE);
          return entry;
        });
  }

  @ParameterizedTest
  @EnumSource
  void aRollingDeployment(Recipe recipe) {
    cell(
        recipe,
        false,
        (site, app, entry) -> {
          entry.update(Bytes.of("old"));
          var next = recipe.start(new Instance(site, "new", "app", 1), BYTES, "first");
          assertThat(values(site)).contains("old").hasSize(recipe == Recipe.EPHEMERAL_KEY ? 1 : 2);
          app.coordinator.close();
          return next;
        });
  }

  @ParameterizedTest
  @EnumSource
  void anOutageLongerThanTheTtl(Recipe recipe) {
    cell(
        recipe,
        false,
        (site, app, entry) -> {
          site.outage(20);
          return entry;
        });
  }

  @ParameterizedTest
  @EnumSource
  void aShortRefusal(Recipe recipe) {
    cell(
        recipe,
        true,
        (site, app, entry) -> {
          site.revoke();
          site.pass(4);
          site.grant();
          site.pass(10);
          assertThat(values(site)).containsExactly("first");

          site.revoke();
          entry.close();
          site.grant();
          site.pass(5);
          assertThat(values(site)).isEmpty();
          return recipe.start(app, BYTES, "first");
        });
  }

  @ParameterizedTest
  @EnumSource
  void aCompactionHidesTheDeletionOfTheKey(Recipe recipe) {
    cell(
        recipe,
        false,
        (site, app, entry) -> {
          site.pass(1);
          site.disconnect(app);
          site.world.await(site.admin.kv().delete(KeyRange.prefix(NAME)));
          site.compactAndReconnect();
          return entry;
        });
  }

  @ParameterizedTest
  @EnumSource
  void aSecondUseOfTheName(Recipe recipe) {
    cell(
        recipe,
        false,
        (site, app, entry) -> {
          entry.close();
          return recipe.start(app, BYTES, "first");
        });
  }
}
