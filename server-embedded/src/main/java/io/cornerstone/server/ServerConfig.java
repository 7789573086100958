package io.cornerstone.server;

import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * Configuration of one member, in groups of settings.
 *
 * <pre>{@code
 * ServerConfig simple = ServerConfig.singleMember(Path.of("data"));
 *
 * ServerConfig other =
 *     simple
 *         .withListeners(ListenerConfig.DEFAULT.withClientUrls(List.of(clientUrl)))
 *         .withMaintenance(MaintenanceConfig.DEFAULT.withHistoryKept(Duration.ofHours(1)));
 * }</pre>
 *
 * <p>Immutable: the {@code with} methods return a changed copy. The defaults are etcd's, except
 * that the server listens on free ports of the loopback interface and stores its data in a
 * temporary directory.
 */
@SuppressWarnings("InlineMeSuggester")
public final class ServerConfig {
  /** A cluster of one member on free ports, with its data in a temporary directory. */
  public static final ServerConfig DEFAULT = new ServerConfig(new Draft());

  private final Draft settings; // Never changed.

  private static final class Draft implements Cloneable {
    String name = "default";
    ClusterConfig cluster = ClusterConfig.DEFAULT;
    ListenerConfig listeners = ListenerConfig.DEFAULT;
    TlsConfig clientTls = TlsConfig.DEFAULT;
    TlsConfig peerTls = TlsConfig.DEFAULT;
    HttpConfig http = HttpConfig.DEFAULT;
    StorageConfig storage = StorageConfig.DEFAULT;
    RaftConfig raft = RaftConfig.DEFAULT;
    LimitConfig limits = LimitConfig.DEFAULT;
    MaintenanceConfig maintenance = MaintenanceConfig.DEFAULT;
    AccessConfig access = AccessConfig.DEFAULT;

    Draft copy() {
      try {
        return (Draft) clone();
      } catch (CloneNotSupportedException e) {
        throw new AssertionError(e);
      }
    }
  }

  private ServerConfig(Draft settings) {
    this.settings = settings;
  }

  private ServerConfig with(Consumer<Draft> change) {
    final Draft changed = settings.copy();
    change.accept(changed);
    return new ServerConfig(changed);
  }

  private static String checkedName(String name) {
    if (Check.notNull("name", name).isEmpty()) {
      throw new IllegalArgumentException("name must not be empty");
    }
    return name;
  }

  /** Returns the default configuration with a permanent data directory. */
  public static ServerConfig singleMember(Path dataDir) {
    return DEFAULT.withStorage(StorageConfig.DEFAULT.withDataDir(dataDir));
  }

  /**
   * Returns the name of the member; must be among the initial members, if there are any. Default
   * {@code default}.
   */
  public String name() {
    return settings.name;
  }

  /** Returns the cluster of the member and the rules for changing its members. */
  public ClusterConfig cluster() {
    return settings.cluster;
  }

  /** Returns the URLs that the server listens on and advertises. */
  public ListenerConfig listeners() {
    return settings.listeners;
  }

  /** Returns the TLS settings for the {@code https} URLs of clients. */
  public TlsConfig clientTls() {
    return settings.clientTls;
  }

  /** Returns the TLS settings for connections with other members, in both directions. */
  public TlsConfig peerTls() {
    return settings.peerTls;
  }

  /** Returns the services for HTTP clients. */
  public HttpConfig http() {
    return settings.http;
  }

  /** Returns the directories, the size of the store, and the length of the log. */
  public StorageConfig storage() {
    return settings.storage;
  }

  /** Returns the timing and elections of the consensus protocol. */
  public RaftConfig raft() {
    return settings.raft;
  }

  /** Returns the limits for requests and connections of clients. */
  public LimitConfig limits() {
    return settings.limits;
  }

  /** Returns the periodic work of the server. */
  public MaintenanceConfig maintenance() {
    return settings.maintenance;
  }

