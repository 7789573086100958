package io.cornerstone.spring.internal.actuator;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.cornerstone.client.Client;
import io.cornerstone.client.observe.micrometer.MicrometerObserver;
import io.cornerstone.spring.internal.Instrumentation;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.binder.MeterBinder;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.Set;

/**
 * Records into the application's registries once Boot has configured and bound them. So the client
 * does not depend on beans that may depend on it. A composite registry in between would bypass the
 * filters of the application's own composite.
 */
final class Meters implements Instrumentation, MeterBinder {
  private final ObserverRelay relay = new ObserverRelay();

  @GuardedBy("this")
  private final Set<MeterRegistry> bound = Collections.newSetFromMap(new IdentityHashMap<>());

  /** An application with a client of its own gets no meters from the starter. */
  @GuardedBy("this")
  private boolean hasClient;

  @Override
  public synchronized void observe(Client client) {
    var _ = client.observe(relay);
    if (!hasClient) {
      hasClient = true;
      bound.forEach(registry -> relay.add(new MicrometerObserver(registry)));
    }
  }

  @Override
  public synchronized void bindTo(MeterRegistry registry) {
    if (bound.add(registry) && hasClient) {
      relay.add(new MicrometerObserver(registry));
    }
  }
}
