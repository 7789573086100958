package io.cornerstone.cli.ctl;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.hash.Hashing;
import com.google.protobuf.ByteString;
import io.cornerstone.cli.ctl.run.Console;
import io.cornerstone.protocol.wire.MaintenanceGrpc;
import io.cornerstone.protocol.wire.ResponseHeader;
import io.cornerstone.protocol.wire.SnapshotRequest;
import io.cornerstone.protocol.wire.SnapshotResponse;
import io.cornerstone.protocol.wire.StatusRequest;
import io.cornerstone.protocol.wire.StatusResponse;
import io.cornerstone.server.EmbeddedServer;
import io.cornerstone.server.FreePorts;
import io.cornerstone.server.ServerConfig;
import io.grpc.Server;
import io.grpc.netty.shaded.io.grpc.netty.NettyServerBuilder;
import io.grpc.stub.StreamObserver;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.PrintStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The choice of {@code ctl snapshot save} among its endpoints. */
@Timeout(120)
class SnapshotSaveIT {
  private static final long CLUSTER = 0xa;

  @TempDir private Path directory;
  private final List<Server> servers = new ArrayList<>();
  private final ByteArrayOutputStream out = new ByteArrayOutputStream();
  private final ByteArrayOutputStream err = new ByteArrayOutputStream();

  @AfterEach
  void stop() {
    servers.forEach(Server::shutdownNow);
  }