  /** Returns the tokens of logged-in users and the hashing of passwords. */
  public AccessConfig access() {
    return settings.access;
  }

  /** Sets the name of the member, which must not be empty. */
  public ServerConfig withName(String name) {
    return with(changed -> changed.name = checkedName(name));
  }

  /** Sets the cluster of the member and the rules for changing its members. */
  public ServerConfig withCluster(ClusterConfig cluster) {
    return with(changed -> changed.cluster = Check.notNull("cluster", cluster));
  }

  /** Sets the URLs that the server listens on and advertises. */
  public ServerConfig withListeners(ListenerConfig listeners) {
    return with(changed -> changed.listeners = Check.notNull("listeners", listeners));
  }

  /** Sets the TLS settings for the {@code https} URLs of clients. */
  public ServerConfig withClientTls(TlsConfig clientTls) {
    return with(changed -> changed.clientTls = Check.notNull("clientTls", clientTls));
  }

  /** Sets the TLS settings for connections with other members, in both directions. */
  public ServerConfig withPeerTls(TlsConfig peerTls) {
    return with(changed -> changed.peerTls = Check.notNull("peerTls", peerTls));
  }

  /** Sets the services for HTTP clients. */
  public ServerConfig withHttp(HttpConfig http) {
    return with(changed -> changed.http = Check.notNull("http", http));
  }

  /** Sets the directories, the size of the store, and the length of the log. */
  public ServerConfig withStorage(StorageConfig storage) {
    return with(changed -> changed.storage = Check.notNull("storage", storage));
  }

  /** Sets the timing and elections of the consensus protocol. */
  public ServerConfig withRaft(RaftConfig raft) {
    return with(changed -> changed.raft = Check.notNull("raft", raft));
  }

  /** Sets the limits for requests and connections of clients. */
  public ServerConfig withLimits(LimitConfig limits) {
    return with(changed -> changed.limits = Check.notNull("limits", limits));
  }

  /** Sets the periodic work of the server. */
  public ServerConfig withMaintenance(MaintenanceConfig maintenance) {
    return with(changed -> changed.maintenance = Check.notNull("maintenance", maintenance));
  }

  /** Sets the tokens of logged-in users and the hashing of passwords. */
  public ServerConfig withAccess(AccessConfig access) {
    return with(changed -> changed.access = Check.notNull("access", access));
  }

  /**
   * @deprecated Use {@link StorageConfig#dataDir storage().dataDir()}.
   */
  @Deprecated
  public Optional<Path> dataDir() {
    return storage().dataDir();
  }

  /**
   * @deprecated Use {@link StorageConfig#walDir storage().walDir()}.
   */
  @Deprecated
  public Optional<Path> walDir() {
    return storage().walDir();
  }

  /**
   * @deprecated Use {@link StorageConfig#snapshotCount storage().snapshotCount()}.
   */
  @Deprecated
  public long snapshotCount() {
    return storage().snapshotCount();
  }

  /**
   * @deprecated Use {@link StorageConfig#snapshotCatchUpEntries
   *     storage().snapshotCatchUpEntries()}.
   */
  @Deprecated
  public long snapshotCatchUpEntries() {
    return storage().snapshotCatchUpEntries();
  }

  /**
   * @deprecated Use {@link ListenerConfig#clientUrls listeners().clientUrls()}.
   */
  @Deprecated
  public List<URI> listenClientUrls() {
    return listeners().clientUrls();
  }

  /**
   * @deprecated Use {@link ListenerConfig#advertisedClientUrls listeners().advertisedClientUrls()}.
   */
  @Deprecated
  public List<URI> advertiseClientUrls() {
    return listeners().advertisedClientUrls();
  }

  /**
   * @deprecated Use {@link ListenerConfig#peerUrls listeners().peerUrls()}.
   */
  @Deprecated
  public List<URI> listenPeerUrls() {
    return listeners().peerUrls();
  }

