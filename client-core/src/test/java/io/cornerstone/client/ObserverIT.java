package io.cornerstone.client;

import static io.cornerstone.client.LiveClientContract.await;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.cornerstone.client.fake.Eventually;
import io.cornerstone.client.fake.FakeEtcd;
import io.cornerstone.client.fake.FakeWatchStore;
import io.cornerstone.client.lease.KeepAlive;
import io.cornerstone.client.lease.LeaseId;
import io.cornerstone.client.observe.CallObserver;
import io.cornerstone.client.observe.ClientObserver;
import io.cornerstone.client.observe.micrometer.MicrometerObserver;
import io.cornerstone.client.observe.opentelemetry.OpenTelemetryObserver;
import io.cornerstone.protocol.EtcdError;
import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.Tag;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import io.opentelemetry.api.OpenTelemetry;
import io.opentelemetry.api.trace.Span;
import io.opentelemetry.api.trace.SpanBuilder;
import io.opentelemetry.api.trace.Tracer;
import java.io.File;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Proxy;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import jdk.jfr.Recording;
import jdk.jfr.consumer.RecordedEvent;
import jdk.jfr.consumer.RecordingFile;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Events of observers, and the use of the client without the optional libraries. */
@Timeout(60)
class ObserverIT {
  private static final String PUT = "etcdserverpb.KV/Put";
  private static final String WATCH = "etcdserverpb.Watch/Watch";

  private final FakeWatchStore store = new FakeWatchStore();
  private final FakeEtcd server = new FakeEtcd(store);

  @AfterEach
  void close() {
    server.close();
  }

  /** The first connection can take long on a busy machine, and must not need a second attempt. */
  private Client connect() {
    return Client.connect(
        ClientConfig.DEFAULT
            .withEndpoints(List.of(server.endpoint()))
            .withCallTimeout(Duration.ofSeconds(20))
            .withConnectTimeout(Duration.ofSeconds(15)));
  }

  @Test
  void recordsFlightRecorderEvents(@TempDir Path directory) throws Exception {
    Path file = directory.resolve("recording.jfr");
    try (Recording recording = new Recording()) {
      recording.enable("io.cornerstone.client.Call").withoutThreshold();
      recording.start();
      try (Client client = connect()) {
        CompletableFuture<?> recorded = endOfNextCall(client);
        await(client.kv().put(Bytes.of("k"), Bytes.of("v")));
        await(client.watch().listen(event -> {}).created());
        store.failStreams(FakeEtcd.status(EtcdError.NO_LEADER));
        Eventually.holds(() -> store.opened() == 2);
        await(recorded);
      }
      recording.stop();
      recording.dump(file);
    }
    List<RecordedEvent> events = RecordingFile.readAllEvents(file);
    RecordedEvent put =
        named(events, "Call")
            .filter(call -> call.getString("method").equals(PUT))
            .findFirst()
            .orElseThrow();
    assertThat(put.getString("outcome")).isEqualTo("ok");
    assertThat(put.getString("endpoint")).isEqualTo(server.endpoint());
    assertThat(put.getInt("attempts")).isEqualTo(1);
    assertThat(named(events, "StreamOpened")).hasSize(2);
    RecordedEvent lost = named(events, "StreamLost").findFirst().orElseThrow();
    assertThat(lost.getString("method")).isEqualTo(WATCH);
    assertThat(lost.getString("reason")).contains("no leader");
  }

  /** Completes when the next call is recorded. The call's own future can complete earlier. */
  private static CompletableFuture<?> endOfNextCall(Client client) {
    CompletableFuture<Object> ended = new CompletableFuture<>();
    client.observe(
        new ClientObserver() {
          @Override
          public CallObserver callStarted(String method) {
            return ended::complete;
          }
        });
    return ended;
  }

  private static Stream<RecordedEvent> named(List<RecordedEvent> events, String name) {
    return events.stream()
        .filter(event -> event.getEventType().getName().equals("io.cornerstone.client." + name));
  }

  @Test
  void recordsMicrometerMeters() throws Exception {
    SimpleMeterRegistry registry = new SimpleMeterRegistry();
    try (Client client = connect()) {
      AutoCloseable observation =
          client.observe(new MicrometerObserver(registry, Tag.of("cluster", "test")));
      await(client.kv().put(Bytes.of("k"), Bytes.of("v")));
      server.onPut =
          (request, responses) ->
              responses.onError(FakeEtcd.status(EtcdError.LEASE_NOT_FOUND).asRuntimeException());
      assertThatThrownBy(() -> await(client.kv().put(Bytes.of("k"), Bytes.of("v"))))
          .hasCauseInstanceOf(EtcdException.class);
      await(client.watch().listen(event -> {}).created());
      KeepAlive lease = client.leases().keepAlive(new LeaseId(5));
      Eventually.holds(() -> registry.get("etcd.client.leases").gauge().value() == 1);
      lease.close();
      Eventually.holds(() -> registry.get("etcd.client.leases").gauge().value() == 0);
      store.failStreams(FakeEtcd.status(EtcdError.NO_LEADER));
      Eventually.holds(() -> count(registry, "etcd.client.streams.opened", WATCH) == 2);
      assertThat(count(registry, "etcd.client.streams.lost", WATCH)).isEqualTo(1);
      assertThat(registry.get("etcd.client.watchers").tag("cluster", "test").gauge().value())
          .isEqualTo(1);
      // Observers are notified of the end of a call after its caller.
      Eventually.holds(() -> count(registry, "etcd.client.call.attempts", PUT) == 2);
      assertThat(calls(registry, "ok")).isEqualTo(1);
      assertThat(calls(registry, "not_found")).isEqualTo(1);
      observation.close();
      assertThatThrownBy(() -> await(client.kv().put(Bytes.of("k"), Bytes.of("v"))))
          .hasCauseInstanceOf(EtcdException.class);
      assertThat(calls(registry, "not_found")).isEqualTo(1);
    }
  }

