package io.cornerstone.cli.settings;

import io.cornerstone.cli.flags.BadUsageException;
import io.cornerstone.cli.flags.Flag;
import io.cornerstone.cli.flags.FlagValues;
import io.cornerstone.cli.flags.OneLine;
import io.cornerstone.internal.text.FileNames;
import io.cornerstone.internal.text.TextFile;
import io.cornerstone.server.JoinConfig;
import io.cornerstone.server.ListenerConfig;
import java.io.IOException;
import java.util.List;
import java.util.Optional;

/** Converts the flags of a cluster that forms itself. */
public final class JoinSettings {
  private JoinSettings() {}

  /** Returns whether the process is an instance of such a cluster. */
  public static boolean isOn(FlagValues values) {
    return isSet(values, JoinFlags.JOIN);
  }

  static boolean hasSecret(FlagValues values) {
    return isSet(values, JoinFlags.SECRET) || isSet(values, JoinFlags.SECRET_FILE);
  }

  /**
   * Returns the settings. Reads the file of the secret.
   *
   * @throws BadUsageException if a value or the file cannot be used
   */
  public static JoinConfig of(FlagValues values) {
    try {
      final JoinConfig plain = withoutSecretFile(values);
      final JoinConfig join =
          read(values, JoinFlags.SECRET_FILE)
              .map(secret -> withSecret(plain, secret, values.source(JoinFlags.SECRET_FILE)))
              .orElse(plain);
      return read(values, JoinFlags.ACCEPTED_SECRET_FILE)
          .map(join::withAcceptedSecret)
          .orElse(join);
    } catch (IllegalArgumentException e) {
      throw new BadUsageException(OneLine.of(e));
    }
  }

  private static Optional<String> read(FlagValues values, Flag<String> flag) {
    final String file = values.get(flag);
    try {
      return file.isEmpty() ? Optional.empty() : Optional.of(TextFile.read(FileNames.path(file)));
    } catch (IOException e) {
      throw new BadUsageException(values.source(flag) + ": " + TextFile.reason(e));
    }
  }

  private static JoinConfig withoutSecretFile(FlagValues values) {
    JoinConfig join =
        JoinConfig.of(values.get(JoinFlags.JOIN))
            .withVoters(Math.toIntExact(values.get(JoinFlags.BOOTSTRAP_EXPECT)))
            .withJoinOnly(values.get(JoinFlags.JOIN_ONLY))
            .withHost(values.get(JoinFlags.HOST))
            .withZone(values.get(JoinFlags.ZONE))
            .withAcceptedSecret(values.get(JoinFlags.ACCEPTED_SECRET))
            .withStaysReady(values.get(JoinFlags.STAY_READY));
    if (values.isGiven(JoinFlags.RESTORE_SNAPSHOT)) {
      join = join.withRestoresSnapshot(values.get(JoinFlags.RESTORE_SNAPSHOT));
    }
    if (isSet(values, JoinFlags.CLUSTER_NAME)) {
      join = join.withClusterName(values.get(JoinFlags.CLUSTER_NAME));
    }
    if (isSet(values, JoinFlags.SNAPSHOT_DIR)) {
      join =
          join.withSnapshots(
              FileNames.path(values.get(JoinFlags.SNAPSHOT_DIR)),
              values.get(JoinFlags.SNAPSHOT_INTERVAL));
    }
    return isSet(values, JoinFlags.SECRET)
        ? withSecret(join, values.get(JoinFlags.SECRET), values.source(JoinFlags.SECRET))
        : join;
  }

  private static JoinConfig withSecret(JoinConfig join, String secret, String source) {
    try {
      return join.withSecret(secret);
    } catch (IllegalArgumentException e) {
      throw new BadUsageException(source + ": " + OneLine.of(e));
    }
  }

  /** Checks the rules that involve several flags. */
  static void check(FlagValues values) {
    if (!isOn(values)) {
      for (Flag<?> flag : JoinFlags.table().all()) {
        if (isSet(values, flag)) {
          throw new BadUsageException(values.source(flag) + " needs --join");
        }
      }
      return;
    }
    for (Flag<?> flag : List.of(ClusterFlags.INITIAL_CLUSTER, ClusterFlags.ENABLE_V2)) {
      if (isSet(values, flag)) {
        throw new BadUsageException(values.source(flag) + " cannot be used with --join");
      }
    }
    if (DiscoverySettings.of(values).isOn()) {
      throw new BadUsageException("discovery cannot be used with --join");
    }
    checkSecret(values, JoinFlags.SECRET, JoinFlags.SECRET_FILE);
    checkSecret(values, JoinFlags.ACCEPTED_SECRET, JoinFlags.ACCEPTED_SECRET_FILE);
    if (values.get(JoinFlags.RESTORE_SNAPSHOT) && !isSet(values, JoinFlags.SNAPSHOT_DIR)) {
      throw new BadUsageException(
          values.source(JoinFlags.RESTORE_SNAPSHOT) + " needs --snapshot-dir");
    }
    var _ = withoutSecretFile(values);
  }

  private static void checkSecret(FlagValues values, Flag<String> text, Flag<String> file) {
    if (isSet(values, text) && values.source(text).startsWith("flag ")) {
      throw new BadUsageException(
          "other users can read a command line: use --%s or %s"
              .formatted(file.name(), text.variable()));
    }
    if (isSet(values, text) && isSet(values, file)) {
      throw new BadUsageException("set only one of %s and %s".formatted(text.name(), file.name()));
    }
  }

  /** Leaves the URLs that are not set to the instance, since etcd's defaults are on localhost. */
  static ListenerConfig listeners(FlagValues values, ListenerConfig all) {
    final ListenerConfig open = ListenerConfig.DEFAULT;
    return all.withPeerUrls((values.isGiven(MemberFlags.LISTEN_PEER_URLS) ? all : open).peerUrls())
        .withAdvertisedPeerUrls(
            (values.isGiven(ClusterFlags.INITIAL_ADVERTISE_PEER_URLS) ? all : open)
                .advertisedPeerUrls())
        .withClientUrls((values.isGiven(MemberFlags.LISTEN_CLIENT_URLS) ? all : open).clientUrls())
        .withAdvertisedClientUrls(
            (values.isGiven(ClusterFlags.ADVERTISE_CLIENT_URLS) ? all : open)
                .advertisedClientUrls());
  }

  static boolean isSet(FlagValues values, Flag<?> flag) {
    final FlagValues.Given given = values.given().get(flag.name());
    return given != null && !flag.isDefault(given.text(), given.source());
  }
}
