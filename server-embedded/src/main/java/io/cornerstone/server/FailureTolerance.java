package io.cornerstone.server;

import java.util.Objects;
import java.util.OptionalInt;
import org.jspecify.annotations.Nullable;

/**
 * How many more failures a self-forming cluster survives at one moment, without the help of its
 * standbys. At 0, the next failure of that kind can stop the cluster. Immutable.
 *
 * @see ClusterInstance#failureTolerance
 */
public final class FailureTolerance {
  private final int voters;
  private final int hosts;
  private final OptionalInt zones;

  FailureTolerance(int voters, int hosts, @Nullable Integer zones) {
    this.voters = voters;
    this.hosts = hosts;
    this.zones = zones == null ? OptionalInt.empty() : OptionalInt.of(zones);
  }

  /** Returns how many more voters may fail. */
  public int voters() {
    return voters;
  }

  /** Returns how many hosts may fail, if those with the most voters fail first. */
  public int hosts() {
    return hosts;
  }

  /**
   * Returns how many zones may fail, if those with the most voters fail first. Empty if no voter
   * has {@linkplain JoinConfig#withZone a zone}.
   */
  public OptionalInt zones() {
    return zones;
  }

  @Override
  public boolean equals(@Nullable Object other) {
    return other instanceof FailureTolerance that
        && voters == that.voters
        && hosts == that.hosts
        && zones.equals(that.zones);
  }

  @Override
  public int hashCode() {
    return Objects.hash(voters, hosts, zones);
  }

  @Override
  public String toString() {
    return "voters=%d hosts=%d%s"
        .formatted(voters, hosts, zones.isPresent() ? " zones=" + zones.getAsInt() : "");
  }
}
