package io.cornerstone.client.internal.transport;

import io.cornerstone.client.internal.address.Address;
import io.cornerstone.client.internal.address.EndpointSpec;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.atomic.AtomicBoolean;

/**
 * Relates the addresses in use to the endpoints that the user has configured. A configured endpoint
 * outlives its {@link Endpoint}s: its name gets new addresses, and member sync replaces it for a
 * while. Thread-safe.
 */
final class ConfiguredEndpoints {
  static final ConfiguredEndpoints NONE = new ConfiguredEndpoints(List.of());

  private final Map<Address, AtomicBoolean> hasWorked = new HashMap<>();

  /** The endpoints of the {@code dns} form that have no name server of their own. */
  private final Set<Address> resolvedByJvm = new HashSet<>();

  ConfiguredEndpoints(List<EndpointSpec> specs) {
    // No switch, because the first one takes long to link, and each start of a server comes here.
    for (EndpointSpec spec : specs) {
      if (spec instanceof EndpointSpec.Fixed fixed) {
        hasWorked.put(fixed.address(), new AtomicBoolean());
      } else if (spec instanceof EndpointSpec.HostName host) {
        Address named = new Address.Tcp(host.name(), host.port(), host.isTls(), host.name());
        hasWorked.put(named, new AtomicBoolean());
        if (host.server().address().isEmpty()) {
          resolvedByJvm.add(named);
        }
      }
    }
  }

  /**
   * Returns the mark for {@link Endpoint#hasWorked}. All addresses of a configured endpoint share
   * one. Any other address gets a new one.
   */
  AtomicBoolean workedMark(Address address) {
    Address configured = address instanceof Address.Tcp tcp ? byName(tcp) : address;
    return hasWorked.getOrDefault(configured, new AtomicBoolean());
  }

  /** Whether the JVM resolves the server name of this address, and not a given name server. */
  boolean isResolvedByJvm(Address.Tcp address) {
    return address.host().equals(address.serverName()) || resolvedByJvm.contains(byName(address));
  }

  private static Address byName(Address.Tcp tcp) {
    return new Address.Tcp(tcp.serverName(), tcp.port(), tcp.isTls(), tcp.serverName());
  }
}
