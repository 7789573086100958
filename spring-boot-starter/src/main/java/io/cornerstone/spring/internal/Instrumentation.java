package io.cornerstone.spring.internal;

import io.cornerstone.client.Client;

/** A bean that observes the starter's client from its creation on. */
public interface Instrumentation {
  void observe(Client client);
}
