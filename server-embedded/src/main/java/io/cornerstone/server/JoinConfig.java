package io.cornerstone.server;

import io.cornerstone.internal.net.Endpoints;
import io.cornerstone.internal.text.Printable;
import io.cornerstone.internal.tls.SecretCertificates;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.regex.Pattern;

/**
 * How the instances of a self-forming cluster find each other; the same for all of them, except for
 * host and zone. See {@link ClusterInstance}.
 *
 * <p>Immutable. Start from {@link #of}; the {@code with} methods return a changed copy. They throw
 * an {@link IllegalArgumentException} if a value is outside its limits.
 */
public final class JoinConfig {
  private static final int VOTERS_MAX = 7;
  private static final int PLACE_CHARS_MAX = 253;
  private static final Duration SNAPSHOT_INTERVAL_MIN = Duration.ofSeconds(1);
  private static final Duration SNAPSHOT_INTERVAL_MAX = Duration.ofDays(365);
  private static final Pattern CLUSTER_NAME = Pattern.compile("[\\w.-]{1,63}");

  /** The values; changed only while a copy is made. */
  private static final class Values {
    List<String> addresses = List.of();
    int voters = 3;
    boolean isJoinOnly;
    Optional<String> clusterName = Optional.empty();
    Optional<String> secret = Optional.empty();
    Optional<String> acceptedSecret = Optional.empty();
    Optional<Path> snapshotDir = Optional.empty();
    Duration snapshotInterval = Duration.ofHours(1);
    Optional<Boolean> restoresSnapshot = Optional.empty();
    boolean staysReady;
    Optional<String> host = Optional.empty();
    Optional<String> zone = Optional.empty();
  }

  private final Values values;

  private JoinConfig(Values values) {
    this.values = values;
  }

  private JoinConfig with(Consumer<Values> change) {
    final Values copy = new Values();
    copy.addresses = values.addresses;
    copy.voters = values.voters;
    copy.isJoinOnly = values.isJoinOnly;
    copy.clusterName = values.clusterName;
    copy.secret = values.secret;
    copy.acceptedSecret = values.acceptedSecret;
    copy.snapshotDir = values.snapshotDir;
    copy.snapshotInterval = values.snapshotInterval;
    copy.restoresSnapshot = values.restoresSnapshot;
    copy.staysReady = values.staysReady;
    copy.host = values.host;
    copy.zone = values.zone;
    change.accept(copy);
    return new JoinConfig(copy);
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
    final Values values = new Values();
    values.addresses = Check.joinAddresses("addresses", all);
    return new JoinConfig(values);
  }

  /** Returns the peer addresses to ask. */
  public List<String> addresses() {
    return values.addresses;
  }

  /** Returns the number of voters; from 1 to 7. Default 3. */
  public int voters() {
    return values.voters;
  }

  /** Returns whether the instance only joins a cluster, and never forms one. Default false. */
  public boolean isJoinOnly() {
    return values.isJoinOnly;
  }

  /** Returns the shared secret. Default empty. */
  public Optional<String> secret() {
    return values.secret;
  }

  /** Returns the second secret that is accepted. Default empty. */
  public Optional<String> acceptedSecret() {
    return values.acceptedSecret.filter(secret -> !Placeholders.isPlaceholder(secret));
  }

  boolean hasAcceptedPlaceholder() {
    return values.acceptedSecret.filter(Placeholders::isPlaceholder).isPresent();
  }

  /** Returns the folder for periodic snapshot files; empty means none. Default empty. */
  public Optional<Path> snapshotDir() {
    return values.snapshotDir;
  }

  /** Returns the time between two snapshot files; from 1 s to 365 days. Default 1 hour. */
  public Duration snapshotInterval() {
    return values.snapshotInterval;
  }

  /** Returns the name of the cluster. Default empty. */
  public Optional<String> clusterName() {
    return values.clusterName;
  }

  /**
   * Returns whether a new cluster starts from the newest snapshot file. By default it does if it
   * has a name and a folder of snapshots.
   */
  public boolean restoresSnapshot() {
    return values.restoresSnapshot.orElse(
        values.clusterName.isPresent() && values.snapshotDir.isPresent());
  }

  boolean isRestoreChosen() {
    return values.restoresSnapshot.isPresent();
  }

  /** Returns whether the instance stays ready while the cluster has no leader. Default false. */
  public boolean staysReady() {
    return values.staysReady;
  }

  /** Returns the name of the machine; empty if the instance finds it out. Default empty. */
  public Optional<String> host() {
    return values.host;
  }

  /** Returns the name of the zone. Default empty. */
  public Optional<String> zone() {
    return values.zone;
  }

  /** Sets the number of voters, which is also the number of instances that forming needs. */
  public JoinConfig withVoters(int voters) {
    return with(copy -> copy.voters = Check.range("voters", 1, VOTERS_MAX, voters));
  }

