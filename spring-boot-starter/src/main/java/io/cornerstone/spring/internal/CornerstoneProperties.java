package io.cornerstone.spring.internal;

import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.boot.context.properties.bind.DefaultValue;
import org.springframework.context.ApplicationContext;

/**
 * The settings of the client and the coordinator.
 *
 * @param enabled Whether the starter is active.
 * @param endpoints Members of the cluster, as host:port or as URLs.
 * @param keyPrefix Prefix of all keys of this application, such as "shop/".
 * @param username User to log in as. By default the client does not log in.
 * @param password Password of the user.
 * @param passwordFile File with the password, instead of a fixed one. It is read for each login.
 * @param token Token of another issuer, instead of a user. Nothing renews it.
 * @param tokenFile File with such a token. It is read again when the token must be renewed.
 * @param callTimeout Deadline of a call, retries included.
 * @param connectTimeout Time to wait for a connection before another endpoint is tried.
 * @param memberSyncInterval How often the endpoints are replaced by the cluster's member list. Zero
 *     for never.
 * @param sessionTtl Time after which the cluster frees what a dead instance has held.
 * @param stopMargin Time that work gets to stop in an outage, from one second to a third of the
 *     session TTL. By default it is about one second.
 * @param closeTimeout Bound of closing the coordinator. Running work may use half of it.
 * @param historyRetention Span of history to keep; the application compacts the rest, for all users
 *     of the cluster. By default it does not compact.
 * @param instanceName Name of this instance as a holder or leader. By default it consists of the
 *     process id and the host.
 * @param selfDescription Whether others can see the application, host and process behind each hold.
 * @param awaitCluster Time that the start waits for the cluster before it fails. By default the
 *     application starts without the cluster.
 * @param readyTimeout Time after which listeners, jobs and campaigns begin although the
 *     application's runners have not returned.
 * @param holdUntilCommit Whether a lock or leadership lasts until the end of a caller's transaction
 *     that an annotated method, or the work of a lock's run or call, joins.
 * @param afterCommitBuffer Number of items of committed transactions that can wait in memory while
 *     the cluster is unavailable. With zero, putAfterCommit throws in an outage.
 * @param background The work that the starter begins by itself.
 * @param ssl Encryption.
 * @param embedded A member inside the application.
 */
@ConfigurationProperties("cornerstone")
public record CornerstoneProperties(
    @DefaultValue("true") boolean enabled,
    @DefaultValue("127.0.0.1:2379") List<String> endpoints,
    @DefaultValue("") String keyPrefix,
    @Nullable String username,
    @Nullable String password,
    @Nullable String passwordFile,
    @Nullable String token,
    @Nullable String tokenFile,
    @DefaultValue("5s") Duration callTimeout,
    @DefaultValue("2s") Duration connectTimeout,
    @DefaultValue("0s") Duration memberSyncInterval,
    @DefaultValue("10s") Duration sessionTtl,
    @Nullable Duration stopMargin,
    @DefaultValue("5s") Duration closeTimeout,
    @Nullable Duration historyRetention,
    @Nullable String instanceName,
    @DefaultValue("true") boolean selfDescription,
    @Nullable Duration awaitCluster,
    @DefaultValue("10s") Duration readyTimeout,
    @DefaultValue("true") boolean holdUntilCommit,
    @DefaultValue("0") int afterCommitBuffer,
    @DefaultValue Background background,
    @DefaultValue Ssl ssl,
    @DefaultValue Embedded embedded) {

  /**
   * The work that the starter begins by itself.
   *
   * @param enabled Whether this instance runs jobs, listeners and partitions, and campaigns for
   *     LeaderOnly methods and the roles of Spring Integration. With false, it can still take locks
   *     and submit work.
   */
  public record Background(@DefaultValue("true") boolean enabled) {}

  /**
   * Encryption.
   *
   * @param bundle Name of the SSL bundle with the trusted certificates and the client's key. It
   *     does not apply to an embedded member.
   * @param serverName Name that the servers' certificates must have. By default the host of each
   *     endpoint.
   */
  public record Ssl(@Nullable String bundle, @Nullable String serverName) {}

  /**
   * A member inside the application.
   *
   * @param enabled Whether the application runs a member and uses it instead of the endpoints. It
   *     must come from a source of higher rank than the endpoints, such as a profile.
   * @param dataDir Directory of the member's data. By default the data is temporary. Needed with
   *     join, unless all addresses are loopback.
   * @param clientUrl URL to listen on for other clients. By default a free port.
   * @param historyKept Age above which old revisions are compacted.
   * @param join Peer addresses of the application's instances, which then form one cluster: a list
   *     of host:port, one DNS name with a port, or srv://name. Without them, the member is a
   *     cluster of its own, and voters must be 1.
   * @param voters Number of voters in the cluster of the instances.
   * @param joinOnly Whether this instance only joins a cluster, and never forms one.
   * @param secret Secret of at least 16 characters that admits an instance, and encrypts all
   *     connections. Needed unless all addresses are loopback.
   * @param peerUrl URL to listen on for other instances. By default the address to join that
   *     belongs to this machine.
   * @param snapshotDir Directory for periodic snapshot files of the instances' cluster.
   * @param snapshotInterval Time between two snapshot files.
   * @param restoreSnapshot Whether a new cluster starts from the newest snapshot file. By default a
   *     cluster with a name does. Without a name, snapshot-dir needs this choice.
   * @param clusterName Name of the cluster of the instances. Different names never mix. Needed if
   *     join is a DNS name.
   * @param stayReady Whether the application stays ready while the cluster has no leader.
   * @param host Machine of this instance. The voters spread over machines. By default the instances
   *     on one Linux kernel share a host.
   * @param zone Zone of this instance. The voters spread over zones.
   * @param acceptedSecret A second secret that is accepted while the secret is changed.
   */
  public record Embedded(
      @DefaultValue("false") boolean enabled,
      @Nullable String dataDir,
      @Nullable String clientUrl,
      @DefaultValue("5m") Duration historyKept,
      @Nullable List<String> join,
      @DefaultValue("3") int voters,
      @DefaultValue("false") boolean joinOnly,
      @Nullable String secret,
      @Nullable String peerUrl,
      @Nullable String snapshotDir,
      @DefaultValue("1h") Duration snapshotInterval,
      @Nullable Boolean restoreSnapshot,
      @Nullable String clusterName,
      @DefaultValue("false") boolean stayReady,
      @Nullable String host,
      @Nullable String zone,
      @Nullable String acceptedSecret) {
    /** Leaves out the secret. */
    @Override
    public String toString() {
      return "Embedded[join=" + (join == null ? null : ShownEndpoints.of(join)) + "]";
    }
  }

  /** Reads the settings without an application context. */
  public static CornerstoneProperties bind(Binder binder) {
    return binder.bindOrCreate("cornerstone", CornerstoneProperties.class);
  }

  /** Returns the bean, or reads the settings if the context lacks the starter's core. */
  public static CornerstoneProperties of(ApplicationContext context) {
    return context
        .getBeanProvider(CornerstoneProperties.class)
        .getIfAvailable(() -> bind(Binder.get(context.getEnvironment())));
  }

  /** Leaves out the settings, some of which are secret. */
  @Override
  public String toString() {
    return "CornerstoneProperties";
  }
}
