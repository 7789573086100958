package io.cornerstone.it.client;

import io.cornerstone.client.Client;
import io.cornerstone.client.ClientConfig;

/** Runs the administration tests on a client without a socket. */
class LocalAdminConformanceIT extends AdminConformanceIT {
  @Override
  protected Client newClient(ClientConfig config) {
    return cluster().member(0).server().newClient(config);
  }
}
