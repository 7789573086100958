package io.cornerstone.server.boot.report;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.cornerstone.client.fake.TestSeeds;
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
import io.cornerstone.server.env.ServerLog;
import io.cornerstone.server.peer.EventLoops;
import io.grpc.Metadata;
import io.grpc.Server;
import io.grpc.ServerCall;
import io.grpc.ServerCallHandler;
import io.grpc.ServerInterceptor;
import io.grpc.Status;
import io.grpc.netty.shaded.io.grpc.netty.NettyServerBuilder;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Queue;
import java.util.Random;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Sends reports that wait for news to a leader whose answers the test gives. */
class ReportStreamIT {
  private static final Duration DEADLINE = Duration.ofSeconds(60);
  private static final long NO_NEWS = 0;

  private record Held(Report caller, Runnable pulse, CompletableFuture<Report> answer) {}

  private final BlockingQueue<Held> held = new LinkedBlockingQueue<>();
  private final AtomicInteger grpcCalls = new AtomicInteger();
  private final AtomicInteger pulses = new AtomicInteger();
  private final Queue<String> lines = new ConcurrentLinkedQueue<>();
  private final EventLoops loops =
      EventLoops.start(
          "caller", () -> ServerLog.copyTo((level, line, cause) -> lines.add(line)), end -> {});
  private final ReportCalls calls = new ReportCalls(loops);
  private final Server leader =
      NettyServerBuilder.forAddress(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0))
          .addService(ReportCalls.service(this::hold))
          .intercept(new Counter())
          .build()
          .start();
  private final String url = "http://127.0.0.1:" + leader.getPort();

  ReportStreamIT() throws IOException {}

  @AfterEach
  void stop() {
    calls.close();
    leader.shutdownNow();
    loops.close();
  }

  @Test
  void manyReportsAndTheirPulsesShareOneCall() throws InterruptedException {
    for (int news = 1; news <= 20; news++) {
      exchange(news);
      assertThat(pulses).hasValue(2 * news);
    }
    assertThat(grpcCalls).hasValue(1);
  }

  @Test
  void aLateAnswerIsNotTakenForThatOfTheNextReport() throws InterruptedException {
    exchange(1);
    final CompletableFuture<Report> late = ask(2, Duration.ofSeconds(3));
    final Held call = next();
    assertFails(late, Status.Code.DEADLINE_EXCEEDED);

    call.pulse().run();
    call.answer().complete(report(99));
    exchange(3);
    assertThat(pulses).hasValue(4);
  }

  @Test
  void aRefusalEndsOnlyThatReport() throws InterruptedException {
    final CompletableFuture<Report> refused = ask(1, DEADLINE);
    next().answer().cancel(false);
    assertFails(refused, Status.Code.FAILED_PRECONDITION);

    exchange(2);
  }

  @Test
  void theEndOfTheLeaderFailsTheWaitingReportBeforeItsDeadline() throws InterruptedException {
    final CompletableFuture<Report> waiting = ask(1, Duration.ofHours(1));
    next();
    leader.shutdownNow();

    assertThat(waiting.handle((answer, failure) -> failure)).succeedsWithin(DEADLINE).isNotNull();
    assertThat(lines).as("the leader has answered, so its settings fit").isEmpty();
  }

  @Test
  void aCallThatEndsWithItsChannelIsNeitherLoggedNorEndsTheNextChannel()
      throws InterruptedException {
    final CompletableFuture<Report> bystander = ask(NO_NEWS, DEADLINE);
    next();
    final CompletableFuture<Report> again =
        ask(1, Duration.ofSeconds(1)).exceptionallyCompose(late -> ask(2, DEADLINE));
    assertFails(bystander, Status.Code.UNAVAILABLE);

    Waits.until("the next report", () -> again.isDone() || answer(report(2), report(3)));
    assertThat(Waits.get(again, DEADLINE)).isEqualTo(report(3));
    assertThat(lines).isEmpty();
  }

  private boolean answer(Report caller, Report answer) {
    return held.stream()
        .filter(call -> call.caller().equals(caller))
        .anyMatch(call -> call.answer().complete(answer));
  }

  private void exchange(long news) throws InterruptedException {
    final CompletableFuture<Report> answer = ask(news, DEADLINE);
    final Held call = next();
    assertThat(call.caller()).isEqualTo(report(news));
    call.pulse().run();
    call.pulse().run();
    call.answer().complete(report(news + 1));
    assertThat(Waits.get(answer, DEADLINE)).isEqualTo(report(news + 1));
  }

  private CompletableFuture<Report> ask(long news, Duration timeout) {
    return calls.ask(url, report(news), timeout, pulses::incrementAndGet);
  }

  private Held next() throws InterruptedException {
    return Objects.requireNonNull(held.poll(DEADLINE.toSeconds(), TimeUnit.SECONDS), "no report");
  }

  private CompletableFuture<Report> hold(Report caller, Runnable pulse) {
    final Held call = new Held(caller, pulse, new CompletableFuture<>());
    held.add(call);
    return call.answer();
  }

  private static void assertFails(CompletableFuture<Report> call, Status.Code code) {
    assertThatThrownBy(() -> Waits.get(call, DEADLINE))
        .satisfies(failure -> assertThat(Status.fromThrowable(failure).getCode()).isEqualTo(code));
  }

  private static Report report(long news) {
    return new Report(
        new Profile(1, "a", "http://a:1", 3, true, "", Location.UNKNOWN, true),
        InstanceState.blank(new Random(TestSeeds.vary(1))),
        Report.Condition.IDLE,
        false,
        List.of(),
        PaxosRequest.NONE,
        null,
        new Report.Details(
            "http://b:1",
            LogEnd.UNKNOWN,
            false,
            false,
            news,
            Fitness.FIT,
            new Rank(0, Lineage.UNKNOWN, Rank.BROKEN, false, null)));
  }

  private final class Counter implements ServerInterceptor {
    @Override
    public <Q, R> ServerCall.Listener<Q> interceptCall(
        ServerCall<Q, R> call, Metadata headers, ServerCallHandler<Q, R> next) {
      grpcCalls.incrementAndGet();
      return next.startCall(call, headers);
    }
  }
}
