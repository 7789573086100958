package io.cornerstone.cli.v2;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.gson.JsonElement;
import com.google.gson.JsonParser;
import io.cornerstone.cli.v2.V2Http.Reply;
import io.cornerstone.server.ClusterConfig;
import io.cornerstone.server.EmbeddedServer;
import io.cornerstone.server.FreePorts;
import io.cornerstone.server.ListenerConfig;
import io.cornerstone.server.RaftConfig;
import io.cornerstone.server.ServerConfig;
import io.cornerstone.server.StorageConfig;
import io.cornerstone.server.Waits;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** The v2 API on three members. */
@Timeout(300)
class V2ClusterIT {
  private static final int WRITES = Boolean.getBoolean("cornerstone.long") ? 600 : 200;

  private final ShiftedClock clock = new ShiftedClock();
  private final List<EmbeddedServer> servers = new ArrayList<>();

  @TempDir Path dir;

  static List<ServerConfig> configs(Path dir, int count) {
    Map<String, List<URI>> members = new TreeMap<>();
    FreePorts.some(count)
        .forEach(port -> members.put("m" + port, List.of(URI.create("http://127.0.0.1:" + port))));
    return members.entrySet().stream()
        .map(member ->
            ServerConfig.DEFAULT
                .withName(member.getKey())
                .withCluster(ClusterConfig.DEFAULT.withInitialMembers(members))
                .withListeners(ListenerConfig.DEFAULT.withPeerUrls(member.getValue()))
                .withStorage(
                    StorageConfig.DEFAULT
                        .withDataDir(dir.resolve(member.getKey()))
                        .withSnapshotCount(20)
                        .withSnapshotCatchUpEntries(5)))
        .toList();
  }

  private List<V2Http> start(List<ServerConfig> configs) {
    configs.forEach(config -> servers.add(V2Api.start(config, clock)));
    return servers.stream().map(V2Http::of).toList();
  }

  @AfterEach
  void stop() {
    servers.forEach(EmbeddedServer::kill);
  }

  @Test
  void concurrentWritesOnAllMembersHaveOneOrder() throws IOException {
    // No election may interrupt the writes, however slow the machine is.
    RaftConfig patient =
        RaftConfig.DEFAULT.withTiming(Duration.ofMillis(100), Duration.ofSeconds(10));
    List<V2Http> members =
        start(configs(dir, 3).stream().map(config -> config.withRaft(patient)).toList());
    var stream = members.get(2).begin("GET /?wait=true&recursive=true&stream=true");
    Map<Long, String> events = new ConcurrentHashMap<>();
    Consumer<Reply> record =
        reply -> assertThat(events.put(reply.index(), reply.body().strip())).isNull();
    record.accept(members.get(0).ok("PUT /counter value=0"));
    V2Http.inParallel(
        WRITES,
        i -> {
          V2Http http = members.get(i % 3);
          Reply reply =
              i % 20 == 0
                  ? increment(http)
                  : http.send(
                      i % 20 == 7 ? "DELETE /queue?recursive=true" : "POST /queue value=" + i);
          if (reply.status() != 404) {
            assertThat(reply.status()).as(reply.body()).isIn(200, 201);
            record.accept(reply);
          }
        });
    assertThat(members.get(1).ok("GET /counter?quorum=true").value())
        .isEqualTo(Integer.toString(WRITES / 20));
    record.accept(members.get(0).ok("POST /queue"));

    List<JsonElement> queue = new ArrayList<>();
    try (BufferedReader lines = new BufferedReader(new InputStreamReader(stream.body(), UTF_8))) {
      for (long index = 2; index < 2 + events.size(); index++) {
        String event = lines.readLine();
        assertThat(event).isEqualTo(events.get(index));
        if (event.contains("\"delete\"")) {
          queue.clear();
        } else if (event.contains("\"create\"")) {
          queue.add(JsonParser.parseString(event).getAsJsonObject().get("node"));
        }
      }
    }
    for (V2Http http : members) {
      assertThat(http.ok("GET /queue?quorum=true").node().getAsJsonArray("nodes"))
          .containsExactlyElementsOf(queue);
    }
    assertThat(members.stream().map(http -> http.send("GET /v2/stats/leader").status()))
        .containsExactlyInAnyOrder(200, 403, 403);
  }

  private static Reply increment(V2Http http) {
    while (true) {
      int seen = Integer.parseInt(http.ok("GET /counter?quorum=true").value());
      Reply reply = http.send("PUT /counter prevValue=" + seen + "&value=" + (seen + 1));
      if (reply.status() != 412) {
        return reply;
      }
    }
  }

  @Test
  void aNewLeaderExpiresKeysAndTheOldOneGetsTheEventsBySnapshot() {
    List<ServerConfig> configs = configs(dir, 3);
    List<V2Http> members = start(configs);
    insist(members.get(0), "PUT /short ttl=10");
    insist(members.get(1), "PUT /renewed ttl=10");
    long index = insist(members.get(2), "PUT /renewed ttl=99&refresh=true").index();
    int leader = IntStream.range(0, 3).filter(i -> servers.get(i).isLeader()).findAny().orElse(0);
    V2Http other = members.get((leader + 1) % 3);
    servers.get(leader).kill();
    clock.advanceSeconds(10);
    String wait = "GET /short?wait=true&waitIndex=" + index;
    String expiry = other.ok(wait).body();
    assertThat(expiry).contains("expire");
    IntStream.range(0, 60).forEach(i -> insist(other, "PUT /fill value=x"));

    servers.set(leader, V2Api.start(configs.get(leader), clock));
    V2Http returned = V2Http.of(servers.get(leader));
    assertThat(returned.ok(wait).body()).isEqualTo(expiry);
    assertThat(insist(returned, "PUT /renewed prevExist=true").body()).contains("\"prevNode\"");
    Waits.until(
        "the leader reports round trips",
        () ->
            servers.stream()
                .map(server -> V2Http.of(server).send("GET /v2/stats/leader").body().strip())
                .anyMatch(body -> body.matches(".*\"success\":[1-9].*")));
  }

  /** Repeats a request that fails because of an election. */
  private static Reply insist(V2Http http, String request) {
    return Stream.generate(() -> http.send(request))
        .limit(100)
        .filter(reply -> reply.status() != 500)
        .findFirst()
        .orElseThrow();
  }
}
