package io.cornerstone.recipes.badday;

import static io.cornerstone.client.codec.Codec.DECIMAL;
import static io.cornerstone.client.codec.Codec.UTF8;
import static io.cornerstone.recipes.badday.Row.NAME;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.cornerstone.client.EtcdException;
import io.cornerstone.client.codec.Codec;
import io.cornerstone.recipes.CoordinatedConfig;
import io.cornerstone.recipes.CoordinatedService;
import io.cornerstone.testkit.simulation.Simulation;
import java.lang.ref.WeakReference;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What a second lookup and an idle object show while the cluster serves no valid value. */
class LastValueSimulationTest {
  private static final long DEFAULT = 4;
  private static final int IDLE_SECONDS = 11;

  private final List<Object> calls = new ArrayList<>();

  private interface Script {
    void run(Scene scene) throws Exception;
  }

  private record Scene(Site site, Instance app) {
    CoordinatedConfig<Long> lookUp() throws InterruptedException {
      return app.coordinator.config(NAME, DECIMAL, DEFAULT);
    }

    /** Only a thread of the instance waits until an idle object has read its key again. */
    long get(CoordinatedConfig<Long> config) {
      AtomicLong value = new AtomicLong();
      site.world.await(app.onThread(() -> value.set(config.get())));
      return value.get();
    }

    void put(String value) {
      site.world.await(site.admin.kv().put(NAME, value));
      site.pass(1);
    }

    void delete(String key) {
      site.world.await(site.admin.kv().delete(key));
      site.pass(1);
    }

    void heal() {
      site.world.heal();
      site.pass(20);
    }

    /** Uses up the weight of the copies that are never idle; a long name weighs more. */
    void crowd() throws InterruptedException {
      for (int i = 0; i < 16; i++) {
        app.coordinator.config((char) ('a' + i) + "x".repeat(4096 - 256 - 1), DECIMAL, DEFAULT);
      }
    }
  }

  private void run(Script script) {
    run(false, script);
  }

