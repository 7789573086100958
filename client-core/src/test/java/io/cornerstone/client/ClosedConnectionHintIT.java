package io.cornerstone.client;

import static org.assertj.core.api.Assertions.assertThat;

import io.cornerstone.client.fake.Eventually;
import io.cornerstone.client.fake.FakeEtcd;
import io.cornerstone.protocol.EtcdError;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.time.Duration;
import java.util.HexFormat;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** What the client says about a port that accepts each connection, and then closes it. */
class ClosedConnectionHintIT {
  private static final byte[] NO_ANSWER = {};
  private static final byte[] TLS_ALERT = HexFormat.of().parseHex("15030300020246" + "0000");

  private final FakeEtcd member = new FakeEtcd();
  private final int port = member.port();
  private final Client client = Client.connect(member.endpoint());
  private final ExecutorService thread = Executors.newSingleThreadExecutor();

  @AfterEach
  void close() {
    client.close();
    member.close();
    thread.shutdownNow();
  }

  @Test
  void guessesTlsForAnEndpointThatHasNeverWorked() throws IOException {
    assertThat(failureAfter(NO_ANSWER, "without an answer")).contains("use https://");
  }

  @Test
  void doesNotGuessTlsForAnEndpointThatHasWorked() throws IOException {
    client.kv().withTimeout(Duration.ofSeconds(30)).get("k").join();

    assertThat(failureAfter(NO_ANSWER, "without an answer")).doesNotContain("https://");
  }

  @Test
  void anAnswerThatThereIsNoLeaderProvesTheSchemeToo() throws IOException {
    member.onGet =
        (request, answer) -> answer.onError(FakeEtcd.status(EtcdError.NO_LEADER).asException());
    awaitFailure("no leader");

    assertThat(failureAfter(NO_ANSWER, "without an answer")).doesNotContain("https://");
  }

  @Test
  void namesAServerThatNowAnswersWithTls() throws IOException {
    client.kv().withTimeout(Duration.ofSeconds(30)).get("k").join();

    assertThat(failureAfter(TLS_ALERT, "answers with TLS")).contains("use https://");
  }

  /** Replaces the member by a port that answers with these bytes. */
  private String failureAfter(byte[] answer, String cause) throws IOException {
    member.close();
    try (ServerSocket listener = new ServerSocket(port, 50, InetAddress.getLoopbackAddress())) {
      var _ = thread.submit(() -> answerUntilClosed(listener, answer));
      return awaitFailure(cause);
    }
  }

  private static void answerUntilClosed(ServerSocket listener, byte[] answer) {
    while (!listener.isClosed()) {
      try (Socket caller = listener.accept()) {
        caller.getOutputStream().write(answer);
        caller.shutdownOutput();
        caller.getInputStream().readAllBytes();
      } catch (IOException e) {
        // The client has reset the connection, or the test has ended.
      }
    }
  }

  private String awaitFailure(String cause) {
    StringBuilder failures = new StringBuilder();
    Eventually.holds(() -> {
      client.kv().withTimeout(Duration.ofMillis(200)).get("k").handle((r, e) -> r).join();
      client.diagnose().join().endpoints().get(0).lastFailure().ifPresent(failures::append);
      return failures.indexOf(cause) >= 0;
    });
    return failures.toString();
  }
}
