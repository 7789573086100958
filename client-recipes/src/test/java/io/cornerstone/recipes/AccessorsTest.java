package io.cornerstone.recipes;

import static org.assertj.core.api.Assertions.assertThat;

import io.cornerstone.client.codec.Codec;
import io.cornerstone.recipes.config.LiveConfig;
import io.cornerstone.recipes.config.internal.ConfigAccess;
import io.cornerstone.recipes.queue.WorkQueue;
import io.cornerstone.recipes.queue.internal.QueueAccess;
import io.cornerstone.recipes.session.Session;
import io.cornerstone.recipes.session.SessionKeeper;
import io.cornerstone.recipes.session.internal.SessionAccess;
import io.cornerstone.testkit.simulation.Simulation;
import java.io.IOException;
import java.io.InputStream;
import java.time.Instant;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** An accessor works whichever class is initialized first: it, or the one that implements it. */
class AccessorsTest {
  @ParameterizedTest
  @ValueSource(
      classes = {
        ConfigAccess.class,
        LiveConfig.class,
        QueueAccess.class,
        WorkQueue.class,
        SessionAccess.class,
        Session.class,
        SessionKeeper.class
      })
  void theRecipesWorkAfterThisClass(Class<?> first) throws ReflectiveOperationException {
    ClassLoader fresh = new FreshRecipes();

    assertThat(Class.forName(first.getName(), true, fresh)).isNotSameAs(first);

    Class<? extends Runnable> uses =
        fresh.loadClass(Uses.class.getName()).asSubclass(Runnable.class);
    uses.getConstructor().newInstance().run();
  }

  /** Uses each accessor. */
  public static final class Uses implements Runnable {
    @Override
    public void run() {
      Simulation.run(
          1,
          world -> {
            Coordinator coordinator = Coordinator.of(world.cluster(1).newClient());
            assertThat(coordinator.config("config", Codec.DECIMAL, 4L).get()).isEqualTo(4);

            CompletableFuture<String> due = new CompletableFuture<>();
            CoordinatedTimers<String> timers = coordinator.timers("timers", Codec.UTF8);
            timers.onDue(1, timer -> due.complete(timer.payload()));
            timers.set("key", Schedule.at(Instant.EPOCH.plusSeconds(1)), "timer");
            assertThat(world.await(due)).isEqualTo("timer");
          });
    }
  }

  /** Loads the classes of the recipes anew, and shares all others with the test. */
  private static final class FreshRecipes extends ClassLoader {
    FreshRecipes() {
      super(AccessorsTest.class.getClassLoader());
    }

    @Override
    protected synchronized Class<?> loadClass(String name, boolean resolve)
        throws ClassNotFoundException {
      if (!name.startsWith("io.cornerstone.recipes.")) {
        return super.loadClass(name, resolve);
      }
      Class<?> loaded = findLoadedClass(name);
      if (loaded != null) {
        return loaded;
      }
      try (InputStream file = getParent().getResourceAsStream(name.replace('.', '/') + ".class")) {
        byte[] code = Objects.requireNonNull(file, name).readAllBytes();
        return defineClass(name, code, 0, code.length);
      } catch (IOException e) {
        throw new ClassNotFoundException(name, e);
      }
    }
  }
}
