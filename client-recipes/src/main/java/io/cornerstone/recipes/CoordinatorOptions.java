package io.cornerstone.recipes;

import static java.util.Objects.requireNonNull;

import io.cornerstone.recipes.internal.Names;
import io.cornerstone.recipes.internal.Timeouts;
import java.time.Duration;
import java.util.Map;

/** Options of a {@link Coordinator}. Immutable; start from {@link #DEFAULT}. */
public final class CoordinatorOptions {
  /** A TTL of 10 seconds, a close timeout of 5 seconds, and process id and host as the name. */
  public static final CoordinatorOptions DEFAULT =
      new CoordinatorOptions(Duration.ofSeconds(10), Duration.ofSeconds(5), processName());

  private final Duration sessionTtl;
  private final Duration closeTimeout;
  private final String instanceName;

  private CoordinatorOptions(Duration sessionTtl, Duration closeTimeout, String instanceName) {
    this.sessionTtl = sessionTtl;
    this.closeTimeout = closeTimeout;
    this.instanceName = instanceName;
  }

  /** Sets the time after which the cluster frees what a dead process has held; positive. */
  public CoordinatorOptions withSessionTtl(Duration sessionTtl) {
    if (requireNonNull(sessionTtl, "sessionTtl").isNegative() || sessionTtl.isZero()) {
      throw new IllegalArgumentException("sessionTtl must be positive: " + sessionTtl);
    }
    return new CoordinatorOptions(sessionTtl, closeTimeout, instanceName);
  }

  /** Sets the bound of {@link Coordinator#close}; positive. Running work may use half of it. */
  public CoordinatorOptions withCloseTimeout(Duration closeTimeout) {
    return new CoordinatorOptions(sessionTtl, Timeouts.requirePositive(closeTimeout), instanceName);
  }

  /** Sets the name that others see for this instance as a holder or leader; not empty. */
  public CoordinatorOptions withInstanceName(String instanceName) {
    return new CoordinatorOptions(sessionTtl, closeTimeout, Names.requireName(instanceName));
  }

  /** See {@link #withSessionTtl}. */
  public Duration sessionTtl() {
    return sessionTtl;
  }

  /** See {@link #withCloseTimeout}. */
  public Duration closeTimeout() {
    return closeTimeout;
  }

  /** See {@link #withInstanceName}. */
  public String instanceName() {
    return instanceName;
  }

  /** Takes the host from the environment, because a lookup in the DNS can block for seconds. */
  private static String processName() {
    Map<String, String> environment = System.getenv();
    String host =
        environment.getOrDefault("HOSTNAME", environment.getOrDefault("COMPUTERNAME", ""));
    return "process " + ProcessHandle.current().pid() + (host.isEmpty() ? "" : " on " + host);
  }
}
