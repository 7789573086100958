package io.cornerstone.spring;

import static java.util.Objects.requireNonNull;

import io.cornerstone.client.KeyRange;
import io.cornerstone.recipes.Coordinator;
import io.cornerstone.recipes.Hold;
import io.cornerstone.testkit.namespace.TestNamespace;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.extension.AfterAllCallback;
import org.junit.jupiter.api.extension.BeforeAllCallback;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.springframework.context.ConfigurableApplicationContext;

/** One application for all tests of a class, and a second instance that competes with it. */
final class SharedApplication implements BeforeAllCallback, AfterAllCallback {
  private final Class<?>[] sources;
  private final Deque<AutoCloseable> opened = new ArrayDeque<>();
  private @Nullable ConfigurableApplicationContext context;
  private @Nullable Coordinator other;

  SharedApplication(Class<?>... sources) {
    this.sources = sources;
  }

  @Override
  public void beforeAll(ExtensionContext extension) {
    TestNamespace keys = closing(TestNamespace.open());
    other = closing(Coordinator.of(closing(keys.newClient())));
    context = closing(Contexts.application(keys, sources).run());
  }

  private <T extends AutoCloseable> T closing(T resource) {
    opened.push(resource);
    return resource;
  }

  <T> T bean(Class<T> type) {
    return requireNonNull(context).getBean(type);
  }

  /** Whether a process holds or waits for the lock. */
  boolean isTaken(String lock) {
    return !other().client().kv().get(KeyRange.prefix(lock + "/")).join().kvs().isEmpty();
  }

  /** Deletes the key of a hold, and waits until its holder knows. Ignores the interrupt. */
  void lose(Hold hold) {
    var _ = other().client().kv().delete(hold.key()).join();
    var _ = hold.lost().orTimeout(30, TimeUnit.SECONDS).join();
  }

  Coordinator other() {
    return requireNonNull(other);
  }

  @Override
  public void afterAll(ExtensionContext extension) throws Exception {
    while (!opened.isEmpty()) {
      opened.pop().close();
    }
  }
}
