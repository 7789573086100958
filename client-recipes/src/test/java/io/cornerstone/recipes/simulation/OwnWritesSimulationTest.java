package io.cornerstone.recipes.simulation;

import static io.cornerstone.recipes.simulation.Pair.WAIT;
import static org.assertj.core.api.Assertions.assertThat;

import io.cornerstone.client.Bytes;
import io.cornerstone.client.codec.Codec;
import io.cornerstone.recipes.CoordinatedEntry;
import io.cornerstone.recipes.CoordinatedService;
import io.cornerstone.testkit.simulation.SimulatedBackup;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

/** A coordinator sees its own registrations at once. */
class OwnWritesSimulationTest {
  private static void changeAndLook(CoordinatedService<String> writer, CoordinatedService<?> reader)
      throws InterruptedException {
    List<Object> others = List.copyOf(reader.instances());
    CoordinatedEntry<String> entry = writer.register("a:1");
    assertThat(List.<Object>copyOf(reader.instances())).contains("a:1").hasSize(others.size() + 1);
    entry.update("a:2");
    assertThat(List.<Object>copyOf(reader.instances())).contains("a:2").doesNotContain("a:1");
    entry.close();
    assertThat(List.<Object>copyOf(reader.instances())).isEqualTo(others);
  }

  @Test
  void everyObjectOfTheServiceShowsEachChange() {
    Pair.run(pair -> {
      CoordinatedService<String> other =
          pair.anna.service("shop", Codec.of(Bytes::of, Bytes::utf8));
      CoordinatedService<String> shop = pair.anna.service("shop", Codec.UTF8);
      CoordinatedService<String> parent = pair.anna.service("sh", Codec.UTF8);
      for (int round = 0; round < 30; round++) {
        changeAndLook(shop, round % 2 == 0 ? shop : other);
        pair.world.advance(Duration.ofMillis(pair.world.random().nextInt(5)));
      }
      shop.register("a:3");
      assertThat(shop.choose()).contains("a:3");
      assertThat(parent.instances()).isEmpty();
    });
  }

  @Test
  void aServiceWithAShorterNameShowsNoChange() {
    Pair.run(pair -> {
      CoordinatedService<String> all = pair.anna.service("api", Codec.UTF8);
      CoordinatedService<String> second = pair.anna.service("api/v2", Codec.UTF8);
      for (int round = 0; round < 30; round++) {
        CoordinatedEntry<String> entry = second.register("a:1");
        assertThat(all.instances()).isEmpty();
        entry.close();
      }
    });
  }

  @Test
  void anOwnWriteIsForgottenWithItsSessionOrItsHistory() {
    Pair.run(pair -> {
      SimulatedBackup backup = pair.cluster.backup();
      for (int i = 0; i < 20; i++) {
        pair.world.await(pair.admin.kv().put("filler", "x"));
      }
      CoordinatedService<String> shop = pair.anna.service("shop", Codec.UTF8);
      CoordinatedEntry<String> entry = shop.register("a:1");

      pair.endSessionOf(pair.anna);
      pair.world.advance(WAIT);
      assertThat(shop.instances()).containsExactly("a:1");

      pair.cluster.restore(backup);
      pair.world.advance(WAIT);
      assertThat(shop.instances()).containsExactly("a:1");
      entry.close();
      changeAndLook(shop, shop);
      assertThat(shop.instances()).isEmpty();
    });
  }
}
