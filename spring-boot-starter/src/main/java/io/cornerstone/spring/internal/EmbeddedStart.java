package io.cornerstone.spring.internal;

import io.cornerstone.internal.net.Endpoints;
import io.cornerstone.internal.text.Log;
import io.cornerstone.server.JoinConfig;
import io.cornerstone.server.ListenerConfig;
import io.cornerstone.server.MaintenanceConfig;
import io.cornerstone.server.ServerConfig;
import io.cornerstone.server.ServerStartException;
import io.cornerstone.server.boot.UserForm;
import io.cornerstone.server.env.Setting;
import java.net.URI;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.function.BiFunction;
import org.jspecify.annotations.Nullable;

/** Starts the member that the properties describe. Needs the server's jar. */
final class EmbeddedStart {
  private static final Log LOG = Log.of(EmbeddedStart.class);

  /** The settings that the server demands, and whose properties have the names of their flags. */
  private static final Set<Setting> PROPERTIES =
      Set.of(Setting.CLUSTER_NAME, Setting.DATA_DIR, Setting.RESTORE_SNAPSHOT);

  private EmbeddedStart() {}

  static EmbeddedMember start(CornerstoneProperties.Embedded settings) {
    if (settings.join() == null) {
      requireSingle(settings);
    }
    try {
      return settings.join() == null
          ? SingleMember.start(server(settings))
          : new JoiningMember(join(settings, settings.join()), named(server(settings)));
    } catch (ServerStartException e) {
      throw new SetupException(
          "The embedded member cannot start: " + e.getMessage(),
          "Check the properties cornerstone.embedded.*.",
          e);
    }
  }

  /** Lets the server's messages name properties instead of Java calls. */
  private static ServerConfig named(ServerConfig config) {
    return config.withClientTls(
        UserForm.set(
            config.clientTls(),
            setting ->
                PROPERTIES.contains(setting)
                    ? "cornerstone.embedded." + setting.flag()
                    : UserForm.of(config).of(setting)));
  }

  private static SetupException needsJoin(String name) {
    return new SetupException(
        "The property cornerstone.embedded.%s needs cornerstone.embedded.join; without that, the member is alone"
            .formatted(name),
        "Set cornerstone.embedded.join (the variable CORNERSTONE_EMBEDDED_JOIN) to the addresses of the instances.");
  }

  /** The variable for {@code join} may be misspelled or missing, and no name check sees that. */
  private static void requireSingle(CornerstoneProperties.Embedded settings) {
    if (settings.secret() != null) {
      throw needsJoin("secret");
    }
    if (settings.joinOnly()) {
      throw needsJoin("join-only");
    }
    if (settings.snapshotDir() != null) {
      throw needsJoin("snapshot-dir");
    }
    if (settings.clusterName() != null) {
      throw needsJoin("cluster-name");
    }
    if (Objects.requireNonNullElse(settings.restoreSnapshot(), false)) {
      throw needsJoin("restore-snapshot");
    }
    if (settings.voters() != 1) {
      throw new SetupException(
          "The property cornerstone.embedded.join is not set, so each instance would have a cluster of its own, and all would get the same lock.",
          "Set cornerstone.embedded.join (the variable CORNERSTONE_EMBEDDED_JOIN) to the addresses of the instances. If only one instance ever runs, set cornerstone.embedded.voters=1.");
    }
    if (!Objects.toString(settings.acceptedSecret(), "").isBlank()) {
      LOG.warn(
          "cornerstone.embedded.accepted-secret has no effect without cornerstone.embedded.join: the member is alone, and its connections are not encrypted; set join and secret, or remove accepted-secret");
    }
  }

  private static ServerConfig server(CornerstoneProperties.Embedded settings) {
    if (settings.historyKept().isNegative() || settings.historyKept().isZero()) {
      throw SetupException.invalid("cornerstone.embedded.history-kept", "it must be positive");
    }
    ListenerConfig listeners = ListenerConfig.DEFAULT;
    listeners =
        withUrl(listeners, "client-url", ListenerConfig::withClientUrls, settings.clientUrl());
    listeners = withUrl(listeners, "peer-url", ListenerConfig::withPeerUrls, settings.peerUrl());
    String dataDir = settings.dataDir();
    return (dataDir == null
            ? ServerConfig.DEFAULT
            : ServerConfig.singleMember(SetupException.set("embedded.data-dir", Path::of, dataDir)))
        .withListeners(listeners)
        .withMaintenance(
            SetupException.set(
                "embedded.history-kept",
                MaintenanceConfig.DEFAULT::withHistoryKept,
                settings.historyKept()));
  }

  private static ListenerConfig withUrl(
      ListenerConfig listeners,
      String name,
      BiFunction<ListenerConfig, List<URI>, ListenerConfig> setter,
      @Nullable String url) {
    if (url == null) {
      return listeners;
    }
    try {
      return setter.apply(listeners, List.of(URI.create(url)));
    } catch (IllegalArgumentException e) {
      String reason = String.valueOf(e.getMessage()); // It quotes the URL, which may have a login.
      throw SetupException.invalid(
          "cornerstone.embedded." + name,
          url.contains("@") ? reason.replace(url, Endpoints.printable(url)) : reason);
    }
  }

  private static JoinConfig join(CornerstoneProperties.Embedded settings, List<String> addresses) {
    JoinConfig join =
        SetupException.set("embedded.join", JoinConfig::of, addresses.toArray(String[]::new));
    join =
        SetupException.set(
            "embedded.voters",
            join.withJoinOnly(settings.joinOnly())::withVoters,
            settings.voters());
    join = join.withStaysReady(settings.stayReady());
    Boolean restores = settings.restoreSnapshot();
    if (restores != null) {
      join = join.withRestoresSnapshot(restores);
    }
    join =
        SetupException.set("embedded.host", join::withHost, Objects.toString(settings.host(), ""));
    join =
        SetupException.set("embedded.zone", join::withZone, Objects.toString(settings.zone(), ""));
    join =
        SetupException.set(
            "embedded.accepted-secret",
            join::withAcceptedSecret,
            Objects.toString(settings.acceptedSecret(), ""));
    String name = settings.clusterName();
    if (name != null) {
      join = SetupException.set("embedded.cluster-name", join::withClusterName, name);
    }
    String secret = settings.secret();
    JoinConfig secured =
        secret == null ? join : SetupException.set("embedded.secret", join::withSecret, secret);
    String snapshotDir = settings.snapshotDir();
    if (snapshotDir == null) {
      if (Objects.requireNonNullElse(settings.restoreSnapshot(), false)) {
        throw SetupException.invalid(
            "cornerstone.embedded.restore-snapshot", "it needs cornerstone.embedded.snapshot-dir");
      }
      return secured;
    }
    Path directory = SetupException.set("embedded.snapshot-dir", Path::of, snapshotDir);
    return SetupException.set(
        "embedded.snapshot-interval",
        interval -> secured.withSnapshots(directory, interval),
        settings.snapshotInterval());
  }
}
