package io.cornerstone.cli.server;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;

import io.cornerstone.client.fake.Eventually;
import io.cornerstone.server.FreePorts;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Named;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** A member with a heap of 64 MB refuses HTTP input that is too large for it, and keeps serving. */
@Timeout(120)
class SmallHeapHttpIT {
  private static final String VERSION = "GET /version HTTP/1.1\r\nHost: localhost\r\n";
  private static final int CONNECTIONS = 600;

  private static int port;
  private static MainProcess member;

  private final List<Socket> open = new ArrayList<>();

  @BeforeAll
  static void start(@TempDir Path directory) throws Exception {
    port = FreePorts.one();
    String line =
        "--listen-client-urls=http://127.0.0.1:%d --advertise-client-urls=http://127.0.0.1:%<d --listen-peer-urls=http://PEER --max-txn-ops=5000"
            .formatted(port);
    member = new MainProcess(directory, line, Map.of(), "-Xmx64m");
    member.awaitOutput("ready to serve");
  }

  @AfterAll
  static void stop() {
    member.close();
  }

  @AfterEach
  void assertThatTheMemberServes() throws IOException {
    for (Socket socket : open) {
      socket.close();
    }
    assertThat(member.output()).doesNotContain("OutOfMemoryError");
    // A large header fits again when the member has seen the ends of the connections.
    Eventually.holds(
        () -> isAnswered(VERSION + "Connection: close\r\nA: " + "a".repeat(65_000) + "\r\n"));
    assertThat(post("kv/put", "{\"key\":\"YQ==\"}")).startsWith("HTTP/1.1 200 ");
  }

  static Stream<Named<String>> largeHeads() {
    String fields =
        IntStream.range(0, 7000).mapToObj("a%x:b\r\n"::formatted).collect(Collectors.joining());
    String longField = "a: " + "b".repeat(65_000);
    String chunked = "POST /v3/kv/range HTTP/1.1\r\nTransfer-Encoding: chunked\r\n\r\n";
    return Stream.of(
        Named.of("many fields", VERSION + fields),
        Named.of("a long field", VERSION + longField),
        Named.of("many trailers", chunked + "2\r\n{}\r\n0\r\n" + fields));
  }

  @ParameterizedTest
  @MethodSource("largeHeads")
  void refusesUnfinishedHeadsThatExceedTheBudget(String head) throws IOException {
    for (int i = 0; i < CONNECTIONS; i++) {
      send(head);
    }
    Eventually.holds(() -> open.stream().anyMatch(SmallHeapHttpIT::hasAnswer));
    Socket refused = open.stream().filter(SmallHeapHttpIT::hasAnswer).findFirst().orElseThrow();
    assertThat(readLine(refused)).startsWith("HTTP/1.1 503 ");
  }

  @Test
  void countsIdleConnectionsThatHadALongField() {
    String head = VERSION + "a: " + "b".repeat(65_000) + "\r\n";
    // Each counts twice its line, and the budget for connections is below 12 MB.
    assertThat(IntStream.range(0, CONNECTIONS).filter(i -> isAnswered(head)).count())
        .isBetween(20L, 150L);
  }

  @Test
  void survivesPipelinedRequestsBehindAWait() throws IOException {
    post("lease/grant", "{\"TTL\":600,\"ID\":7}");
    post("lease/grant", "{\"TTL\":600,\"ID\":8}");
    assertThat(post("lock/lock", "{\"name\":\"bA==\",\"lease\":7}")).startsWith("HTTP/1.1 200 ");
    // The long first request makes the member's reads large.
    String first = VERSION + "a: " + "b".repeat(3000) + "\r\n\r\n";
    String wait = request("lock/lock", "{\"name\":\"bA==\",\"lease\":8}", "");
    for (int i = 0; i < 400; i++) {
      readLine(send(first + wait + "GET / HTTP/1.1\r\n\r\n".repeat(3000)));
    }
    assertThat(post("lease/revoke", "{\"ID\":8}")).startsWith("HTTP/1.1 200 ");
    assertThat(post("lease/revoke", "{\"ID\":7}")).startsWith("HTTP/1.1 200 ");
  }

  @Test
  void servesManyConnectionsWithLargeTokens() throws IOException {
    for (int i = 0; i < CONNECTIONS; i++) {
      assertThat(readLine(send(VERSION + "Authorization: " + "t".repeat(8192) + "\r\n\r\n")))
          .startsWith("HTTP/1.1 200 ");
    }
  }

  @Test
  void refusesALongNumber() throws IOException {
    assertThat(post("lease/grant", "{\"TTL\":\"" + "1".repeat(200_000) + "\"}"))
        .startsWith("HTTP/1.1 400 ")
        .contains("TTL is a number of more than 100 characters");
  }

  @Test
  void refusesTooManyValues() throws IOException {
    assertThat(post("kv/txn", "{\"success\":[" + "{},".repeat(250_000) + "{}]}"))
        .startsWith("HTTP/1.1 400 ")
        .containsPattern("more than \\d+ values; that limit grows with the server's heap");
  }

  @Test
  void acceptsATransactionOfFiveThousandPuts() throws IOException {
    String put = "{\"request_put\":{\"key\":\"%s\",\"value\":\"dg==\",\"lease\":\"0\"}}";
    String puts =
        IntStream.range(0, 5000)
            .mapToObj(i -> Base64.getEncoder().encodeToString(("k" + i).getBytes(ISO_8859_1)))
            .map(put::formatted)
            .collect(Collectors.joining(","));
    assertThat(post("kv/txn", "{\"success\":[" + puts + "]}")).startsWith("HTTP/1.1 200 ");
  }

  private static String request(String path, String body, String fields) {
    return "POST /v3/%s HTTP/1.1\r\nHost: localhost\r\n%sContent-Length: %d\r\n\r\n%s"
        .formatted(path, fields, body.length(), body);
  }

  private String post(String path, String body) throws IOException {
    try (Socket socket = send(request(path, body, "Connection: close\r\n"))) {
      return new String(socket.getInputStream().readAllBytes(), ISO_8859_1);
    }
  }

  private boolean isAnswered(String head) {
    try {
      return readLine(send(head + "\r\n")).startsWith("HTTP/1.1 200 ");
    } catch (IOException e) {
      return false;
    }
  }

  private Socket send(String text) throws IOException {
    Socket socket = new Socket(InetAddress.getLoopbackAddress(), port);
    open.add(socket);
    socket.setSoTimeout(30_000);
    socket.getOutputStream().write(text.getBytes(ISO_8859_1));
    return socket;
  }

  private static boolean hasAnswer(Socket socket) {
    try {
      return socket.getInputStream().available() > 0;
    } catch (IOException e) {
      return false;
    }
  }

  private static String readLine(Socket socket) throws IOException {
    StringBuilder line = new StringBuilder();
    for (int next; (next = socket.getInputStream().read()) >= ' '; ) {
      line.append((char) next);
    }
    return line.toString();
  }
}
