package io.cornerstone.spring.internal.actuator;

import io.cornerstone.client.Client;
import io.cornerstone.client.observe.micrometer.MicrometerObserver;
import io.cornerstone.spring.internal.Instrumentation;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.binder.MeterBinder;
import io.micrometer.core.instrument.composite.CompositeMeterRegistry;

/**
 * Records into a registry of its own, which the application's registries join later. So the meters
 * count from the first call, and the client does not depend on beans that may depend on it.
 */
final class Meters implements Instrumentation, MeterBinder {
  private final CompositeMeterRegistry registries = new CompositeMeterRegistry();

  @Override
  public void observe(Client client) {
    var unused = client.observe(new MicrometerObserver(registries));
  }

  @Override
  public void bindTo(MeterRegistry registry) {
    registries.add(registry);
  }
}
