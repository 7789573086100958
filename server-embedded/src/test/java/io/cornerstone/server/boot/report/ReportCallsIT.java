package io.cornerstone.server.boot.report;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.cornerstone.client.fake.TestSeeds;
import io.cornerstone.server.FreePorts;
import io.cornerstone.server.Waits;
import io.cornerstone.server.autopilot.cluster.Location;
import io.cornerstone.server.autopilot.cluster.LogEnd;
import io.cornerstone.server.autopilot.report.Fitness;
import io.cornerstone.server.autopilot.report.Profile;
import io.cornerstone.server.autopilot.report.Rank;
import io.cornerstone.server.autopilot.report.Report;
import io.cornerstone.server.autopilot.state.InstanceState;
import io.cornerstone.server.autopilot.state.Lineage;
import io.cornerstone.server.autopilot.state.PaxosRequest;
import io.cornerstone.server.instance.Host;
import io.cornerstone.server.peer.EventLoops;
import io.grpc.Server;
import io.grpc.Status;
import io.grpc.netty.shaded.io.grpc.netty.NettyServerBuilder;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Calls an instance through a port that holds up the handshake until the test relays it. */
class ReportCallsIT {
  private static final InetAddress LOOPBACK = InetAddress.getLoopbackAddress();
  private static final Duration DEADLINE = Duration.ofSeconds(60);
  private static final Report REPORT =
      new Report(
          new Profile(
              1, "a", "http://a:1", 3, true, "shop", new Location("node", "east", false), true),
          InstanceState.blank(new Random(TestSeeds.vary(1))),
          Report.Condition.IDLE,
          false,
          List.of(),
          PaxosRequest.NONE,
          null,
          new Report.Details(
              "http://b:1",
              new LogEnd(2, 9),
              true,
              false,
              0,
              Fitness.FIT,
              new Rank(0, Lineage.UNKNOWN, Rank.BROKEN, false, null)));

  private final ExecutorService threads = Executors.newCachedThreadPool();
  private final EventLoops loops = EventLoops.start("caller");
  private final ReportCalls calls = new ReportCalls(loops);
  private final ServerSocket front = new ServerSocket(0, 50, LOOPBACK);
  private final Server instance =
      NettyServerBuilder.forAddress(new InetSocketAddress(LOOPBACK, 0))
          .addService(
              ReportCalls.service((caller, pulse) -> CompletableFuture.completedFuture(caller)))
          .build()
          .start();

  ReportCallsIT() throws IOException {
    front.setSoTimeout((int) DEADLINE.toMillis());
  }

  @AfterEach
  void stop() throws IOException {
    calls.close();
    instance.shutdownNow();
    front.close();
    loops.close();
    threads.shutdown();
  }

  @Test
  void aClosedPortIsToldFromSilence() {
    assertFails(ask(Duration.ofMillis(5)), Status.Code.DEADLINE_EXCEEDED);

    assertThat(calls.ask("http://127.0.0.1:" + FreePorts.one(), REPORT, DEADLINE, () -> {}))
        .failsWithin(DEADLINE)
        .withThrowableThat()
        .withRootCauseInstanceOf(Host.PortRefusedException.class);
  }

  @Test
  void aSlowHandshakeOutlastsCallsThatTimeOut() throws IOException {
    final CompletableFuture<Report> patient = ask(DEADLINE);
    try (Socket slow = front.accept()) {
      timeOut(9);

      assertThat(answerThrough(slow, patient)).isEqualTo(REPORT);
    }
  }

  @Test
  void theDeadlineOfAHandshakeGrowsAlthoughTheChannelIsReplaced() throws IOException {
    var _ = ask(Duration.ofMillis(1500)); // The first call sets the connect timeout.
    for (String millis : List.of("2000 ms", "4000 ms")) {
      final CompletableFuture<Report> patient = ask(DEADLINE);
      assertThatThrownBy(() -> Waits.get(patient, DEADLINE)).hasStackTraceContaining(millis);
    }

    var _ = threads.submit(this::relayAll);
    assertThat(Waits.get(ask(DEADLINE), DEADLINE)).isEqualTo(REPORT);
  }

  /** A channel that has failed can dial once more before it is replaced, so their number varies. */
  private Void relayAll() throws IOException {
    final List<Socket> sockets = new ArrayList<>();
    try {
      while (true) { // Until the port is closed.
        final Socket caller = front.accept();
        sockets.add(caller);
        final Socket called = new Socket(LOOPBACK, instance.getPort());
        sockets.add(called);
        relay(caller, called);
        relay(called, caller);
      }
    } finally {
      for (Socket socket : sockets) {
        socket.close();
      }
    }
  }

  private CompletableFuture<Report> ask(Duration timeout) {
    return calls.ask("http://127.0.0.1:" + front.getLocalPort(), REPORT, timeout, () -> {});
  }

  private void timeOut(int count) {
    for (int i = 0; i < count; i++) {
      assertFails(ask(Duration.ofMillis(5)), Status.Code.DEADLINE_EXCEEDED);
    }
  }

  private static void assertFails(CompletableFuture<Report> call, Status.Code code) {
    assertThatThrownBy(() -> Waits.get(call, DEADLINE))
        .satisfies(failure -> assertThat(Status.fromThrowable(failure).getCode()).isEqualTo(code));
  }

  private Report answerThrough(Socket caller, CompletableFuture<Report> call) throws IOException {
    try (Socket called = new Socket(LOOPBACK, instance.getPort())) {
      relay(caller, called);
      relay(called, caller);
      return Waits.get(call, DEADLINE);
    }
  }

  private void relay(Socket from, Socket to) {
    var _ = threads.submit(() -> from.getInputStream().transferTo(to.getOutputStream()));
  }
}
