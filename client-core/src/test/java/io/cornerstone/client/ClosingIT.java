package io.cornerstone.client;

import static org.assertj.core.api.Assertions.assertThat;

import io.cornerstone.client.fake.Eventually;
import io.cornerstone.client.fake.FakeDns;
import io.cornerstone.client.fake.FakeEtcd;
import io.cornerstone.client.fake.Steps;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * All futures complete when the client is closed, whatever the calls wait for. Futures of a closed
 * client complete at once. Callbacks are held back until the client loop has ended.
 */
@Timeout(60)
class ClosingIT {
  private static final Bytes KEY = Bytes.of("k");

  private final Steps callbacks = new Steps();
  private final FakeEtcd etcd = new FakeEtcd();
  private @TempDir Path directory;

  /** Accepts connections and sends nothing. */
  private ServerSocket silent;

  @BeforeEach
  void listen() throws IOException {
    silent = new ServerSocket(0, 50, InetAddress.getLoopbackAddress());
  }

  @AfterEach
  void close() throws IOException {
    silent.close();
    etcd.close();
  }

  @Test
  void endsCallsToAMemberThatDoesNotAnswer() {
    allCallsEnd(config(silentEndpoint()), () -> {});
  }

  @Test
  void endsCallsThatWaitForALogin() {
    etcd.tokens = login -> null;
    allCallsEnd(
        config(etcd.endpoint()).withCredentials(new Credentials("anna", "secret")),
        () -> Eventually.holds(() -> etcd.logins.get() > 0));
  }

  @Test
  void endsCallsThatWaitForAName() {
    try (FakeDns dns = new FakeDns()) {
      allCallsEnd(
          config("dns://" + dns.address() + "/unknown.test:2379"),
          () -> Eventually.holds(() -> dns.questions.get() > 0));
    }
  }

  /** Some executors run a task on the submitting thread, for example when they are full. */
  @Test
  void closesWhileCallbacksRunOnTheClosingThread() throws IOException {
    Client client = Client.connect(config(etcd.endpoint()).withCallbackExecutor(Runnable::run));
    CompletableFuture<?> status = client.maintenance().status(silentEndpoint());
    try (Socket connection = silent.accept()) {
      client.close();
      assertThat(status).isDone();
    }
  }

  private void allCallsEnd(ClientConfig config, Runnable reached) {
    Client client = Client.connect(config.withCallbackExecutor(callbacks));
    Map<String, CompletableFuture<?>> before = calls(client);
    reached.run();
    client.close();
    allEnd(before);
    allEnd(calls(client));
  }

  private void allEnd(Map<String, CompletableFuture<?>> calls) {
    Eventually.nothingIsLeft(() -> {
      callbacks.run();
      calls.values().removeIf(CompletableFuture::isDone);
      return calls.keySet();
    });
  }

  private Map<String, CompletableFuture<?>> calls(Client client) {
    Map<String, CompletableFuture<?>> calls = new HashMap<>();
    calls.put("get", client.kv().get(KEY));
    calls.put("put", client.kv().put(KEY, KEY));
    calls.put("grant", client.leases().grantAndKeepAlive(Duration.ofSeconds(60), state -> {}));
    calls.put("members", client.cluster().memberList());
    calls.put("status at another endpoint", client.maintenance().status(silentEndpoint()));
    calls.put("snapshot", client.maintenance().snapshot(directory.resolve("one")));
    calls.put(
        "snapshot at another endpoint",
        client.maintenance().snapshot(silentEndpoint(), directory.resolve("two")));
    calls.put("observe", client.electionService().observe(KEY, leader -> {}));
    calls.put("watcher", client.watch().listen(event -> {}).created());
    calls.put("diagnosis", client.diagnose());
    return calls;
  }

  private String silentEndpoint() {
    return "http://127.0.0.1:" + silent.getLocalPort();
  }

  /** Timeouts that do not expire during a test. */
  private static ClientConfig config(String endpoint) {
    return ClientConfig.DEFAULT
        .withEndpoints(List.of(endpoint))
        .withConnectTimeout(Duration.ofMinutes(10))
        .withCallTimeout(Duration.ofMinutes(10));
  }
}
