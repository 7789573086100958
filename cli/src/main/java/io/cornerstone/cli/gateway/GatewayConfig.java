package io.cornerstone.cli.gateway;

import io.cornerstone.internal.net.Endpoints;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.LinkedHashSet;
import java.util.List;

/**
 * Settings of a {@link Gateway}. Start from {@link #DEFAULT}; the {@code with} methods return a
 * changed copy, or throw {@link IllegalArgumentException} for an invalid value.
 *
 * @param listenAddress address for clients; port 0 selects a free one. Default {@code
 *     127.0.0.1:23790}.
 * @param endpoints the members; at least one. Default {@code 127.0.0.1:2379}.
 * @param retryDelay time between two checks of a dead endpoint; from 1 ms to 7 days. Default 1
 *     minute.
 * @param dialTimeout limit for resolving an endpoint, and for connecting to each of its addresses;
 *     from 1 ms to 7 days. Default 2 seconds.
 */
public record GatewayConfig(
    InetSocketAddress listenAddress,
    List<GatewayEndpoint> endpoints,
    Duration retryDelay,
    Duration dialTimeout) {
  private static final Duration DURATION_MAX = Duration.ofDays(7);

  /** Forwards from etcd's port for gateways to a member on this machine. */
  public static final GatewayConfig DEFAULT =
      new GatewayConfig(
          resolve("127.0.0.1:23790"),
          List.of(GatewayEndpoint.parse("127.0.0.1:2379")),
          Duration.ofMinutes(1),
          Duration.ofSeconds(2));

  /** Checks the values, and drops repeated endpoints. */
  public GatewayConfig {
    if (listenAddress.isUnresolved()) {
      throw new IllegalArgumentException(
          "failed to resolve listen host: " + listenAddress.getHostString());
    }
    endpoints = List.copyOf(new LinkedHashSet<>(endpoints));
    if (endpoints.isEmpty()) {
      throw new IllegalArgumentException("no endpoints found");
    }
    checkRange("retry delay", retryDelay);
    checkRange("dial timeout", dialTimeout);
  }

  /** Sets the address for clients: {@code host:port}, or {@code :port} for all interfaces. */
  public GatewayConfig withListenAddress(String address) {
    return new GatewayConfig(resolve(address), endpoints, retryDelay, dialTimeout);
  }

  /** Sets endpoints that are used in turn, in the form of {@link GatewayEndpoint#parse}. */
  public GatewayConfig withEndpoints(List<String> addresses) {
    return withWeightedEndpoints(addresses.stream().map(GatewayEndpoint::parse).toList());
  }

  /** Sets endpoints with priorities and weights, such as those from {@link SrvEndpoints}. */
  public GatewayConfig withWeightedEndpoints(List<GatewayEndpoint> others) {
    return new GatewayConfig(listenAddress, others, retryDelay, dialTimeout);
  }

  /** Sets the time between two checks of a dead endpoint. */
  public GatewayConfig withRetryDelay(Duration delay) {
    return new GatewayConfig(listenAddress, endpoints, delay, dialTimeout);
  }

  /** Sets the time after which an endpoint that does not answer counts as dead. */
  public GatewayConfig withDialTimeout(Duration timeout) {
    return new GatewayConfig(listenAddress, endpoints, retryDelay, timeout);
  }

  private static InetSocketAddress resolve(String text) {
    try {
      final InetSocketAddress parsed = Addresses.parse(text);
      return parsed.getHostString().isEmpty()
          ? new InetSocketAddress(parsed.getPort())
          : new InetSocketAddress(parsed.getHostString(), parsed.getPort());
    } catch (IllegalArgumentException e) {
      throw new IllegalArgumentException(
          "failed to validate listen address: " + Endpoints.printable(text), e);
    }
  }

  private static void checkRange(String name, Duration value) {
    if (value.compareTo(Duration.ofMillis(1)) < 0 || value.compareTo(DURATION_MAX) > 0) {
      throw new IllegalArgumentException(name + " must be from 1 ms to 7 days");
    }
  }
}
