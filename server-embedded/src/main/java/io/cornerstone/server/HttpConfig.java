package io.cornerstone.server;

import java.util.Set;

/**
 * Services for HTTP clients: the JSON gateway, metrics, and which callers may use them.
 *
 * <p>Immutable. Start from {@link #DEFAULT}; the {@code with} methods return a changed copy.
 */
public final class HttpConfig {
  /** The JSON gateway and metrics without call durations. */
  public static final HttpConfig DEFAULT = new HttpConfig(true, false, Set.of(), Set.of());

  private final boolean hasJsonGateway;
  private final boolean hasCallDurations;
  private final Set<String> corsOrigins;
  private final Set<String> allowedHosts; // Empty unless they are set.

  private HttpConfig(
      boolean hasJsonGateway,
      boolean hasCallDurations,
      Set<String> corsOrigins,
      Set<String> allowedHosts) {
    this.hasJsonGateway = hasJsonGateway;
    this.hasCallDurations = hasCallDurations;
    this.corsOrigins = corsOrigins;
    this.allowedHosts = Check.names("allowedHosts", allowedHosts);
  }

  /** Returns whether the API is also served in JSON, under {@code /v3/}. Default true. */
  public boolean hasJsonGateway() {
    return hasJsonGateway;
  }

  /** Returns whether metrics include the durations of calls by method. Default false. */
  public boolean hasCallDurations() {
    return hasCallDurations;
  }

  /**
   * Returns the origins whose web pages may call the client ports; {@code *} allows all. A request
   * with another origin gets status 403. Default empty, which allows none. The ports for metrics
   * refuse no origin.
   */
  public Set<String> corsOrigins() {
    return corsOrigins;
  }

  /**
   * Returns the allowed values of the {@code Host} header, without port; {@code *} allows all.
   * Default {@code *}.
   */
  public Set<String> allowedHosts() {
    return areHostsChosen() ? allowedHosts : Set.of("*");
  }

  boolean areHostsChosen() {
    return !allowedHosts.isEmpty();
  }

  /** Sets whether the API is also served in JSON. */
  public HttpConfig withJsonGateway(boolean isServed) {
    return new HttpConfig(isServed, hasCallDurations, corsOrigins, allowedHosts);
  }

  /** Sets whether metrics include the durations of calls by method. */
  public HttpConfig withCallDurations(boolean areIncluded) {
    return new HttpConfig(hasJsonGateway, areIncluded, corsOrigins, allowedHosts);
  }

  /**
   * Sets the origins whose web pages may call the client ports, such as {@code https://a.example}.
   */
  public HttpConfig withCorsOrigins(Set<String> origins) {
    return new HttpConfig(
        hasJsonGateway, hasCallDurations, Check.names("corsOrigins", origins), allowedHosts);
  }

  /**
   * Sets the allowed values of the {@code Host} header.
   *
   * @throws IllegalArgumentException if the set is empty
   */
  public HttpConfig withAllowedHosts(Set<String> hosts) {
    if (Check.notNull("allowedHosts", hosts).isEmpty()) {
      throw new IllegalArgumentException("allowedHosts must name a host, or * to allow all");
    }
    return new HttpConfig(hasJsonGateway, hasCallDurations, corsOrigins, hosts);
  }
}
