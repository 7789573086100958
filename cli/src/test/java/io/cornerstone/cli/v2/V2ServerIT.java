package io.cornerstone.cli.v2;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.sun.management.UnixOperatingSystemMXBean;
import io.cornerstone.cli.v2.V2Http.Reply;
import io.cornerstone.cli.v2.tree.Layout;
import io.cornerstone.client.Client;
import io.cornerstone.client.Credentials;
import io.cornerstone.client.KeyRange;
import io.cornerstone.client.auth.Permission;
import io.cornerstone.client.kv.GetOptions;
import io.cornerstone.server.AccessConfig;
import io.cornerstone.server.EmbeddedServer;
import io.cornerstone.server.MaintenanceConfig;
import io.cornerstone.server.ServerConfig;
import io.cornerstone.server.SnapshotRestore;
import io.cornerstone.server.StorageConfig;
import io.cornerstone.server.Waits;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.net.Socket;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** How the v2 API of one member works together with the v3 store and its limits. */
@Timeout(300)
class V2ServerIT {
  private static final String LARGE = "x".repeat(400_000);

  private final ShiftedClock clock = new ShiftedClock();

  @Test
  void theTreeAndItsEventsSurviveCompactionCrashAndRestore(@TempDir Path dir) {
    ServerConfig config = ServerConfig.singleMember(dir.resolve("first"));
    Reply first;
    try (EmbeddedServer server = V2Api.start(config, clock);
        Client v3 = V2Http.of(server).v3()) {
      V2Http http = V2Http.of(server);
      first = http.ok("PUT /d/k value=old");
      assertThat(http.ok("PUT /d/k value=new&ttl=100").body())
          .contains("\"expiration\":\"2030-01-01T00:01:40Z\",\"ttl\":100");
      v3.kv().compact(v3.kv().put("other", "x").join().header().revision()).join();
      v3.maintenance().snapshot(dir.resolve("backup")).join();
      server.kill();
    }
    ServerConfig restored = V2ClusterIT.configs(dir, 1).get(0);
    SnapshotRestore.from(dir.resolve("backup")).run(restored);
    for (ServerConfig again : List.of(config, restored)) {
      ShiftedClock later = new ShiftedClock();
      later.advanceSeconds(60);
      try (EmbeddedServer server = V2Api.start(again, later)) {
        V2Http http = V2Http.of(server);
        assertThat(http.ok("GET /d/k?quorum=true").body()).contains("\"new\"", "\"ttl\":40");
        assertThat(http.ok("GET /d/k?wait=true&waitIndex=" + first.index()).body())
            .isEqualTo(first.body());
        later.advanceSeconds(40);
        assertThat(http.ok("GET /d/k?wait=true&waitIndex=" + (first.index() + 2)).body())
            .contains("expire");
      }
    }
  }

  @Test
  void deepPathsLargeDirectoriesAndLargeValuesFitIntoTransactions() {
    try (EmbeddedServer server = V2Api.start(ServerConfig.DEFAULT, clock);
        Client v3 = V2Http.of(server).v3()) {
      V2Http http = V2Http.of(server);
      http.ok("PUT " + "/d".repeat(512) + " value=deep");
      assertThat(http.ok("GET /d?recursive=true").body()).contains("deep");
      assertThat(http.send("PUT " + "/e".repeat(513)).body()).contains("more than 512 levels");
      int keys = Integer.getInteger("keys", 600);
      V2Http.inParallel(keys, i -> http.ok("POST /d/many ttl=5&value=" + "v".repeat(200)));
      assertThat(http.ok("GET /d/many").node().getAsJsonArray("nodes")).hasSize(keys);
      assertThat(http.ok("HEAD /d/many").body()).isEmpty();
      V2Http.inParallel(6, i -> http.ok("PUT /d/large value=" + LARGE));
      assertThat(http.send("PUT /d/large value=" + LARGE + LARGE).body())
          .contains("the value exceeds");

      long index = http.ok("DELETE /d?recursive=true").index();
      assertThat(count(v3, "keys/")).isZero();
      clock.advanceSeconds(5);
      Waits.until("the deadlines are removed", () -> count(v3, "deadlines/") == 0);
      assertThat(http.ok("GET /").index()).isEqualTo(index);
    }
  }

