package io.cornerstone.testkit.cluster;

import static java.util.Objects.requireNonNull;

import io.cornerstone.client.Client;
import io.cornerstone.client.ClientConfig;
import io.cornerstone.client.Credentials;
import io.cornerstone.client.TlsFiles;
import io.cornerstone.client.internal.GrpcClient;
import io.cornerstone.internal.environment.Waiting;
import io.cornerstone.server.ServerConfig;
import io.cornerstone.testkit.host.JvmFlags;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.UnaryOperator;

/**
 * The cluster that a test needs.
 *
 * <pre>{@code
 * TestClusterConfig config =
 *     TestClusterConfig.DEFAULT
 *         .withMembers(3)
 *         .withFlags("--snapshot-count=100")
 *         .withClient(client -> client.withCallTimeout(Duration.ofSeconds(20)));
 * }</pre>
 *
 * @param members number of members; a cluster that is already running may have more
 * @param requestedBackend where the members run; empty for {@link Backend#chosen()}
 * @param flags flags of etcd for all members, and an entry for the {@link #clientPort}
 * @param server settings that have no flag, for members in this JVM
 * @param client settings of the clients
 * @param linkFaults whether proxies carry the connections, so that faults can affect them
 * @param tls whether connections are encrypted
 * @param accessControl whether clients must log in
 */
