package io.cornerstone.server;

import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Services for HTTP clients: the JSON gateway, metrics, and which callers may use them.
 *
 * <p>Immutable. Start from {@link #DEFAULT}; the {@code with} methods return a changed copy.
 */
public final class HttpConfig {
  /** The JSON gateway and metrics without call durations. */
  public static final HttpConfig DEFAULT = new HttpConfig(true, false, null, Set.of("*"));

  private final boolean hasJsonGateway;
  private final boolean hasCallDurations;
  private final @Nullable Set<String> corsOrigins;
  private final Set<String> allowedHosts;

  private HttpConfig(
      boolean hasJsonGateway,
      boolean hasCallDurations,
      @Nullable Set<String> corsOrigins,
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
   * Returns the origins that may make cross-origin requests; empty or {@code *} allows all. Default
   * {@code *}, but see {@link #hasCorsOrigins}.
   */
  public Set<String> corsOrigins() {
    return corsOrigins == null ? Set.of("*") : corsOrigins;
  }

  /**
   * Returns whether the origins were set. If they were not, and the member chooses its client port
   * itself, it refuses the requests of web pages there.
   */
  public boolean hasCorsOrigins() {
    return corsOrigins != null;
  }

  /**
   * Returns the allowed values of the {@code Host} header, without port; empty or {@code *} allows
   * all. Default {@code *}.
   */
  public Set<String> allowedHosts() {
    return allowedHosts;
  }

  /** Sets whether the API is also served in JSON. */
  public HttpConfig withJsonGateway(boolean isServed) {
    return new HttpConfig(isServed, hasCallDurations, corsOrigins, allowedHosts);
  }

  /** Sets whether metrics include the durations of calls by method. */
  public HttpConfig withCallDurations(boolean areIncluded) {
    return new HttpConfig(hasJsonGateway, areIncluded, corsOrigins, allowedHosts);
  }

  /** Sets the origins that may make cross-origin requests. */
  public HttpConfig withCorsOrigins(Set<String> origins) {
    return new HttpConfig(
        hasJsonGateway, hasCallDurations, Check.names("corsOrigins", origins), allowedHosts);
  }

  /** Sets the allowed values of the {@code Host} header. */
  public HttpConfig withAllowedHosts(Set<String> hosts) {
    return new HttpConfig(hasJsonGateway, hasCallDurations, corsOrigins, hosts);
  }
}
