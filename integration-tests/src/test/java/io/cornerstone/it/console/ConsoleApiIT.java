package io.cornerstone.it.console;

import static io.cornerstone.it.console.RunningConsole.each;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.gson.JsonObject;
import io.cornerstone.client.Bytes;
import io.cornerstone.client.Client;
import io.cornerstone.client.codec.Codec;
import io.cornerstone.client.kv.KeyValue;
import io.cornerstone.client.kv.PutOptions;
import io.cornerstone.client.lease.LeaseId;
import io.cornerstone.client.txn.Op;
import io.cornerstone.recipes.CoordinatedTimers;
import io.cornerstone.recipes.Coordinator;
import io.cornerstone.recipes.Hold;
import io.cornerstone.recipes.Schedule;
import io.cornerstone.recipes.lock.Mutex;
import io.cornerstone.recipes.session.Session;
import io.cornerstone.testkit.cluster.TestCluster;
import java.io.IOException;
import java.net.Socket;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Base64;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;

/** The guards and calls of a console without access control. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class ConsoleApiIT {
  private static final Duration TTL = Duration.ofMinutes(10);

  private TestCluster cluster;
  private Client client;
  private RunningConsole console;

  @BeforeAll
  void start() {
    cluster = TestCluster.start(1);
    client = Client.connect(RunningConsole.config(cluster));
    console = new RunningConsole(RunningConsole.config(cluster), true);
    console.startWatching(cluster);
  }

  @AfterAll
  void stop() {
    console.close();
    client.close();
    cluster.close();
  }

  /** The JDK's client does not let its caller set {@code Host}. */
  private String exchange(String line, String... headers) throws IOException {
    try (Socket socket = new Socket("127.0.0.1", console.url().getPort())) {
      String head = line + " HTTP/1.1\r\nConnection: close\r\n" + String.join("\r\n", headers);
      socket.getOutputStream().write((head + "\r\n\r\n").getBytes(UTF_8));
      return new String(socket.getInputStream().readAllBytes(), UTF_8);
    }
  }

  @Test
  void answersOnlyToItsOwnNames() throws IOException {
    assertThat(exchange("GET /", "Host: localhost:9000"))
        .startsWith("HTTP/1.1 200")
        .contains("default-src 'none'", "frame-ancestors 'none'", "nosniff", "<!doctype html>");
    assertThat(exchange("GET /", "Host: OPS.test")).startsWith("HTTP/1.1 200");
    for (String host : List.of("Host: other.test", "Host: localhost.other.test")) {
      assertThat(exchange("GET /api/keys", host)).startsWith("HTTP/1.1 403");
    }
    // The HTTP server of Java 27 itself refuses a request without a host.
    assertThat(exchange("GET /api/keys", "Accept: */*")).containsPattern("^HTTP/1.1 40[03]");
    console.advance(Duration.ofMinutes(1));
    assertThat(exchange("GET /", "Host: proxy.test")).contains("text/plain", "--public-url");
    assertThat(console.log()).anyMatch(line -> line.contains("\"proxy.test\""));
  }

  @Test
  void refusesRequestsOfOtherSites() throws IOException {
    String host = "Host: localhost:1";
    for (String header :
        List.of("Origin: http://localhost:2", "Origin: null", "Sec-Fetch-Site: cross-site")) {
      assertThat(exchange("GET /api/keys", host, header)).startsWith("HTTP/1.1 403");
      assertThat(exchange("POST /api/logout", host, header)).startsWith("HTTP/1.1 403");
    }
    assertThat(exchange("POST /api/logout", host)).startsWith("HTTP/1.1 403");
    assertThat(exchange("POST /api/logout", host, "Origin: http://localhost:1"))
        .startsWith("HTTP/1.1 200");
  }

  @Test
  void servesOnlyItsStaticFiles() throws IOException {
    assertThat(exchange("GET /lib/dom.js", "Host: localhost")).contains("text/javascript");
    for (String path : List.of("/../Router.class", "/%2e%2e/static/app.js", "/lib", "/no.js")) {
      assertThat(exchange("GET " + path, "Host: localhost")).startsWith("HTTP/1.1 404");
    }
    assertThat(exchange("DELETE /api/key", "Host: localhost")).startsWith("HTTP/1.1 405");
  }

  @Test
  void badInputNamesItsCause() {
    assertThat(console.get("key", "key", "a\\q").body()).contains("backslash");
    assertThat(console.get("key", "key", "a", "revision", "-1").body()).contains("revision");
    assertThat(console.get("recipes", "kinds", "lock", "from", "?").statusCode()).isEqualTo(400);
    assertThat(console.get("recipe", "name", "", "shape", "line").statusCode()).isEqualTo(400);
    assertThat(console.post("key/put", "key", "a", "value", "").body()).contains("modRevision");
    assertThat(console.post("login", "user", "u".repeat(17_000)).statusCode()).isEqualTo(413);
    assertThat(console.get("key/delete", "key", "a").statusCode()).isEqualTo(404);
  }

  @Test
  void isReadOnlyByDefault() {
    try (RunningConsole readOnly = new RunningConsole(RunningConsole.config(cluster), false)) {
      readOnly.read("login");
      for (String call :
          List.of(
              "key/put",
              "key/delete",
              "recipe/release",
              "dead-letter/retry",
              "dead-letter/retry-all",
              "job/run",
              "job/pause",
              "job/resume",
              "job/delete",
              "dead-letter/drop")) {
        assertThat(readOnly.post(call, "key", "ro", "value", "", "modRevision", 0).body())
            .contains("--allow-writes");
      }
    }
    assertThat(client.kv().get("ro").join().kvs()).isEmpty();
  }

  @Test
  void listsATreeInPagesAndSearchesIt() {
    for (int part = 0; part < 5; part++) {
      String start = part < 4 ? "tree/big/" + part : "tree/k";
      List<Op> puts = IntStream.range(100, 220).mapToObj(i -> Op.put(start + i, "")).toList();
      client.txn().then(puts).commit().join();
    }
    client.kv().put(Bytes.of("tree/z").concat(Bytes.fromHex("ff2f00")), Bytes.of("")).join();
    List<String> keys = new ArrayList<>();
    List<String> counts = new ArrayList<>();
    for (String from = ""; from != null; ) {
      JsonObject page = console.read("keys", "prefix", "tree/", "from", from);
      assertThat(page.getAsJsonArray("entries")).hasSizeLessThanOrEqualTo(100);
      keys.addAll(each(page, "entries", "key"));
      counts.addAll(each(page, "entries", "keys"));
      from = page.has("next") ? page.get("next").getAsString() : null;
    }
    assertThat(keys).hasSize(122).startsWith("tree/big/", "tree/k100").endsWith("tree/z\\xff/");
    assertThat(counts).startsWith("480", "0").endsWith("1");
    assertThat(each(console.read("keys", "prefix", "tree/", "search", "G/321"), "entries", "key"))
        .hasSize(10);
  }

  @Test
  void anEditKeepsTheLeaseAndFailsAfterAnotherChange() {
    LeaseId lease = client.leases().grant(TTL).join().id();
    long seen =
        client
            .kv()
            .put("edit", "1", PutOptions.DEFAULT.withLease(lease))
            .join()
            .header()
            .revision();
    Object[] edit = {"key", "edit", "value", "Mg==", "modRevision", seen};
    assertThat(console.post("key/put", edit).statusCode()).isEqualTo(200);
    assertThat(console.post("key/put", edit).statusCode()).isEqualTo(409);
    assertThat(console.post("key/delete", edit).statusCode()).isEqualTo(409);
    KeyValue now = client.kv().get("edit").join().first().orElseThrow();
    assertThat(now.lease()).isEqualTo(lease);
    assertThat(each(console.read("key", "key", "edit"), "versions", "value"))
        .containsExactly("Mg==", "MQ==");
    client.kv().compact(now.modRevision()).join();
    assertThat(console.read("key", "key", "edit").get("before").getAsString())
        .isEqualTo("COMPACTED");
    assertThat(
            console
                .post("key/delete", "key", "edit", "modRevision", now.modRevision())
                .statusCode())
        .isEqualTo(200);
  }

  @Test
  void followsEachHandOverOfManyLocksWithOneWatch() {
    try (Session session = Session.open(client, TTL).join()) {
      for (int i = 0; i < 40; i++) {
        console.read("recipe", "name", "other-" + i, "shape", "line");
      }
      long after =
          console.read("recipe", "name", "job", "shape", "line").get("revision").getAsLong();
      for (int i = 0; i < 3; i++) {
        new Mutex(session, "job").acquire().join().release().join();
      }
      cluster.await(
          "three holds that began and ended",
          () ->
              console
                      .read("recipe", "name", "job", "shape", "line", "after", after)
                      .getAsJsonArray("handOvers")
                      .size()
                  == 6);
    }
    cluster.await(
        "one watch",
        () -> RunningConsole.metric(cluster, "etcd_debugging_mvcc_watcher_total") == 1);
  }

  @Test
  void asksOnlyThePresentHolderToRelease() {
    try (Session session = Session.open(client, TTL).join()) {
      Hold hold = new Mutex(session, "asked").acquire().join();
      CompletableFuture<String> reason = new CompletableFuture<>();
      hold.onReleaseRequested(request -> reason.complete(request.reason()));
      CompletableFuture<?> released = reason.thenCompose(text -> hold.release());
      assertThat(release(hold.fencingToken() - 1)).isEqualTo(409);
      assertThat(release(hold.fencingToken())).isEqualTo(200);
      assertThat(released).succeedsWithin(TestCluster.PATIENCE);
      assertThat(reason).isCompletedWithValue("stuck");
    }
  }

  private int release(long token) {
    Object[] form = {
      "name", "asked", "shape", "line", "token", token, "reason", "stuck", "graceSeconds", 600
    };
    return console.post("recipe/release", form).statusCode();
  }

  @Test
  void aKeyPrefixIsTheWholeStore() {
    client.kv().put("shop/a", "").join();
    client.kv().put("shoq", "").join();
    try (RunningConsole shop =
        new RunningConsole(RunningConsole.config(cluster).withKeyPrefix("shop/"), false)) {
      assertThat(each(shop.read("keys"), "entries", "key")).containsExactly("a");
      cluster.await(
          "the leader",
          () -> each(shop.read("cluster"), "members", "role").equals(List.of("LEADER")));
    }
  }

  @Test
  void takesALargeValueWhoseEncodingIsLongest() {
    byte[] value = new byte[1_100_000];
    Arrays.fill(value, (byte) 0xff);
    String encoded = Base64.getEncoder().encodeToString(value);
    assertThat(
            console.post("key/put", "key", "ones", "value", encoded, "modRevision", 0).statusCode())
        .isEqualTo(200);
    assertThat(client.kv().get("ones").join().first().orElseThrow().value().size())
        .isEqualTo(value.length);
    client.kv().delete("ones").join();
  }

  @Test
  void aFullLastPageOfTimersHasNoNextPage() throws Exception {
    Schedule later = Schedule.at(Instant.parse("2999-01-01T00:00:00Z"));
    try (Coordinator coordinator = Coordinator.of(client)) {
      CoordinatedTimers<String> timers = coordinator.timers("paged", Codec.UTF8);
      for (int i = 10; i < 35; i++) {
        timers.set("order-" + i, later, "");
      }
      assertThat(console.read("timers", "name", "paged").has("next")).isFalse();

      timers.set("tenant-1", later, "");
      assertThat(console.read("timers", "name", "paged", "key", "order").has("next")).isFalse();
      String next = console.read("timers", "name", "paged").get("next").getAsString();
      assertThat(each(console.read("timers", "name", "paged", "from", next), "items", "key"))
          .containsExactly("tenant-1");
    }
  }

  @Test
  void admitsTheIdOfAChangeOnce() {
    Object[] form = {"key", "repeated", "value", "", "modRevision", 0, "changeId", "1-2"};
    assertThat(console.post("key/put", form).statusCode()).isEqualTo(200);
    client.kv().delete("repeated").join();
    assertThat(console.post("key/put", form).statusCode()).isEqualTo(503);
    assertThat(client.kv().get("repeated").join().first()).isEmpty();
  }
}
