package io.cornerstone.server;

import java.nio.file.Path;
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
}