  @Test
  void aClosedClientLeavesTheGaugesThatItShares() {
    SimpleMeterRegistry registry = new SimpleMeterRegistry();
    try (Client second = connect()) {
      try (Client first = connect()) {
        for (Client client : List.of(first, second)) {
          client.observe(new MicrometerObserver(registry));
          await(client.watch().listen(event -> {}).created());
          KeepAlive _ = client.leases().keepAlive(new LeaseId(5));
        }
        awaitGauges(registry, 2);
      }
      awaitGauges(registry, 1);
    }
    awaitGauges(registry, 0);
  }

  private static void awaitGauges(SimpleMeterRegistry registry, int value) {
    for (String name : List.of("etcd.client.watchers", "etcd.client.leases")) {
      Eventually.holds(() -> registry.get(name).gauge().value() == value);
    }
  }

  private static double count(SimpleMeterRegistry registry, String name, String method) {
    return registry.find(name).tag("method", method).counters().stream()
        .mapToDouble(Counter::count)
        .sum();
  }

  private static long calls(SimpleMeterRegistry registry, String outcome) {
    return registry
        .get("etcd.client.calls")
        .tag("method", PUT)
        .tag("outcome", outcome)
        .timer()
        .count();
  }

  @Test
  void createsAnOpenTelemetrySpanPerCall() {
    List<String> recorded = new CopyOnWriteArrayList<>();
    try (Client client = connect()) {
      client.observe(new OpenTelemetryObserver(recording(OpenTelemetry.class, recorded)));
      await(client.kv().put(Bytes.of("k"), Bytes.of("v")));
      Eventually.holds(() -> recorded.contains("end"));
    }
    assertThat(recorded)
        .containsSubsequence(
            "spanBuilder " + PUT,
            "setSpanKind CLIENT",
            "setAttribute rpc.system grpc",
            "setAttribute rpc.service etcdserverpb.KV",
            "setAttribute rpc.method " + PUT,
            "startSpan",
            "setAttribute etcd.endpoint " + server.endpoint(),
            "setAttribute server.address " + URI.create(server.endpoint()).getHost(),
            "setAttribute etcd.attempts 1",
            "setAttribute etcd.outcome ok",
            "end");
  }

  /** Records each call and returns another recording object. */
  private static <T> T recording(Class<T> type, List<String> recorded) {
    InvocationHandler handler =
        (proxy, method, args) -> {
          String given =
              args == null
                  ? ""
                  : Arrays.stream(args).map(arg -> " " + arg).reduce("", String::concat);
          recorded.add(method.getName() + given);
          Class<?> answer = method.getReturnType();
          if (answer == type) {
            return proxy;
          }
          return List.of(Tracer.class, SpanBuilder.class, Span.class).contains(answer)
              ? recording(answer, recorded)
              : null;
        };
    return type.cast(Proxy.newProxyInstance(type.getClassLoader(), new Class<?>[] {type}, handler));
  }

  @Test
  void logsExceptionsOfObservers() {
    List<String> recorded = new CopyOnWriteArrayList<>();
    try (Client client = connect()) {
      client.observe(
          new ClientObserver() {
            @Override
            public CallObserver callStarted(String method) {
              throw new IllegalStateException("made up: an observer that throws");
            }

            @Override
            public void watcherStarted() {
              throw new IllegalStateException("made up: an observer that throws");
            }
          });
      client.observe(
          new ClientObserver() {
            @Override
            public void watcherStarted() {
              recorded.add("watcher");
            }
          });
      await(client.kv().put(Bytes.of("k"), Bytes.of("v")));
      await(client.watch().listen(event -> {}).created());
      Eventually.holds(() -> recorded.equals(List.of("watcher")));
    }
  }

  /**
   * Needs a process, not a class loader: when the JVM unloads a second copy of Netty, that copy
   * unregisters the native methods of the first, and later tests hang.
   */
  @Test
  void worksWithoutTheOptionalLibraries(@TempDir Path directory) throws Exception {
    String classPath =
        Arrays.stream(System.getProperty("java.class.path").split(File.pathSeparator))
            .filter(entry -> !entry.contains("micrometer") && !entry.contains("opentelemetry"))
            .collect(Collectors.joining(File.pathSeparator));
    String java = Path.of(System.getProperty("java.home"), "bin", "java").toString();
    Path output = directory.resolve("output");
    Process process =
        new ProcessBuilder(java, "-cp", classPath, PlainUse.class.getName(), server.endpoint())
            .redirectErrorStream(true)
            .redirectOutput(output.toFile())
            .start();
    try {
      assertThat(process.waitFor()).as(Files.readString(output)).isZero();
    } finally {
      process.destroyForcibly();
    }
  }
}
