package io.cornerstone.cli.settings;

import io.cornerstone.cli.flags.BadUsageException;
import io.cornerstone.cli.flags.Flag;
import io.cornerstone.cli.flags.FlagValues;
import io.cornerstone.cli.flags.OneLine;
import io.cornerstone.internal.net.Endpoints;
import io.cornerstone.internal.text.FileNames;
import io.cornerstone.server.ClusterConfig;
import io.cornerstone.server.ListenerConfig;
import io.cornerstone.server.RaftConfig;
import io.cornerstone.server.ServerConfig;
import io.cornerstone.server.StorageConfig;
import java.net.InetAddress;
import java.net.NetworkInterface;
import java.net.SocketException;
import java.net.URI;
import java.net.UnknownHostException;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;

/** Converts flag values to a {@link ServerConfig} and checks rules that involve several flags. */
public final class ServerSettings {
  private static final long ELECTION_MILLIS_MAX = 50_000;
  private static final int HEARTBEATS_PER_ELECTION_MIN = 5;

  private final FlagValues values;
  private final String name;

  private ServerSettings(FlagValues values) {
    this.values = values;
    this.name = values.get(MemberFlags.NAME);
  }

  /**
   * Returns the configuration of the member. Discovery may add the initial members to it.
   *
   * @throws BadUsageException if values contradict each other
   */
  public static ServerConfig toConfig(FlagValues values) {
    try {
      IgnoredRules.check(values);
      return new ServerSettings(values).toConfig();
    } catch (IllegalArgumentException e) {
      throw new BadUsageException(OneLine.of(e));
    }
  }

  private ServerConfig toConfig() {
    checkTimes();
    checkClientUrls();
    DiscoverySettings.of(values);
    JoinSettings.check(values);
    Map<String, List<URI>> members = initialCluster();
    ListenerConfig listeners = ListenerSettings.of(values, advertisePeerUrls(members));
    return ServerConfig.DEFAULT
        .withName(name)
        .withCluster(cluster(members))
        .withListeners(
            JoinSettings.isOn(values) ? JoinSettings.listeners(values, listeners) : listeners)
        .withClientTls(TlsSettings.clients(values))
        .withPeerTls(TlsSettings.peers(values))
        .withHttp(ListenerSettings.http(values))
        .withStorage(storage())
        .withRaft(raft())
        .withLimits(LimitSettings.of(values))
        .withMaintenance(MaintenanceSettings.of(values))
        .withAccess(AccessSettings.of(values));
  }

  private ClusterConfig cluster(Map<String, List<URI>> members) {
    return ClusterConfig.DEFAULT
        .withInitialMembers(members)
        .withToken(values.get(ClusterFlags.INITIAL_CLUSTER_TOKEN))
        .withJoinsExisting(values.get(ClusterFlags.INITIAL_CLUSTER_STATE).equals("existing"))
        .withLearnersMax(Math.toIntExact(values.get(ClusterFlags.MAX_LEARNERS)))
        .withReconfigStrict(values.get(ClusterFlags.STRICT_RECONFIG_CHECK))
        .withForcesNewCluster(values.get(ClusterFlags.FORCE_NEW_CLUSTER));
  }

  /** For quota and log length, 0 means the default, as in etcd. */
  private StorageConfig storage() {
    StorageConfig storage = StorageConfig.DEFAULT.withDataDir(dataDir());
    if (!values.get(MemberFlags.WAL_DIR).isEmpty()) {
      storage = storage.withWalDir(path(MemberFlags.WAL_DIR, values.get(MemberFlags.WAL_DIR)));
    }
    long quotaBytes = values.get(MemberFlags.QUOTA_BACKEND_BYTES);
    long snapshotCount = values.get(MemberFlags.SNAPSHOT_COUNT);
    long catchUpEntries = values.get(MemberFlags.SNAPSHOT_CATCHUP_ENTRIES);
    return storage
        .withQuotaBytes(quotaBytes == 0 ? storage.quotaBytes() : quotaBytes)
        .withSnapshotCount(snapshotCount == 0 ? storage.snapshotCount() : snapshotCount)
        .withSnapshotCatchUpEntries(
            catchUpEntries == 0 ? storage.snapshotCatchUpEntries() : catchUpEntries);
  }

  private RaftConfig raft() {
    return RaftConfig.DEFAULT
        .withTiming(millis(MemberFlags.HEARTBEAT_INTERVAL), millis(MemberFlags.ELECTION_TIMEOUT))
        .withPreVote(values.get(ClusterFlags.PRE_VOTE))
        .withFastFirstElection(values.get(MemberFlags.INITIAL_ELECTION_TICK_ADVANCE));
  }

  private Path dataDir() {
    return path(
        MemberFlags.DATA_DIR,
        values.isGiven(MemberFlags.DATA_DIR) ? values.get(MemberFlags.DATA_DIR) : name + ".etcd");
  }

