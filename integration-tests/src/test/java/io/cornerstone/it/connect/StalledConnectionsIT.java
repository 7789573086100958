package io.cornerstone.it.connect;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.DynamicTest.dynamicTest;

import io.cornerstone.cli.gateway.Gateway;
import io.cornerstone.cli.gateway.GatewayConfig;
import io.cornerstone.cli.proxy.GrpcProxy;
import io.cornerstone.cli.proxy.ProxyConfig;
import io.cornerstone.client.Client;
import io.cornerstone.client.ClientConfig;
import io.cornerstone.client.TlsFiles;
import io.cornerstone.it.connect.StallingRelay.Phase;
import io.cornerstone.server.ClusterConfig;
import io.cornerstone.server.ClusterInstance;
import io.cornerstone.server.EmbeddedServer;
import io.cornerstone.server.JoinConfig;
import io.cornerstone.server.ListenerConfig;
import io.cornerstone.server.ServerConfig;
import io.cornerstone.server.StorageConfig;
import io.cornerstone.server.TlsConfig;
import io.cornerstone.testkit.cluster.TestPorts;
import java.io.IOException;
import java.net.Proxy;
import java.net.ProxySelector;
import java.net.SocketAddress;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.io.TempDir;

/**
 * Each kind of connection, stalled in each phase of its opening. The caller must close the stalled
 * connection and get its work done over another one. All cells run at the same time.
 */
class StalledConnectionsIT {
  private static final String SECRET = "0123456789abcdef0123456789abcdef";
  private static final TlsConfig SERVER_TLS = TlsConfig.DEFAULT.withSharedSecret(SECRET);
  private static final TlsFiles CLIENT_TLS = TlsFiles.DEFAULT.withSharedSecret(SECRET);
  private static final Duration PATIENCE = Duration.ofSeconds(90);
  private static final ClientConfig PATIENT = ClientConfig.DEFAULT.withCallTimeout(PATIENCE);

  private enum Kind {
    MEMBER,
    SNAPSHOT,
    INSTANCE,
    CLIENT,
    PROXY,
    GATEWAY
  }

  private final ExecutorService threads = Executors.newCachedThreadPool();
  private final Map<Integer, StallingRelay> relaysByPort = new ConcurrentHashMap<>();
  private final ProxySelector selectorBefore = ProxySelector.getDefault();
  private final List<EmbeddedServer> shared = new ArrayList<>();

  @TempDir Path directory;

  @AfterEach
  void stop() {
    ProxySelector.setDefault(selectorBefore);
    threads.shutdownNow();
    shared.forEach(EmbeddedServer::close);
  }

  @TestFactory
  List<DynamicTest> theCallerGivesUpAndConnectsAgain() throws IOException {
    ProxySelector.setDefault(new StallingLookups());
    URI plain = startShared(Phase.BEFORE_ANY_BYTE);
    URI encrypted = startShared(Phase.WITHIN_TLS);
    List<DynamicTest> cells = new ArrayList<>();
    for (Kind kind : Kind.values()) {
      for (Phase phase : Phase.values()) {
        if (kind != Kind.GATEWAY || phase != Phase.LOOKUP) { // It does not ask the selector.
          Cell cell = new Cell(phase, phase.usesTls ? encrypted : plain);
          Future<?> result = threads.submit(() -> cell.run(kind));
          cells.add(dynamicTest(kind + " " + phase, result::get));
        }
      }
    }
    return cells;
  }

  private URI startShared(Phase phase) throws IOException {
    ServerConfig config = ServerConfig.singleMember(Files.createTempDirectory(directory, "data"));
    EmbeddedServer server =
        EmbeddedServer.start(
            config
                .withListeners(config.listeners().withClientUrls(List.of(phase.url(0))))
                .withClientTls(phase.usesTls ? SERVER_TLS : TlsConfig.DEFAULT));
    shared.add(server);
    server.ready().join();
    return server.clientUrls().get(0);
  }

  private static <T> T await(CompletableFuture<T> future) throws Exception {
    return future.get(PATIENCE.toSeconds(), TimeUnit.SECONDS);
  }

  /** Each lookup first asks for a proxy. Unlike a resolver, this hook can be set at any time. */
  private final class StallingLookups extends ProxySelector {
    @Override
    public List<Proxy> select(URI url) {
      StallingRelay relay = relaysByPort.get(url.getPort());
      if (relay != null && "https".equals(url.getScheme())) { // Not for the relay's own sockets.
        relay.lookUp();
      }
      return List.of(Proxy.NO_PROXY);
    }

    @Override
    public void connectFailed(URI url, SocketAddress proxy, IOException failure) {}
  }

  private final class Cell {
    private final Phase phase;
    private final URI server;
    private final List<StallingRelay> relays = new ArrayList<>();
    private final Deque<AutoCloseable> opened = new ArrayDeque<>();

    Cell(Phase phase, URI server) {
      this.phase = phase;
      this.server = server;
    }

