package io.cornerstone.client.internal.transport;

import io.grpc.ManagedChannel;
import java.net.SocketAddress;
import org.jspecify.annotations.Nullable;

/** Creates the channels of one endpoint. */
@FunctionalInterface
interface Dialer {
  /**
   * Creates a channel, which connects on first use.
   *
   * @param failed the address at which the previous channel has failed; null if there is none
   */
  ManagedChannel dial(@Nullable SocketAddress failed);
}