  /** The members have the ids 1 to 3. Each has its leader, its term and its applied index. */
  @ParameterizedTest(name = "{0}")
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          the leader, also if it lags      | 2 5 90 | 2 5 80 | 2 5 90 | 2
          the highest applied index        | 9 5 80 | 9 5 90 | 9 5 70 | 2
          no member without a leader       | 0 6 99 | 9 5 80 | 9 5 90 | 3
          the later of two leaders         | 1 5 80 | 2 6 80 | 1 5 80 | 2
          no leader that has been replaced | 1 5 80 | 9 6 85 | 9 6 90 | 3
          a leader beside a lost member    | 0 7 80 | 3 5 90 | 3 5 85 | 3
          """)
  void chooses(String rule, String first, String second, String third, int chosen)
      throws IOException {
    List<String> endpoints = new ArrayList<>();
    for (String state : List.of(first, second, third)) {
      endpoints.add(member(CLUSTER, state));
    }

    assertThat(save(String.join(",", endpoints))).as("%s: %s", rule, err).isZero();

    assertThat(saved()).startsWith("member " + chosen);
    assertThat(err.toString(UTF_8))
        .contains("Taking the snapshot from " + endpoints.get(chosen - 1) + " (");
    assertThat(out.toString(UTF_8)).isEqualTo("Snapshot saved at " + file() + "\n");
  }

  @Test
  void reportsTheSkippedEndpointsOnce() throws IOException {
    String failing = serve(new MaintenanceGrpc.MaintenanceImplBase() {});
    String lost = member(CLUSTER, "0 5 90");
    String leader = member(CLUSTER, "3 5 80");

    assertThat(save(String.join(",", failing, lost, lost, leader))).isZero();

    assertThat(err.toString(UTF_8).lines())
        .satisfiesExactly(
            line -> assertThat(line).startsWith("Skipping endpoint " + failing + " ("),
            line -> assertThat(line).isEqualTo("Skipping endpoint %s (it has no leader)", lost),
            line -> assertThat(line).endsWith(leader + " (leader, applied index 80)"));
  }

  @Test
  void failsIfNoEndpointRemains() throws IOException {
    String closed = "127.0.0.1:" + FreePorts.one();
    Files.writeString(file(), "earlier");

    String endpoints = closed + "," + member(CLUSTER, "0 5 90");
    assertThat(ctl(endpoints, "--command-timeout=300ms", "snapshot", "save", file().toString()))
        .isOne();

    assertThat(err.toString(UTF_8))
        .contains("Skipping endpoint " + closed + " (context deadline exceeded")
        .contains("Error: no endpoint answers and has a leader");
    assertThat(saved()).isEqualTo("earlier");
  }

  @ParameterizedTest
  @CsvSource({"9 5 90", "0 5 90"})
  void failsIfTheClustersDiffer(String state) throws IOException {
    String one = member(CLUSTER, "1 5 90");
    String other = member(0xb, state);

    assertThat(save(one + "," + other)).isOne();

    assertThat(err.toString(UTF_8))
        .contains(one + " has cluster id a, " + other + " has cluster id b");
    assertThat(directory).isEmptyDirectory();
  }

  /** Such a member may hold the last copy of the data. */
  @Test
  void aSingleEndpointNeedsNoLeader() throws IOException {
    assertThat(save(member(CLUSTER, "0 5 90") + ",")).isZero();

    assertThat(saved()).startsWith("member 1");
    assertThat(err.toString(UTF_8)).isEmpty();
  }

  @Test
  void logsInAtEachEndpoint() {
    ServerConfig config =
        ServerConfig.DEFAULT.withAccess(ServerConfig.DEFAULT.access().withBcryptCost(4));
    try (EmbeddedServer one = EmbeddedServer.start(config);
        EmbeddedServer other = EmbeddedServer.start(config)) {
      String endpoint = withLogin(one);

      assertThat(save(endpoint + "," + withLogin(other), "--user=root:secret")).isOne();
      assertThat(err.toString(UTF_8)).contains("different clusters");

      String sameMember = endpoint.replace("http://", "");
      assertThat(save(endpoint + "," + sameMember, "--user=root:secret")).isZero();
      assertThat(file()).isNotEmptyFile();
    }
  }

  /** Members share their users, so the endpoint that lets the user in is of another cluster. */
  @Test
  void failsIfAnEndpointRefusesTheLogin() {
    ServerConfig config =
        ServerConfig.DEFAULT.withAccess(ServerConfig.DEFAULT.access().withBcryptCost(4));
    try (EmbeddedServer meant = EmbeddedServer.start(config);
        EmbeddedServer open = EmbeddedServer.start(config)) {
      String endpoint = withLogin(meant);
      open.ready().join();

      assertThat(save(open.clientUrls().get(0) + "," + endpoint, "--user=root:old")).isOne();

      assertThat(err.toString(UTF_8))
          .contains("Error: endpoint " + endpoint + ": etcdserver: authentication failed");
      assertThat(directory).isEmptyDirectory();
    }
  }

  private String withLogin(EmbeddedServer server) {
    server.ready().join();
    String endpoint = server.clientUrls().get(0).toString();
    assertThat(ctl(endpoint, "--command-timeout=60s", "user", "add", "root:secret")).isZero();
    assertThat(ctl(endpoint, "--command-timeout=60s", "auth", "enable")).isZero();
    return endpoint;
  }

  private Path file() {
    return directory.resolve("backup.db");
  }

  private String saved() throws IOException {
    return Files.readString(file(), ISO_8859_1);
  }

  private int save(String endpoints, String... options) {
    List<String> words = new ArrayList<>(List.of(options));
    words.addAll(List.of("--command-timeout=60s", "snapshot", "save", file().toString()));
    return ctl(endpoints, words.toArray(String[]::new));
  }

  private int ctl(String endpoints, String... words) {
    return Ctl.run(
        List.of(words),
        Console.of(
            InputStream.nullInputStream(),
            new PrintStream(out, true, UTF_8),
            new PrintStream(err, true, UTF_8),
            Map.of("ETCDCTL_ENDPOINTS", endpoints, "ETCDCTL_DIAL_TIMEOUT", "60s")));
  }

  /** Starts the next member, and returns its endpoint. */
  private String member(long clusterId, String state) throws IOException {
    String[] numbers = state.split(" ", -1);
    ResponseHeader.Builder header =
        ResponseHeader.newBuilder().setClusterId(clusterId).setMemberId(servers.size() + 1L);
    return serve(
        new Member(
            StatusResponse.newBuilder()
                .setHeader(header)
                .setLeader(Long.parseLong(numbers[0]))
                .setRaftTerm(Long.parseLong(numbers[1]))
                .setRaftAppliedIndex(Long.parseLong(numbers[2]))
                .build()));
  }

  private String serve(MaintenanceGrpc.MaintenanceImplBase service) throws IOException {
    InetSocketAddress address = new InetSocketAddress(InetAddress.getByName("127.0.0.1"), 0);
    Server server = NettyServerBuilder.forAddress(address).addService(service).build().start();
    servers.add(server);
    return "127.0.0.1:" + server.getPort();
  }

  /** Has a fixed status, and a snapshot that consists of its id. */
  private static final class Member extends MaintenanceGrpc.MaintenanceImplBase {
    private final StatusResponse status;

    Member(StatusResponse status) {
      this.status = status;
    }

    @Override
    public void status(StatusRequest request, StreamObserver<StatusResponse> response) {
      response.onNext(status);
      response.onCompleted();
    }

    @Override
    public void snapshot(SnapshotRequest request, StreamObserver<SnapshotResponse> response) {
      byte[] content = ("member " + status.getHeader().getMemberId()).getBytes(UTF_8);
      for (byte[] blob : List.of(content, Hashing.sha256().hashBytes(content).asBytes())) {
        response.onNext(SnapshotResponse.newBuilder().setBlob(ByteString.copyFrom(blob)).build());
      }
      response.onCompleted();
    }
  }
}