  /**
   * @deprecated Use {@link ListenerConfig#advertisedPeerUrls listeners().advertisedPeerUrls()}.
   */
  @Deprecated
  public List<URI> initialAdvertisePeerUrls() {
    return listeners().advertisedPeerUrls();
  }

  /**
   * @deprecated Use {@link ClusterConfig#initialMembers cluster().initialMembers()}.
   */
  @Deprecated
  public Map<String, List<URI>> initialCluster() {
    return cluster().initialMembers();
  }

  /**
   * @deprecated Use {@link ClusterConfig#token cluster().token()}.
   */
  @Deprecated
  public String initialClusterToken() {
    return cluster().token();
  }

  /**
   * @deprecated Use {@link ClusterConfig#isReconfigStrict cluster().isReconfigStrict()}.
   */
  @Deprecated
  public boolean isReconfigStrict() {
    return cluster().isReconfigStrict();
  }

  /**
   * @deprecated Use {@link ClusterConfig#forcesNewCluster cluster().forcesNewCluster()}.
   */
  @Deprecated
  public boolean forcesNewCluster() {
    return cluster().forcesNewCluster();
  }

  /**
   * @deprecated Use {@link ClusterConfig#learnersMax cluster().learnersMax()}.
   */
  @Deprecated
  public int learnersMax() {
    return cluster().learnersMax();
  }

  /**
   * @deprecated Use {@link RaftConfig#heartbeatInterval raft().heartbeatInterval()}.
   */
  @Deprecated
  public Duration heartbeatInterval() {
    return raft().heartbeatInterval();
  }

  /**
   * @deprecated Use {@link RaftConfig#electionTimeout raft().electionTimeout()}.
   */
  @Deprecated
  public Duration electionTimeout() {
    return raft().electionTimeout();
  }

  /**
   * @deprecated Use {@link RaftConfig#isPreVote raft().isPreVote()}.
   */
  @Deprecated
  public boolean isPreVote() {
    return raft().isPreVote();
  }

  /**
   * @deprecated Use {@link RaftConfig#isFirstElectionFast raft().isFirstElectionFast()}.
   */
  @Deprecated
  public boolean isFirstElectionFast() {
    return raft().isFirstElectionFast();
  }

  /**
   * @deprecated Use {@link LimitConfig#requestBytesMax limits().requestBytesMax()}.
   */
  @Deprecated
  public int requestBytesMax() {
    return limits().requestBytesMax();
  }

  /**
   * @deprecated Use {@link LimitConfig#txnOpsMax limits().txnOpsMax()}.
   */
  @Deprecated
  public int txnOpsMax() {
    return limits().txnOpsMax();
  }

  /**
   * @deprecated Use {@link StorageConfig#quotaBytes storage().quotaBytes()}. Here, only a negative
   *     number means no limit.
   */
  @Deprecated
  public long quotaBackendBytes() {
    return storage().quotaBytes() == 0 ? -1 : storage().quotaBytes();
  }

  /**
   * @deprecated Use {@link ClusterConfig#joinsExisting cluster().joinsExisting()}.
   */
  @Deprecated
  public ClusterState clusterState() {
    return cluster().joinsExisting() ? ClusterState.EXISTING : ClusterState.NEW;
  }

  /**
   * @deprecated Use {@link #DEFAULT} and the {@code with} methods.
   */
  @Deprecated
  public static Builder builder() {
    return new Builder();
  }

  /**
   * @deprecated Use {@link ClusterConfig#joinsExisting}.
   */
  @Deprecated
  public enum ClusterState {
    NEW,
    EXISTING
  }

  /**
   * @deprecated Use {@link ServerConfig#DEFAULT} and the {@code with} methods. For one thread.
   */
  @Deprecated
  public static final class Builder {
    private final Draft draft = new Draft();