public record TestClusterConfig(
    int members,
    Optional<Backend> requestedBackend,
    List<String> flags,
    UnaryOperator<ServerConfig> server,
    UnaryOperator<ClientConfig> client,
    boolean linkFaults,
    boolean tls,
    boolean accessControl) {
  /** The administrator of clusters with access control. */
  public static final Credentials ROOT = new Credentials("root", "root");

  /**
   * Begins the entry of {@code flags} that no member gets. A public record cannot gain a component.
   */
  private static final String CLIENT_PORT = "--testkit-client-port=";

  private static final UnaryOperator<ServerConfig> SERVER_DEFAULTS = UnaryOperator.identity();
  private static final UnaryOperator<ClientConfig> CLIENT_DEFAULTS = UnaryOperator.identity();

  /** The last known number of members of clusters that were already running. */
  private static final Map<Backend, Integer> SIZES = new ConcurrentHashMap<>();

  /** One member with default settings, on the backend that the system property chooses. */
  public static final TestClusterConfig DEFAULT =
      new TestClusterConfig(
          1, Optional.empty(), List.of(), SERVER_DEFAULTS, CLIENT_DEFAULTS, false, false, false);

  /** Checks the number of members, and the other arguments for null. */
  public TestClusterConfig {
    if (members < 1) {
      throw new IllegalArgumentException("a cluster needs at least one member, not " + members);
    }
    requireNonNull(requestedBackend, "requestedBackend");
    flags = List.copyOf(requireNonNull(flags, "flags"));
    requireNonNull(server, "server");
    requireNonNull(client, "client");
  }

  /** Sets the number of members, usually one, three or five. Default: 1. */
  public TestClusterConfig withMembers(int members) {
    return new TestClusterConfig(
        members, requestedBackend, flags, server, client, linkFaults, tls, accessControl);
  }

  /** Sets the backend, so that the system property has no effect. */
  public TestClusterConfig withBackend(Backend backend) {
    return new TestClusterConfig(
        members, Optional.of(backend), flags, server, client, linkFaults, tls, accessControl);
  }

  /**
   * Sets flags for all members, in the form {@code --name=value}. Child processes accept all flags
   * of their program. Members in this JVM accept {@code --heartbeat-interval}, {@code
   * --election-timeout}, {@code --snapshot-count}, {@code --snapshot-catchup-entries}, {@code
   * --quota-backend-bytes}, {@code --max-txn-ops} and {@code --max-request-bytes}.
   */
  public TestClusterConfig withFlags(String... flags) {
    return withFlags(List.of(flags), clientPort());
  }

  /**
   * Lets the first member serve clients on this port of 127.0.0.1, for tests that have an address
   * written into them. The other members keep their free ports. Faults and restarts work as usual.
   * Only one cluster at a time can have the port, so such tests cannot run in parallel.
   *
   * @throws IllegalArgumentException if the port is not from 1 to 65535
   */
  public TestClusterConfig withClientPort(int port) {
    if (port < 1 || port > 65_535) {
      throw new IllegalArgumentException("the client port must be from 1 to 65535, not " + port);
    }
    return withFlags(memberFlags(), OptionalInt.of(port));
  }

  private TestClusterConfig withFlags(List<String> memberFlags, OptionalInt clientPort) {
    List<String> all = new ArrayList<>(memberFlags);
    clientPort.ifPresent(port -> all.add(CLIENT_PORT + port));
    return new TestClusterConfig(
        members, requestedBackend, all, server, client, linkFaults, tls, accessControl);
  }

  /** Returns the port of {@link #withClientPort}; empty if the cluster chooses all ports. */
  public OptionalInt clientPort() {
    return flags.stream()
        .filter(flag -> flag.startsWith(CLIENT_PORT))
        .mapToInt(flag -> Integer.parseInt(flag.substring(CLIENT_PORT.length())))
        .findFirst();
  }

  /** Returns the fixed client port of the member with this name. */
  OptionalInt clientPortOf(String member) {
    return member.equals("m1") ? clientPort() : OptionalInt.empty();
  }

  List<String> memberFlags() {
    return flags.stream().filter(flag -> !flag.startsWith(CLIENT_PORT)).toList();
  }

  /**
   * Sets the configuration of members in this JVM. Names, URLs, directories and the list of members
   * are always set by the cluster; see {@link #withClientPort}. Other backends cannot run such a
   * cluster.
   */
  public TestClusterConfig withServer(UnaryOperator<ServerConfig> server) {
    return new TestClusterConfig(
        members, requestedBackend, flags, server, client, linkFaults, tls, accessControl);
  }

  /** Sets the configuration of the clients that the cluster creates. */
  public TestClusterConfig withClient(UnaryOperator<ClientConfig> client) {
    return new TestClusterConfig(
        members, requestedBackend, flags, server, client, linkFaults, tls, accessControl);
  }

  /**
   * Puts a proxy in front of each member, so that {@link Faults} can affect the connections of
   * clients and, if the members are processes, of members. Only tests that need it should pay for
   * it. Members in this JVM have no proxies between them, and need none.
   */
  public TestClusterConfig withLinkFaults() {
    return new TestClusterConfig(
        members, requestedBackend, flags, server, client, true, tls, accessControl);
  }

  /**
   * Encrypts all connections: with clients, which verify the members, and between members, which
   * verify each other. The cluster creates the certificates, and clients that it creates trust
   * them. For other clients, see {@link TestCertificates}.
   */
  public TestClusterConfig withTls() {
    return new TestClusterConfig(
        members, requestedBackend, flags, server, client, linkFaults, true, accessControl);
  }

  /**
   * Starts the cluster with access control on. Clients that the cluster creates are logged in as
   * {@link #ROOT}. {@link TestCluster} adds other users, each with a client.
   */
  public TestClusterConfig withAccessControl() {
    return new TestClusterConfig(
        members, requestedBackend, flags, server, client, linkFaults, tls, true);
  }

  /**
   * Returns the requested backend, or else the one that the system property chooses.
   *
   * @throws IllegalArgumentException if the system property is malformed
   */
  public Backend backend() {
    return requestedBackend.orElseGet(Backend::chosen);
  }

  /** Returns the configuration of a client for these endpoints. */
  public ClientConfig clientConfig(List<String> endpoints) {
    ClientConfig config = ClientConfig.DEFAULT.withEndpoints(endpoints);
    if (tls) {
      config = config.withTls(TlsFiles.DEFAULT.withTrustedCa(TestCertificates.trustedCa()));
    }
    return client.apply(accessControl ? config.withCredentials(ROOT) : config);
  }

  /** Returns the configuration of the cluster's own client, which is always the administrator. */
  ClientConfig adminConfig(List<String> endpoints) {
    ClientConfig config = clientConfig(endpoints);
    return accessControl ? config.withCredentials(ROOT) : config;
  }

  /** Returns the flags of members that run the program of a server. */
  List<String> programFlags() {
    List<String> all = new ArrayList<>();
    all.add("--strict-reconfig-check=false"); // Otherwise members are fixed for five seconds.
    if (accessControl) {
      all.add("--bcrypt-cost=4"); // A login takes 1 ms instead of 50.
    }
    all.addAll(memberFlags());
    return all;
  }

  /**
   * Returns the reason why the backend cannot run this cluster; empty if it can.
   *
   * @param needed what the test does with the cluster
   */
  public Optional<String> obstacle(Set<Capability> needed) {
    Backend backend = backend();
    for (Capability capability : Capability.values()) {
      boolean isNeeded =
          needed.contains(capability) || (linkFaults && capability == Capability.LINKS);
      if (isNeeded && !backend.capabilities().contains(capability)) {
        return Optional.of("the backend " + backend + " cannot " + capability.text());
      }
    }
    if (!(backend instanceof Backend.InJvm) && !server.equals(SERVER_DEFAULTS)) {
      return Optional.of("the backend " + backend + " supports flags, but no ServerConfig");
    }
    return switch (backend) {
      case Backend.InJvm _ ->
          JvmFlags.firstUnknown(memberFlags())
              .map(flag -> "the backend " + backend + " does not support the flag " + flag);
      case Backend.Program _ -> Optional.empty();
      case Backend.Container container ->
          tls
              ? Optional.of("the backend " + backend + " does not support TLS")
              : container.obstacle();
      case Backend.Endpoints running -> obstacleOf(running);
    };
  }

  private Optional<String> obstacleOf(Backend.Endpoints running) {
    if (clientPort().isPresent()) {
      return Optional.of("the members of " + running + " are running and have their own ports");
    }
    if (!flags.isEmpty()) {
      return Optional.of("the members of " + running + " are running and take no flags");
    }
    if (tls) {
      return Optional.of("the members of " + running + " are running and take no certificates");
    }
    if (accessControl) {
      return Optional.of("the members of " + running + " are running and have their own users");
    }
    if (members == 1) {
      return Optional.empty();
    }
    // A registered extension asks before each test, but the answer hardly ever changes.
    int known = SIZES.getOrDefault(running, 0);
    int found = known >= members ? known : size(running);
    SIZES.put(running, found);
    return found >= members
        ? Optional.empty()
        : Optional.of("%s has %d of %d members".formatted(running, found, members));
  }

  private int size(Backend.Endpoints running) {
    ClientConfig asked = clientConfig(running.endpoints()).withCallbackExecutor(Runnable::run);
    try (Client asking = GrpcClient.start(asked)) {
      return Waiting.join(asking.cluster().memberList()).members().size();
    }
  }
}