  private Path path(Flag<String> flag, String text) {
    try {
      return FileNames.path(text);
    } catch (InvalidPathException e) {
      throw new BadUsageException(
          "invalid value \"%s\" for %s: must be a path (%s)"
              .formatted(text, values.source(flag), e.getReason()));
    }
  }

  private void checkTimes() {
    long heartbeat = values.get(MemberFlags.HEARTBEAT_INTERVAL);
    long election = values.get(MemberFlags.ELECTION_TIMEOUT);
    requirePositive(MemberFlags.HEARTBEAT_INTERVAL);
    requirePositive(MemberFlags.ELECTION_TIMEOUT);
    if (election / HEARTBEATS_PER_ELECTION_MIN < heartbeat) {
      throw new BadUsageException(
          "--election-timeout[%dms] should be at least as 5 times as --heartbeat-interval[%dms]"
              .formatted(election, heartbeat));
    }
    if (election > ELECTION_MILLIS_MAX) {
      throw new BadUsageException(
          "--election-timeout[%dms] is too long, and should be set less than %dms"
              .formatted(election, ELECTION_MILLIS_MAX));
    }
  }

  private void requirePositive(Flag<Long> millis) {
    if (values.get(millis) == 0) {
      throw new BadUsageException("--" + millis.name() + " must be >0 (set to 0ms)");
    }
  }

  /** As in etcd, a configuration file may set the listen URLs without the advertised ones. */
  private void checkClientUrls() {
    if (!values.isFromFile()
        && !JoinSettings.isOn(values)
        && values.isGiven(MemberFlags.LISTEN_CLIENT_URLS)
        && !values.isGiven(ClusterFlags.ADVERTISE_CLIENT_URLS)) {
      throw new BadUsageException(
          "--advertise-client-urls is required when --listen-client-urls is set explicitly");
    }
  }

  /** Empty unless set: a member without data then creates a cluster of its own. */
  private Map<String, List<URI>> initialCluster() {
    return values.isGiven(ClusterFlags.INITIAL_CLUSTER)
        ? values.get(ClusterFlags.INITIAL_CLUSTER)
        : Map.of();
  }

  /**
   * Returns the peer URLs of this member as written in {@code --initial-cluster}: member ids are
   * derived from them and must be the same on every member.
   */
  private List<URI> advertisePeerUrls(Map<String, List<URI>> members) {
    List<URI> advertised = values.get(ClusterFlags.INITIAL_ADVERTISE_PEER_URLS);
    if (members.isEmpty()) {
      return advertised;
    }
    List<URI> own = members.get(name);
    if (own == null) {
      throw new BadUsageException(
          "couldn't find local name \"%s\" in the initial cluster configuration: --name must be one of %s"
              .formatted(name, String.join(", ", members.keySet())));
    }
    if (!Set.copyOf(own).equals(Set.copyOf(advertised))
        && !isServedByDefault(own)
        && !addresses(own).equals(addresses(advertised))) {
      throw new BadUsageException(
          "--initial-cluster has %s for member %s, but --initial-advertise-peer-urls is %s; both must be the same"
              .formatted(texts(own), name, texts(advertised)));
    }
    return own;
  }

  /** As in etcd, a member that listens on all interfaces need not advertise its own address. */
  private boolean isServedByDefault(List<URI> own) {
    URI listening = values.get(MemberFlags.LISTEN_PEER_URLS).get(0);
    return !values.isGiven(ClusterFlags.INITIAL_ADVERTISE_PEER_URLS)
        && "0.0.0.0".equals(Endpoints.host(listening))
        && own.stream()
            .allMatch(url ->
                url.getScheme().equals(listening.getScheme())
                    && Endpoints.port(url) == Endpoints.port(listening)
                    && isThisMachine(Endpoints.requireHost(url)));
  }

  private static boolean isThisMachine(String host) {
    try {
      InetAddress address = InetAddress.getByName(host);
      return address.isLoopbackAddress() || NetworkInterface.getByInetAddress(address) != null;
    } catch (UnknownHostException | SocketException e) {
      return false;
    }
  }

  private Duration millis(Flag<Long> flag) {
    return Duration.ofMillis(values.get(flag));
  }

  private static String texts(List<URI> urls) {
    return String.join(",", urls.stream().map(URI::toString).toList());
  }

  /** Resolves the host names, since etcd treats a name and its address as equal here. */
  private static Set<String> addresses(List<URI> urls) {
    Set<String> addresses = new TreeSet<>();
    for (URI url : urls) {
      addresses.add(
          url.getScheme()
              + "://"
              + resolved(Endpoints.requireHost(url))
              + ":"
              + Endpoints.port(url));
    }
    return addresses;
  }

  private static String resolved(String host) {
    try {
      return InetAddress.getByName(host).getHostAddress();
    } catch (UnknownHostException e) {
      return host;
    }
  }
}