  private void run(boolean hasAccessControl, Script script) {
    Simulation.run(
        1,
        world -> {
          calls.clear();
          Site site = new Site(world, hasAccessControl);
          script.run(new Scene(site, new Instance(site, "app", "app", 0)));
        });
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void laterLookupsOfAnInvalidValueHaveTheLastValidOne(boolean hasListener) {
    run(scene -> {
      scene.put("8");
      CoordinatedConfig<Long> first = scene.lookUp();
      if (hasListener) {
        first.onChange(calls::add);
      }
      scene.put("bad");

      assertThat(scene.lookUp().get()).isEqualTo(8);
      assertThat(scene.lookUp().get()).isEqualTo(8);
      assertThat(first.get()).isEqualTo(8);
      scene.site.pass(1);
      assertThat(calls).isEmpty();
    });
  }

  @Test
  void anObjectThatHasMissedLookupsHasTheLatestValidValue() {
    run(scene -> {
      scene.put("8");
      CoordinatedConfig<Long> first = scene.lookUp();
      scene.lookUp();
      scene.put("9");
      scene.put("bad");
      scene.lookUp();

      assertThat(first.get()).isEqualTo(9);
    });
  }

  @ParameterizedTest
  @ValueSource(strings = {"deleted", "4", "8", "9"})
  void theNextValidValueOrADeletionEndsTheFallback(String next) {
    run(scene -> {
      scene.put("8");
      scene.lookUp();
      scene.put("bad");
      CoordinatedConfig<Long> second = scene.lookUp();
      List<Long> followed = new ArrayList<>();
      second.follow(followed::add);
      second.onChange(calls::add);
      scene.put("worse");
      long expected = next.equals("deleted") ? DEFAULT : Long.parseLong(next);
      if (next.equals("deleted")) {
        scene.delete(NAME);
      } else {
        scene.put(next);
      }
      scene.put("bad");

      assertThat(second.get()).isEqualTo(expected);
      assertThat(scene.lookUp().get()).isEqualTo(expected);
      assertThat(calls).isEqualTo(expected == 8 ? List.of() : List.of(expected));
      assertThat(followed).isEqualTo(expected == 8 ? List.of(8L) : List.of(8L, expected));
    });
  }

  @Test
  void aSecondLookupInAnOutageHasTheLastValueAtOnce() {
    run(scene -> {
      scene.put("8");
      scene.lookUp();
      scene.site.disconnect(scene.app);
      scene.site.pass(20);
      scene.lookUp();
      Duration before = scene.site.world.elapsed();
      CoordinatedConfig<Long> again = scene.lookUp();

      assertThat(scene.get(again)).isEqualTo(8);
      assertThat(scene.site.world.elapsed().minus(before)).isLessThan(Duration.ofMillis(100));
      again.follow(calls::add);
      scene.put("9");
      scene.heal();
      assertThat(again.get()).isEqualTo(9);
      assertThat(calls).containsExactly(8L, 9L);
    });
  }

  @Test
  void theLookupsOfAnOutageDoNotGetDearer() {
    AtomicLong comparisons = new AtomicLong();
    record Counted(long number, AtomicLong comparisons) {
      @Override
      public boolean equals(Object other) {
        comparisons.incrementAndGet();
        return other instanceof Counted counted && counted.number == number;
      }

      @Override
      public int hashCode() {
        return Long.hashCode(number);
      }
    }
    Codec<Counted> codec =
        Codec.of(
            value -> DECIMAL.encode(value.number()),
            bytes -> new Counted(DECIMAL.decode(bytes), comparisons));
    run(scene -> {
      scene.put("8");
      scene.app.coordinator.config(NAME, codec, new Counted(DEFAULT, comparisons));
      scene.site.disconnect(scene.app);
      scene.site.pass(20);
      comparisons.set(0);
      int lookups = 200;
      for (int i = 0; i < lookups; i++) {
        Counted fallback = new Counted(DEFAULT, comparisons);
        assertThat(scene.app.coordinator.config(NAME, codec, fallback).get().number()).isEqualTo(8);
      }

      assertThat(comparisons).hasValueLessThan(20L * lookups);
    });
  }

  @Test
  void aSecondLookupOfAServiceInAnOutageHasTheLastInstances() {
    run(scene -> {
      scene.site.world.await(scene.site.admin.kv().put(NAME + "/1", "one"));
      scene.app.coordinator.service(NAME, UTF8);
      scene.site.disconnect(scene.app);
      CoordinatedService<String> again = scene.app.coordinator.service(NAME, UTF8);
      again.onChange(calls::add);

      assertThat(again.instances()).containsExactly("one");
      assertThat(again.choose()).contains("one");
      scene.delete(NAME + "/1");
      scene.heal();
      assertThat(again.choose()).isEmpty();
      assertThat(calls).containsExactly(List.of());
    });
  }

  @Test
  void anIdleObjectKeepsItsValueAndPassesItOn() {
    run(scene -> {
      scene.crowd();
      scene.put("8");
      CoordinatedConfig<Long> idle = scene.lookUp();
      scene.put("bad");
      scene.site.pass(IDLE_SECONDS);

      assertThat(scene.get(idle)).isEqualTo(8);
      assertThat(scene.lookUp().get()).isEqualTo(8);
    });
  }

  @Test
  void aFreshLookupOfAnIdleNameThrowsAndLeavesAWakingObjectItsValue() {
    run(scene -> {
      scene.crowd();
      scene.put("8");
      CoordinatedConfig<Long> idle = scene.lookUp();
      scene.site.pass(IDLE_SECONDS);
      scene.put("bad");

      assertThatThrownBy(scene::lookUp).isInstanceOf(IllegalStateException.class);
      assertThat(scene.get(idle)).isEqualTo(8);
    });
  }

  @ParameterizedTest
  @ValueSource(strings = {"deleted", "8", "9"})
  void theListenersOfAWakingObjectStartFromItsOwnValue(String next) {
    run(scene -> {
      scene.crowd();
      scene.put("8");
      CoordinatedConfig<Long> idle = scene.lookUp();
      scene.site.pass(IDLE_SECONDS);
      scene.put("bad");
      List<Long> followed = new ArrayList<>();
      scene.site.world.await(
          scene.app.onThread(() -> {
            idle.follow(followed::add);
            idle.onChange(calls::add);
          }));
      long expected = next.equals("deleted") ? DEFAULT : Long.parseLong(next);
      if (next.equals("deleted")) {
        scene.delete(NAME);
      } else {
        scene.put(next);
      }

      assertThat(idle.get()).isEqualTo(expected);
      assertThat(calls).isEqualTo(expected == 8 ? List.of() : List.of(expected));
      assertThat(followed).isEqualTo(expected == 8 ? List.of(8L) : List.of(8L, expected));
    });
  }

  @Test
  void aWakingObjectBringsNoDeletedValueBackToOthers() {
    run(scene -> {
      scene.crowd();
      scene.put("8");
      CoordinatedConfig<Long> idle = scene.lookUp();
      scene.site.pass(IDLE_SECONDS);
      scene.delete(NAME);
      CoordinatedConfig<Long> fresh = scene.lookUp();
      scene.put("bad");
      fresh.onChange(calls::add);
      scene.get(idle);
      scene.site.pass(1);

      assertThat(fresh.get()).isEqualTo(DEFAULT);
      assertThat(calls).isEmpty();
    });
  }

  @Test
  void aWakingObjectBringsNoDeletedValueBackToALaterLookup() {
    run(scene -> {
      scene.crowd();
      scene.put("8");
      CoordinatedConfig<Long> older = scene.lookUp();
      CoordinatedConfig<Long> newer = scene.lookUp();
      scene.delete(NAME);
      assertThat(scene.get(newer)).isEqualTo(DEFAULT);
      scene.site.pass(IDLE_SECONDS);
      scene.site.disconnect(scene.app);
      scene.get(older);

      assertThat(scene.lookUp().get()).isEqualTo(DEFAULT);
    });
  }

  @Test
  void theListenersOfAnObjectThatWakesSecondInAnOutageAgreeWithItsValue() {
    run(scene -> {
      scene.crowd();
      scene.put("7");
      CoordinatedConfig<Long> older = scene.lookUp();
      CoordinatedConfig<Long> newer = scene.lookUp();
      scene.put("8");
      scene.site.pass(IDLE_SECONDS);
      scene.site.disconnect(scene.app);
      scene.get(older);
      List<Long> followed = new ArrayList<>();
      newer.follow(followed::add);
      newer.onChange(calls::add);
      scene.site.pass(1);
      assertThat(scene.get(newer)).isEqualTo(8);
      scene.put("7");
      scene.heal();

      assertThat(List.of(followed, calls)).isEqualTo(List.of(List.of(8L, 7L), List.of(7L)));
    });
  }

  @Test
  void anObjectThatWakesAfterAnOutageWaitsForItsReadDespiteALookupInTheOutage() {
    run(scene -> {
      scene.crowd();
      scene.put("8");
      CoordinatedConfig<Long> idle = scene.lookUp();
      scene.site.pass(IDLE_SECONDS);
      scene.site.disconnect(scene.app);
      scene.site.pass(20);
      scene.lookUp().onChange(calls::add);
      scene.put("9");
      scene.site.pass(60);
      scene.site.world.heal();

      assertThat(scene.get(idle)).isEqualTo(9);
    });
  }

  @Test
  void aKeyThatWasDeletedMeanwhileGivesAnIdleObjectTheDefault() {
    run(scene -> {
      scene.crowd();
      scene.put("8");
      CoordinatedConfig<Long> idle = scene.lookUp();
      scene.site.pass(IDLE_SECONDS);
      scene.delete(NAME);

      assertThat(scene.get(idle)).isEqualTo(DEFAULT);
    });
  }

  @Test
  void anInvalidValueAfterADeletionGivesAnIdleObjectTheDefault() {
    run(scene -> {
      scene.crowd();
      scene.put("8");
      CoordinatedConfig<Long> idle = scene.lookUp();
      scene.site.pass(IDLE_SECONDS);
      scene.delete(NAME);
      scene.put("bad");

      assertThat(scene.get(idle)).isEqualTo(DEFAULT);
      assertThatThrownBy(scene::lookUp).isInstanceOf(IllegalStateException.class);
    });
  }

  @Test
  void anInvalidValueAfterADeletionThatTheFirstObjectHasNotSeenGivesASecondOneTheDefault() {
    run(scene -> {
      scene.put("8");
      scene.lookUp();
      scene.site.disconnect(scene.app);
      scene.delete(NAME);
      scene.put("bad");
      CoordinatedConfig<Long> second = scene.lookUp();
      second.follow(calls::add);
      scene.heal();

      assertThat(second.get()).isEqualTo(DEFAULT);
      assertThat(calls).containsExactly(8L, DEFAULT);
    });
  }

  @Test
  void anotherCodecOrDefaultGetsNoEarlierValue() {
    run(scene -> {
      scene.put("8");
      scene.lookUp();
      scene.put("bad");
      Codec<Long> other = Codec.of(DECIMAL::encode, DECIMAL::decode);

      assertThatThrownBy(() -> scene.app.coordinator.config(NAME, other, DEFAULT))
          .isInstanceOf(IllegalStateException.class);
      assertThatThrownBy(() -> scene.app.coordinator.config(NAME, DECIMAL, 5L))
          .isInstanceOf(IllegalStateException.class);
    });
  }

  @Test
  void aSecondLookupStillReadsTheClusterAndThrowsItsRefusal() {
    run(
        true,
        scene -> {
          scene.put("8");
          scene.lookUp();
          scene.site.world.await(scene.site.admin.kv().put(NAME, "9"));
          CoordinatedConfig<Long> second = scene.lookUp();
          assertThat(second.get()).isEqualTo(9);

          scene.site.revoke();
          scene.site.pass(1);
          assertThatThrownBy(scene::lookUp).isInstanceOf(EtcdException.class);
          assertThat(second.get()).isEqualTo(9);
        });
  }

  /** Each copy decodes its own value, which stays reachable for as long as that copy does. */
  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void aNewCopyFreesTheEarlierOne(boolean isInvalidAtSecondLookup) {
    Codec<List<Long>> boxed =
        Codec.of(list -> DECIMAL.encode(list.get(0)), bytes -> List.of(DECIMAL.decode(bytes)));
    run(scene -> {
      scene.put("8");
      var ofEarlier =
          new WeakReference<>(scene.app.coordinator.config(NAME, boxed, List.of()).get());
      System.gc();
      assertThat(ofEarlier.get()).containsExactly(8L);

      if (isInvalidAtSecondLookup) {
        scene.put("bad");
      }
      CoordinatedConfig<List<Long>> later = scene.app.coordinator.config(NAME, boxed, List.of());
      assertThat(later.get()).containsExactly(8L);
      scene.put("9");
      scene.site.pass(60);
      System.gc();

      assertThat(ofEarlier.get()).isNull();
      assertThat(later.get()).containsExactly(9L);
    });
  }
}