  private static long count(Client v3, String prefix) {
    return v3.kv()
        .get(KeyRange.prefix(Layout.ROOT + prefix), GetOptions.DEFAULT.withLimit(1))
        .join()
        .count();
  }

  @Test
  void theQuotaAppliesAndRaisesTheAlarm() {
    ServerConfig config =
        ServerConfig.DEFAULT
            .withStorage(StorageConfig.DEFAULT.withQuotaBytes(2 << 20))
            .withMaintenance(MaintenanceConfig.DEFAULT.withRevisionsKept(0));
    try (EmbeddedServer server = V2Api.start(config);
        Client v3 = V2Http.of(server).v3()) {
      V2Http http = V2Http.of(server);
      http.ok("PUT /k value=kept");
      IntStream.range(0, 5).forEach(i -> http.send("POST /fill value=" + LARGE));
      assertThat(http.send("PUT /k value=x").body()).contains("database space exceeded");
      assertThat(v3.maintenance().alarms().join().alarms()).hasSize(1);
      assertThat(http.ok("GET /k").value()).isEqualTo("kept");
    }
  }

  @Test
  void accessControlApplies() {
    ServerConfig config = ServerConfig.DEFAULT.withAccess(AccessConfig.DEFAULT.withBcryptCost(4));
    try (EmbeddedServer server = V2Api.start(config, clock);
        Client v3 = V2Http.of(server).v3()) {
      V2Http http = V2Http.of(server);
      addUser(v3, "root", Permission.read(KeyRange.all()));
      addUser(v3, "reader", Permission.read(KeyRange.prefix(Layout.ROOT)));
      addUser(v3, "writer", Permission.readWrite(KeyRange.prefix(Layout.ROOT)));
      addUser(v3, "other", Permission.readWrite(KeyRange.prefix("/k")));
      var early = http.begin("GET /k?wait=true");
      v3.auth().enable().join();

      V2Http reader = http.as("reader:pw");
      V2Http writer = http.as("writer:pw");
      writer.ok("PUT /k value=secret&ttl=5");
      assertThat(Reply.of(early).body()).isEmpty();
      assertThat(reader.ok("GET /k").value()).isEqualTo("secret");
      for (String user : List.of("", "other:pw", "writer:wrong", "nobody:pw", "writer")) {
        assertRefused(
            http.as(user), "GET /k", "GET /k?wait=true", "PUT /k prevValue=x", "DELETE /k");
      }
      assertRefused(http, "GET /v2/members", "GET /v2/stats/self");
      assertRefused(reader, "PUT /k value=x");
      assertRefused(
          writer,
          "DELETE /v2/members/1",
          "POST /v2/members {\"peerURLs\":[\"http://127.0.0.1:1\"]}");
      assertThat(http.as("root:pw").send("DELETE /v2/members/1").status()).isEqualTo(404);

      var expiry = reader.begin("GET /k?wait=true");
      clock.advanceSeconds(5);
      assertThat(Reply.of(expiry).body()).contains("expire");

      var revoked = reader.begin("GET /k?wait=true");
      try (Client root =
          Client.connect(http.v3Config().withCredentials(new Credentials("root", "pw")))) {
        root.auth().userRevokeRole("reader", "reader").join();
        root.auth().userChangePassword("writer", "new").join();
      }
      assertRefused(writer, "GET /");
      http.as("writer:new").ok("PUT /k value=secret");
      assertThat(Reply.of(revoked).body()).isEmpty();
    }
  }

  private static void addUser(Client v3, String name, Permission permission) {
    v3.auth().userAdd(name, "pw").join();
    v3.auth().roleAdd(name).join();
    v3.auth().roleGrant(name, permission).join();
    v3.auth().userGrantRole(name, name).join();
  }

