package io.cornerstone.recipes.session;

import io.cornerstone.client.Registration;
import io.cornerstone.client.lease.KeepAlive;
import io.cornerstone.client.lease.LeaseState;
import io.cornerstone.recipes.internal.Listeners;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArraySet;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Reports each change of a lease's state to all listeners, in order. */
final class StateListeners implements KeepAlive.Listener {
  private static final Logger LOG = LoggerFactory.getLogger(StateListeners.class);

  private final Set<Listener> listeners = new CopyOnWriteArraySet<>();

  /** Wraps a consumer, so that the same consumer can be added several times. */
  private static final class Listener {
    final Consumer<? super LeaseState> consumer;

    Listener(Consumer<? super LeaseState> consumer) {
      this.consumer = consumer;
    }
  }

  Registration add(Consumer<? super LeaseState> consumer) {
    Listener added = new Listener(consumer);
    listeners.add(added);
    return () -> listeners.remove(added);
  }

  @Override
  public void onState(LeaseState state) {
    for (Listener listener : listeners) {
      Listeners.callLogged(
          LOG,
          "a listener for the state of a session threw; the others are still called",
          () -> listener.consumer.accept(state));
    }
  }
}
