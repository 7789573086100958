package io.cornerstone.cli.v2;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;

import io.cornerstone.cli.v2.tree.Layout;
import io.cornerstone.client.Bytes;
import io.cornerstone.client.Client;
import io.cornerstone.client.KeyRange;
import io.cornerstone.server.EmbeddedServer;
import io.cornerstone.server.ServerConfig;
import io.cornerstone.server.Waits;
import java.io.IOException;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The v2 API with v3 clients that change its keys, and with unusual HTTP clients. */
@Timeout(300)
class V2MisuseIT {
  private final EmbeddedServer server = V2Api.start(ServerConfig.DEFAULT);
  private final V2Http http = V2Http.of(server);
  private final Client v3 = http.v3();

  @AfterEach
  void stop() {
    v3.close();
    server.close();
  }

  @Test
  void pollsDoNotUseTheEventsOfADeletedTree() {
    http.ok("PUT /a value=old");
    assertThat(http.ok("GET /a?wait=true&waitIndex=2").value()).isEqualTo("old");
    v3.kv().delete(KeyRange.prefix(Layout.ROOT)).join();
    http.ok("PUT /b value=other");
    http.ok("PUT /a value=new");
    assertThat(http.ok("GET /a?wait=true&waitIndex=2").value()).isEqualTo("new");
  }

  @Test
  void theTreeContinuesWithHigherIndexesWhenItsIndexIsOverwritten() {
    List<byte[]> values = List.of(storedIndex(Long.MAX_VALUE), storedIndex(-1), new byte[0]);
    for (byte[] value : values) {
      long before = modifiedIndex("PUT /k value=x");
      v3.kv().put(Bytes.of(Layout.INDEX), Bytes.of(value)).join();
      assertThat(http.ok("GET /k").value()).isEqualTo("x");
      long after = modifiedIndex("PUT /k value=y");
      assertThat(after).isGreaterThan(before);
      assertThat(http.ok("GET /k?wait=true&waitIndex=" + after).value()).isEqualTo("y");
    }
    http.ok("PUT /short ttl=0");
    v3.kv().put(Bytes.of(Layout.INDEX), Bytes.of("foreign")).join();
    Waits.until("the key has expired", () -> http.send("GET /short").status() == 404);
  }

  private static byte[] storedIndex(long index) {
    return ByteBuffer.allocate(9).put((byte) 1).putLong(index).array();
  }

  private long modifiedIndex(String request) {
    return http.ok(request).node().get("modifiedIndex").getAsLong();
  }

  @Test
  void keysThatAreNotUtf8AreIgnored() {
    http.ok("PUT /d/z value=x");
    V2Http.inParallel(
        WriteLoop.BATCH_WRITES_MAX,
        i -> putNotUtf8(Layout.ROOT + "deadlines/" + "0".repeat(20) + "/" + i));
    putNotUtf8(Layout.node("/d/a"));
    http.ok("PUT /short ttl=0");
    Waits.until("the key has expired", () -> http.send("GET /short").status() == 404);
    assertThat(http.ok("GET /d").node().getAsJsonArray("nodes")).hasSize(1);
  }

  @ParameterizedTest
  @ValueSource(strings = {"deadlines/!", "deadlines/00000000000000000001x", "head/a"})
  void keysOfV3ClientsDoNotBlockTheExpiry(String prefix) {
    http.ok("PUT /first value=x");
    V2Http.inParallel(
        300, i -> v3.kv().put(Bytes.of(Layout.ROOT + prefix + i), Bytes.of("")).join());
    http.ok("PUT /short ttl=0");
    Waits.until("the key has expired", () -> http.send("GET /short").status() == 404);
  }

  private void putNotUtf8(String prefix) {
    v3.kv().put(Bytes.of((prefix + (char) 0xff).getBytes(ISO_8859_1)), Bytes.of("")).join();
  }

  @Test
  void pipelinedPollsEndWithTheirClient() throws IOException {
    String poll = "GET /v2/keys/k?wait=true HTTP/1.1\r\nHost: localhost\r\n\r\n";
    try (Socket socket = new Socket(http.url().getHost(), http.url().getPort())) {
      socket.setSoTimeout((int) V2Http.TIMEOUT.toMillis());
      socket.getOutputStream().write(poll.repeat(3).getBytes(ISO_8859_1));
      socket.shutdownOutput();
      assertThat(socket.getInputStream().readAllBytes())
          .asString(ISO_8859_1)
          .containsSubsequence("200 OK", "200 OK", "200 OK");
    }
    assertThat(http.ok("GET /v2/stats/store").json().get("watchers").getAsInt()).isZero();
  }
}