    Kind run(Kind kind) throws Exception {
      try {
        switch (kind) {
          case MEMBER -> twoMembersElectALeader();
          case SNAPSHOT -> aLearnerGetsASnapshot();
          case INSTANCE -> twoInstancesFormACluster();
          case CLIENT -> read(relay(server.getPort()).toString(), phase.usesTls);
          case PROXY -> readThroughTheProxy();
          case GATEWAY -> readThroughTheGateway();
        }
        for (StallingRelay relay : relays) {
          await(relay.over());
        }
        return kind;
      } finally {
        while (!opened.isEmpty()) {
          opened.pop().close();
        }
      }
    }

    private void twoMembersElectALeader() throws Exception {
      List<ServerConfig> both = List.of(member("a", true), member("b", true));
      ClusterConfig cluster = clusterOf(both.get(0), both.get(1));
      EmbeddedServer first = own(EmbeddedServer.start(both.get(0).withCluster(cluster)));
      EmbeddedServer second = own(EmbeddedServer.start(both.get(1).withCluster(cluster)));
      await(first.ready());
      await(second.ready());
    }

    private void aLearnerGetsASnapshot() throws Exception {
      ServerConfig leader = member("a", false);
      ServerConfig learner = member("b", true);
      StorageConfig shortLog = leader.storage().withSnapshotCount(2).withSnapshotCatchUpEntries(1);
      EmbeddedServer first = own(EmbeddedServer.start(leader.withStorage(shortLog)));
      await(first.ready());
      Client client = own(first.newClient(PATIENT));
      for (int i = 0; i < 10; i++) {
        await(client.kv().put("key", "value"));
      }
      await(client.cluster().memberAddLearner(List.of(peerUrls(learner).get(0).toString())));
      ClusterConfig cluster = clusterOf(leader, learner).withJoinsExisting(true);
      await(own(EmbeddedServer.start(learner.withCluster(cluster))).ready());
    }

    private void twoInstancesFormACluster() throws Exception {
      ServerConfig a = instance("a");
      ServerConfig b = instance("b");
      JoinConfig join =
          JoinConfig.of(peerUrls(a).get(0).getAuthority(), peerUrls(b).get(0).getAuthority())
              .withVoters(2);
      ClusterInstance first = ClusterInstance.start(join, a);
      opened.push(first::kill);
      ClusterInstance second = ClusterInstance.start(join, b);
      opened.push(second::kill);
      await(first.ready());
      await(second.ready());
    }

    private void readThroughTheProxy() throws Exception {
      ProxyConfig config =
          ProxyConfig.DEFAULT
              .withListenAddress("127.0.0.1:0")
              .withEndpoints(List.of(relay(server.getPort()).toString()))
              .withMemberTls(phase.usesTls ? CLIENT_TLS : TlsFiles.DEFAULT);
      read(own(GrpcProxy.start(config)).endpoint(), false);
    }

    private void readThroughTheGateway() throws Exception {
      GatewayConfig config =
          GatewayConfig.DEFAULT
              .withListenAddress("127.0.0.1:0")
              .withEndpoints(List.of(relay(server.getPort()).getAuthority()));
      read(phase.url(own(Gateway.start(config)).address().getPort()).toString(), phase.usesTls);
    }

    private void read(String endpoint, boolean usesTls) throws Exception {
      ClientConfig config =
          PATIENT.withEndpoints(List.of(endpoint)).withTls(usesTls ? CLIENT_TLS : TlsFiles.DEFAULT);
      assertThat(await(own(Client.connect(config)).kv().get("key")).header().revision()).isOne();
    }

    /** An instance that checks its peers must also check the clients of a port that it chooses. */
    private ServerConfig instance(String name) throws IOException {
      ServerConfig member = member(name, true);
      return member.withClientTls(member.peerTls());
    }

    private ServerConfig member(String name, boolean isBehindRelay) throws IOException {
      int port = TestPorts.some(1).get(0);
      ServerConfig config = ServerConfig.singleMember(Files.createTempDirectory(directory, name));
      ListenerConfig listeners =
          config
              .listeners()
              .withPeerUrls(List.of(phase.url(port)))
              .withAdvertisedPeerUrls(List.of(isBehindRelay ? relay(port) : phase.url(port)));
      return config
          .withName(name)
          .withListeners(listeners)
          .withPeerTls(phase.usesTls ? SERVER_TLS : TlsConfig.DEFAULT);
    }

    private static ClusterConfig clusterOf(ServerConfig a, ServerConfig b) {
      return ClusterConfig.DEFAULT.withInitialMembers(Map.of("a", peerUrls(a), "b", peerUrls(b)));
    }

    private static List<URI> peerUrls(ServerConfig member) {
      return member.listeners().advertisedPeerUrls();
    }

    private URI relay(int target) throws IOException {
      StallingRelay relay = own(new StallingRelay(phase, target));
      relays.add(relay);
      relaysByPort.put(relay.url().getPort(), relay);
      return relay.url();
    }

    private <T extends AutoCloseable> T own(T part) {
      opened.push(part);
      return part;
    }
  }
}