    // These two are valid only as a pair, and may be set in either order.
    private Duration heartbeatInterval = draft.raft.heartbeatInterval();
    private Duration electionTimeout = draft.raft.electionTimeout();

    private Builder() {}

    private Builder set(Consumer<Draft> change) {
      change.accept(draft);
      return this;
    }

    public Builder name(String name) {
      return set(draft -> draft.name = checkedName(name));
    }

    public Builder dataDir(Path directory) {
      return set(draft -> draft.storage = draft.storage.withDataDir(directory));
    }

    public Builder walDir(Path directory) {
      return set(draft -> draft.storage = draft.storage.withWalDir(directory));
    }

    public Builder snapshotCount(long entries) {
      return set(draft -> draft.storage = draft.storage.withSnapshotCount(entries));
    }

    public Builder snapshotCatchUpEntries(long entries) {
      return set(draft -> draft.storage = draft.storage.withSnapshotCatchUpEntries(entries));
    }

    public Builder listenClientUrls(List<URI> urls) {
      return set(draft -> draft.listeners = draft.listeners.withClientUrls(urls));
    }

    public Builder advertiseClientUrls(List<URI> urls) {
      return set(draft -> draft.listeners = draft.listeners.withAdvertisedClientUrls(urls));
    }

    public Builder listenPeerUrls(List<URI> urls) {
      return set(draft -> draft.listeners = draft.listeners.withPeerUrls(urls));
    }

    public Builder initialAdvertisePeerUrls(List<URI> urls) {
      return set(draft -> draft.listeners = draft.listeners.withAdvertisedPeerUrls(urls));
    }

    public Builder initialCluster(Map<String, List<URI>> members) {
      return set(draft -> draft.cluster = draft.cluster.withInitialMembers(members));
    }

    public Builder initialClusterToken(String token) {
      return set(draft -> draft.cluster = draft.cluster.withToken(token));
    }

    public Builder reconfigStrict(boolean isStrict) {
      return set(draft -> draft.cluster = draft.cluster.withReconfigStrict(isStrict));
    }

    public Builder forceNewCluster(boolean forces) {
      return set(draft -> draft.cluster = draft.cluster.withForcesNewCluster(forces));
    }

    public Builder learnersMax(int learners) {
      return set(draft -> draft.cluster = draft.cluster.withLearnersMax(learners));
    }

    public Builder preVote(boolean isPreVote) {
      return set(draft -> draft.raft = draft.raft.withPreVote(isPreVote));
    }

    public Builder firstElectionFast(boolean isFast) {
      return set(draft -> draft.raft = draft.raft.withFastFirstElection(isFast));
    }

    public Builder requestBytesMax(int bytes) {
      return set(draft -> draft.limits = draft.limits.withRequestBytesMax(bytes));
    }

    public Builder txnOpsMax(int operations) {
      return set(draft -> draft.limits = draft.limits.withTxnOpsMax(operations));
    }

    /** Sets the maximum size of the store; 0 for the default, negative for no limit. */
    public Builder quotaBackendBytes(long bytes) {
      long quota = bytes == 0 ? StorageConfig.DEFAULT.quotaBytes() : bytes;
      return set(draft -> draft.storage = draft.storage.withQuotaBytes(quota));
    }

    public Builder clusterState(ClusterState state) {
      boolean joins = Check.notNull("state", state) == ClusterState.EXISTING;
      return set(draft -> draft.cluster = draft.cluster.withJoinsExisting(joins));
    }

    public Builder heartbeatInterval(Duration interval) {
      heartbeatInterval = Check.notNull("interval", interval);
      return this;
    }

    public Builder electionTimeout(Duration timeout) {
      electionTimeout = Check.notNull("timeout", timeout);
      return this;
    }

    public ServerConfig build() {
      return new ServerConfig(draft.copy())
          .withRaft(draft.raft.withTiming(heartbeatInterval, electionTimeout));
    }
  }
}
