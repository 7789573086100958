package io.cornerstone.recipes.internal.plumbing;

import io.cornerstone.client.Registration;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicReference;

/**
 * Holds one resource at a time, and closes it with the slot. A resource that is added after the
 * slot was closed is closed immediately, so concurrent start and stop cannot leak it.
 */
public final class Slot implements Registration {
  private final AtomicReference<Registration> content = new AtomicReference<>(State.EMPTY);

  private enum State implements Registration {
    EMPTY,
    CLOSED;

    @Override
    public void close() {}
  }

  /** Stores a resource, and closes the previous one. */
  public void put(Registration resource) {
    Registration before =
        content.getAndUpdate(current -> current == State.CLOSED ? current : resource);
    (before == State.CLOSED ? resource : Objects.requireNonNull(before)).close();
  }

  @Override
  public void close() {
    Objects.requireNonNull(content.getAndSet(State.CLOSED)).close();
  }
}
