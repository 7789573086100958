package io.cornerstone.spring.internal;

import io.cornerstone.client.Client;

/** A bean that observes the starter's client and coordinator from their creation on. */
public interface Instrumentation {
  void observe(Client client);
}