  /** Sets whether the instance only joins a cluster, and never forms one. */
  public JoinConfig withJoinOnly(boolean isJoinOnly) {
    return with(copy -> copy.isJoinOnly = isJoinOnly);
  }

  /**
   * Names the cluster. Instances with different names never mix, even if a stale address leads from
   * one to the other. An instance without a name mixes with all, so a rolling deployment can add
   * the name.
   *
   * <p>If two clusters with the same name and secret find each other, one of them stops. Behind a
   * DNS name, an instance does not start without a cluster name. To change the name, stop all
   * instances, and keep their data directories.
   *
   * @param name up to 63 ASCII letters, digits, dots, dashes and underscores; different for each
   *     application and environment
   */
  public JoinConfig withClusterName(String name) {
    if (!CLUSTER_NAME.matcher(Check.notNull("name", name)).matches()) {
      throw new IllegalArgumentException(
          "a cluster name has 1 to 63 ASCII letters, digits, dots, dashes and underscores: \"%s\""
              .formatted(Printable.of(name)));
    }
    return with(copy -> copy.clusterName = Optional.of(name));
  }

  /**
   * Encrypts the connections of instances and clients, and admits only those that know this secret.
   * Without it, addresses other than loopback need peer certificates.
   *
   * @param secret at least 16 characters; white space around it is ignored
   * @throws IllegalArgumentException if the secret is too short, or is the placeholder of a
   *     variable: {@code $NAME}, or a text with <code>${NAME}</code> or {@code $(NAME)}
   */
  public JoinConfig withSecret(String secret) {
    var _ = SecretCertificates.checked(Placeholders.refuse(Check.notNull("secret", secret)));
    return with(copy -> copy.secret = Optional.of(secret));
  }

  /**
   * Also admits instances and clients that have this secret, so that three rolling deployments
   * change the secret: accept the new one; exchange the two; drop the old one. The instance still
   * presents that of {@link #withSecret}, without which it does not start.
   *
   * @param secret at least 16 characters; empty for none. The placeholder of a variable that is not
   *     set also counts as none, and the start warns of it
   */
  public JoinConfig withAcceptedSecret(String secret) {
    final Optional<String> accepted =
        Optional.of(Check.notNull("secret", secret)).filter(text -> !text.isBlank());
    accepted
        .filter(text -> !Placeholders.isPlaceholder(text))
        .ifPresent(SecretCertificates::checked);
    return with(copy -> copy.acceptedSecret = accepted);
  }

  /**
   * Lets the leader write a snapshot file at this interval. A cluster keeps its latest five files,
   * and never deletes those of another. All instances must share the folder, since a new cluster
   * starts from the newest file with its name. Without a {@linkplain #withClusterName name}, the
   * files may be another application's, so the instance only starts with a choice in {@link
   * #withRestoresSnapshot}.
   */
  public JoinConfig withSnapshots(Path dir, Duration interval) {
    return with(copy -> {
      copy.snapshotDir = Optional.of(Check.notNull("dir", dir));
      copy.snapshotInterval =
          Check.range("snapshotInterval", SNAPSHOT_INTERVAL_MIN, SNAPSHOT_INTERVAL_MAX, interval);
    });
  }

  /**
   * Sets whether empty instances that form a cluster start from the newest file in the folder of
   * {@link #withSnapshots}, which they must share. Writes after that file are lost. By default a
   * cluster with a name does so.
   */
  public JoinConfig withRestoresSnapshot(boolean restoresSnapshot) {
    return with(copy -> copy.restoresSnapshot = Optional.of(restoresSnapshot));
  }

  /**
   * Sets whether an instance that has been ready stays so while the cluster has no leader. For an
   * application that can serve without coordination. An instance whose cluster has stopped in
   * favour of a second one is not ready in any case.
   */
  public JoinConfig withStaysReady(boolean staysReady) {
    return with(copy -> copy.staysReady = staysReady);
  }

  /**
   * Names the machine that the instance runs on. The voters spread over as many hosts as possible.
   * By default, instances on one Linux kernel share a host, also in containers. On other systems
   * and on loopback, those with one peer address do.
   *
   * @param host up to 253 characters; empty for the default
   */
  public JoinConfig withHost(String host) {
    return with(copy -> copy.host = place("host", host));
  }

  /**
   * Names the group of hosts that can fail together, such as a data centre or a rack. The voters
   * spread over as many zones as possible.
   *
   * @param zone up to 253 characters; empty for none
   */
  public JoinConfig withZone(String zone) {
    return with(copy -> copy.zone = place("zone", zone));
  }

  private static Optional<String> place(String what, String name) {
    if (Check.notNull(what, name).length() > PLACE_CHARS_MAX) {
      throw new IllegalArgumentException(
          "a %s has at most %d characters".formatted(what, PLACE_CHARS_MAX));
    }
    return Optional.of(name.strip()).filter(text -> !text.isEmpty());
  }
}