  private static void assertRefused(V2Http http, String... requests) {
    for (String request : requests) {
      assertThat(http.send(request).status()).as("%s: %s", http, request).isEqualTo(401);
    }
  }

  @Test
  void longPollsAreLimitedAndEndWithTheirClientOrTheServer() throws IOException {
    assumeTrue(
        ManagementFactory.getOperatingSystemMXBean() instanceof UnixOperatingSystemMXBean system
            && system.getMaxFileDescriptorCount() > 3L * LongPolls.POLLS_MAX,
        "the limit of open files is too low");
    List<Socket> sockets = new ArrayList<>();
    try (EmbeddedServer server = V2Api.start(ServerConfig.DEFAULT)) {
      V2Http http = V2Http.of(server);
      try {
        while (sockets.size() < LongPolls.POLLS_MAX) {
          sockets.add(poll(http, "/k?wait=true"));
        }
        assertThat(http.send("GET /k?wait=true").body()).contains("too many requests", "2048");
        http.ok("PUT /other value=x");
      } finally {
        for (Socket socket : sockets) {
          socket.close();
        }
      }
      Waits.until("the polls have ended", () -> watchers(http) == 0);
      var poll = http.begin("GET /k?wait=true");
      Waits.until("the poll is registered", () -> watchers(http) == 1);
      server.close();
      assertThat(Reply.of(poll).body()).isEmpty();
    }
  }

  @Test
  void aStreamThatIsNotReadEndsWhenItLeavesTheWindow() throws IOException {
    try (EmbeddedServer server = V2Api.start(ServerConfig.DEFAULT);
        Socket _ = poll(V2Http.of(server), "/k?wait=true&stream=true")) {
      V2Http http = V2Http.of(server);
      // More than the buffers of the sockets can hold.
      IntStream.range(0, 40).forEach(i -> http.ok("PUT /k noValueOnSuccess=true&value=" + LARGE));
      assertThat(watchers(http)).isEqualTo(1);
      V2Http.inParallel(Layout.WINDOW, i -> http.ok("PUT /other value=x"));
      Waits.until("the stream has ended", () -> watchers(http) == 0);
    }
  }

  private static Socket poll(V2Http http, String target) throws IOException {
    Socket socket = new Socket(http.url().getHost(), http.url().getPort());
    socket.setReceiveBufferSize(4096);
    socket
        .getOutputStream()
        .write(("GET /v2/keys" + target + " HTTP/1.1\r\nHost: localhost\r\n\r\n").getBytes(UTF_8));
    assertThat(socket.getInputStream().readNBytes(12)).asString(UTF_8).isEqualTo("HTTP/1.1 200");
    return socket;
  }

  private static int watchers(V2Http http) {
    return http.ok("GET /v2/stats/store").json().get("watchers").getAsInt();
  }

  @Test
  void changesByV3ClientsDoNotStopTheApi() {
    try (EmbeddedServer server = V2Api.start(ServerConfig.DEFAULT, clock);
        Client v3 = V2Http.of(server).v3()) {
      V2Http http = V2Http.of(server);
      v3.kv().put(Layout.WAITING + "dead", "").join();
      http.ok("PUT /damaged ttl=1");
      assertThat(count(v3, "head/waiting/")).isZero();
      http.ok("PUT /intact ttl=2");
      v3.kv().put(Layout.node("/damaged"), "\1garbage").join();
      assertThat(http.send("GET /damaged").body()).contains("was not written by the v2 API");
      var expiry = http.begin("GET /intact?wait=true");
      clock.advanceSeconds(2);
      assertThat(Reply.of(expiry).body()).contains("expire");

      var poll = http.begin("GET /k?wait=true");
      v3.kv().delete(KeyRange.prefix(Layout.ROOT)).join();
      assertThat(Reply.of(poll).body()).isEmpty();
      assertThat(http.ok("PUT /k value=x").index()).isEqualTo(2);
    }
  }
}
