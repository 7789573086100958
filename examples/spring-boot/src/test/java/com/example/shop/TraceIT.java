package com.example.shop;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.example.shop.Instance.Event;
import io.cornerstone.testkit.cluster.TestCluster;
import io.cornerstone.testkit.junit.WithCluster;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import jdk.jfr.consumer.RecordedEvent;
import jdk.jfr.consumer.RecordingFile;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Follows the traces of requests to one process into the listener of another one. */
@WithCluster
class TraceIT {
  private static final Duration PATIENCE = Duration.ofMinutes(3);
  private static final HttpClient HTTP =
      HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
  private static final Path RECORDING = Path.of("target", "trace-b.jfr");
  private static final String WITH_TRACE = "-Dlog-suffix= in trace %X{traceId}";
  private static final String PORT = "Tomcat started on port (\\d+)";
  private static final String SHIPPED = "shipped order (\\d+ in trace \\w*)";

  private final List<Instance> instances = new ArrayList<>();
  private int ordered;

  @AfterEach
  void killAll() {
    instances.forEach(instance -> instance.process.destroyForcibly().onExit().join());
  }

  @Test
  void aListenerContinuesTheTraceOfARequest(TestCluster cluster) throws Exception {
    Files.deleteIfExists(RECORDING);
    Instance web = start("trace-a", cluster, List.of(WITH_TRACE));
    Instance worker = start("trace-b", cluster, List.of(WITH_TRACE, recordingOption()));
    await().atMost(PATIENCE).until(() -> !web.events(PORT).isEmpty());
    await().atMost(PATIENCE).until(() -> !worker.events("Started (Shop)").isEmpty());

    // More orders than one instance ships, so that the other one gets some.
    await().atMost(PATIENCE).until(() -> order(web) == 200 && worker.events(SHIPPED).size() >= 5);
    worker.process.destroy();
    await().atMost(PATIENCE).until(() -> !worker.process.isAlive());

    for (Event shipped : worker.events(SHIPPED)) {
      int number = Integer.parseInt(shipped.detail().split(" ")[0]);
      assertThat(shipped.detail()).endsWith(" " + traceOf(number));
    }
    checkVirtualThreads();
  }

  private Instance start(String name, TestCluster cluster, List<String> options)
      throws IOException {
    Instance instance = new Instance(name, cluster.endpoints(), "jdbc:h2:mem:shop", options);
    instances.add(instance);
    return instance;
  }

  private static String recordingOption() {
    StringBuilder option = new StringBuilder("-XX:StartFlightRecording:settings=none");
    for (String event : List.of("+jdk.ThreadSleep", "+jdk.VirtualThreadPinned")) {
      for (String setting : List.of("enabled=true", "stackTrace=true", "threshold=0ms")) {
        option.append(',').append(event).append('#').append(setting);
      }
    }
    return option + ",filename=" + RECORDING;
  }

  private static String traceOf(int order) {
    return "c0ffee%026x".formatted(order);
  }

  private int order(Instance web) throws IOException, InterruptedException {
    String address = "127.0.0.1:" + web.events(PORT).getFirst().detail();
    ordered++;
    HttpRequest request =
        HttpRequest.newBuilder(URI.create("http://" + address + "/orders/" + ordered))
            .header("traceparent", "00-" + traceOf(ordered) + "-00f067aa0ba902b7-01")
            .POST(HttpRequest.BodyPublishers.noBody())
            .timeout(PATIENCE)
            .build();
    return HTTP.send(request, HttpResponse.BodyHandlers.discarding()).statusCode();
  }

  /** The JVM itself pins a thread that waits for a class to be loaded or initialized. */
  private static void checkVirtualThreads() throws IOException {
    List<RecordedEvent> events = RecordingFile.readAllEvents(RECORDING);
    assertThat(events)
        .filteredOn(event -> is(event, "jdk.ThreadSleep") && passes(event, ".*Orders\\.ship"))
        .isNotEmpty()
        .allMatch(event -> event.getThread().getBoolean("virtual"));
    assertThat(events)
        .filteredOn(event -> is(event, "jdk.VirtualThreadPinned"))
        .filteredOn(event -> passes(event, "io\\.cornerstone\\..*"))
        .allMatch(event -> passes(event, ".*\\.(loadClass|<clinit>)") || awaitsClass(event));
  }

  /** A wait for a monitor pins only inside the JVM, which shows no frame. */
  private static boolean awaitsClass(RecordedEvent pinned) {
    return (pinned.getString("pinnedReason") + pinned.getString("blockingOperation"))
        .matches(".*(initialization|Contended monitor enter).*");
  }

  private static boolean is(RecordedEvent event, String type) {
    return event.getEventType().getName().equals(type);
  }

  private static boolean passes(RecordedEvent event, String method) {
    return event.getStackTrace() != null
        && event.getStackTrace().getFrames().stream()
            .map(frame -> frame.getMethod().getType().getName() + "." + frame.getMethod().getName())
            .anyMatch(name -> name.matches(method));
  }
}
