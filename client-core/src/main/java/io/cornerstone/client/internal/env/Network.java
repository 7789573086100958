package io.cornerstone.client.internal.env;

import io.grpc.ManagedChannel;

/**
 * Connects a client to members without sockets. If it implements {@code Names}, it replaces DNS
 * too.
 */
@FunctionalInterface
public interface Network {
  /**
   * Creates the channel to a member. It connects on first use.
   *
   * @param address for example {@code http://10.0.0.1:2379}
   */
  ManagedChannel connect(String address);
}
