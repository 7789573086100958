package io.cornerstone.server;

import io.cornerstone.internal.input.Endpoints;
import io.cornerstone.internal.input.SecretCertificates;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * How the instances of a self-forming cluster find each other; the same for all of them. See {@link
 * ClusterInstance}.
 *
 * <p>Immutable. Start from {@link #of}; the {@code with} methods return a changed copy. They throw
 * an {@link IllegalArgumentException} if a value is outside its limits.
 */
public final class JoinConfig {
  private static final int VOTERS_MAX = 7;
  private static final Duration SNAPSHOT_INTERVAL_MIN = Duration.ofSeconds(1);
  private static final Duration SNAPSHOT_INTERVAL_MAX = Duration.ofDays(365);

  private final List<String> addresses;
  private final int voters;
  private final boolean isJoinOnly;
  private final Optional<String> secret;
  private final Optional<Path> snapshotDir;
  private final Duration snapshotInterval;

  private JoinConfig(
      List<String> addresses,
      int voters,
      boolean isJoinOnly,
      Optional<String> secret,
      Optional<Path> snapshotDir,
      Duration snapshotInterval) {
    this.addresses = addresses;
    this.voters = Check.range("voters", 1, VOTERS_MAX, voters);
    this.isJoinOnly = isJoinOnly;
    this.secret = secret;
    this.snapshotDir = snapshotDir;
    this.snapshotInterval =
        Check.range(
            "snapshotInterval", SNAPSHOT_INTERVAL_MIN, SNAPSHOT_INTERVAL_MAX, snapshotInterval);
  }

  /**
   * Returns the settings for three voters at these peer addresses.
   *
   * @param addresses a list of {@code host:port}, of which a majority must agree to form a cluster;
   *     or one {@code name:port} or {@code srv://name}, all of whose DNS records must agree. One
   *     text may have several addresses, separated by commas.
   * @throws IllegalArgumentException if there is no address, or one is malformed
   */
  public static JoinConfig of(String... addresses) {
    final List<String> all = new ArrayList<>();
    for (String text : Check.notNull("addresses", addresses)) {
      all.addAll(Endpoints.split(Check.notNull("an address", text)));
    }
    return new JoinConfig(
        Check.joinAddresses("addresses", all),
        3,
        false,
        Optional.empty(),
        Optional.empty(),
        Duration.ofHours(1));
  }

  /** Returns the peer addresses to ask. */
  public List<String> addresses() {
    return addresses;
  }

  /** Returns the number of voters; from 1 to 7. Default 3. */
  public int voters() {
    return voters;
  }

  /** Returns whether the instance only joins a cluster, and never forms one. Default false. */
  public boolean isJoinOnly() {
    return isJoinOnly;
  }

  /** Returns the shared secret. Default empty. */
  public Optional<String> secret() {
    return secret;
  }

  /** Returns the folder for periodic snapshot files; empty means none. Default empty. */
  public Optional<Path> snapshotDir() {
    return snapshotDir;
  }

  /** Returns the time between two snapshot files; from 1 s to 365 days. Default 1 hour. */
  public Duration snapshotInterval() {
    return snapshotInterval;
  }

  /** Sets the number of voters, which is also the number of instances that forming needs. */
  public JoinConfig withVoters(int voters) {
    return new JoinConfig(addresses, voters, isJoinOnly, secret, snapshotDir, snapshotInterval);
  }

  /** Sets whether the instance only joins a cluster, and never forms one. */
  public JoinConfig withJoinOnly(boolean isJoinOnly) {
    return new JoinConfig(addresses, voters, isJoinOnly, secret, snapshotDir, snapshotInterval);
  }

  /**
   * Encrypts the connections of instances and clients, and admits only those that know this secret.
   * Without it, addresses other than loopback need peer certificates.
   *
   * @param secret at least 16 characters; white space around it is ignored
   */
  public JoinConfig withSecret(String secret) {
    var unused = SecretCertificates.derive(Check.notNull("secret", secret)); // Checks it.
    return new JoinConfig(
        addresses, voters, isJoinOnly, Optional.of(secret), snapshotDir, snapshotInterval);
  }

  /** Lets the leader write a snapshot file at this interval. The latest five files are kept. */
  public JoinConfig withSnapshots(Path dir, Duration interval) {
    return new JoinConfig(
        addresses, voters, isJoinOnly, secret, Optional.of(Check.notNull("dir", dir)), interval);
  }
}
