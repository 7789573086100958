package io.cornerstone.spring;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.cornerstone.client.Client;
import io.cornerstone.client.KeyRange;
import io.cornerstone.client.Registration;
import io.cornerstone.recipes.CoordinatedHold;
import io.cornerstone.recipes.CoordinatedJob;
import io.cornerstone.recipes.HoldLostException;
import io.cornerstone.recipes.StandIn;
import io.micrometer.context.ContextRegistry;
import io.micrometer.observation.Observation;
import io.micrometer.observation.ObservationRegistry;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.slf4j.MDC;
import org.slf4j.helpers.NOPMDCAdapter;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.security.authentication.TestingAuthenticationToken;
import org.springframework.security.core.Authentication;
import org.springframework.security.core.context.SecurityContext;
import org.springframework.security.core.context.SecurityContextHolder;
import reactor.core.publisher.Mono;
import reactor.core.scheduler.Schedulers;

/** What follows an annotated method to its thread, and which hold it gets there. */
@Timeout(120)
@ExtendWith(OutputCaptureExtension.class)
class WorkContextIT {
  @RegisterExtension static final SharedApplication APP = new SharedApplication(Work.class);

  private static final ThreadLocal<String> TENANT = new ThreadLocal<>();
  private static final ThreadLocal<String> INHERITED = new InheritableThreadLocal<>();
  private static final ObservationRegistry OBSERVATIONS = ObservationRegistry.create();

  private final Work work = APP.bean(Work.class);

  static class Work {
    final CompletableFuture<String> selfInvocation = new CompletableFuture<>();

    @UnderLock(value = "#{#name}", timeout = "60s")
    public CompletableFuture<String> future(String name, Supplier<CompletableFuture<String>> body) {
      return body.get();
    }

    @UnderLock(names = "#{#names}")
    public CompletableFuture<String> several(List<String> names, Supplier<String> body) {
      return CompletableFuture.completedFuture(body.get());
    }

    @UnderLock("mono")
    public Mono<String> mono(Supplier<String> body) {
      return Mono.just(body.get());
    }

    @UnderLock("#{#name}")
    public <T> T blocking(String name, Supplier<T> body) {
      return body.get();
    }

    @LeaderOnly("books")
    public Optional<Long> asLeader() {
      return Optional.of(CurrentHold.get("books").fencingToken());
    }

    @ScheduledJob(value = "closing", cron = "0 2 29 2 *")
    public void job() {
      try {
        selfInvocation.complete(
            "got " + blocking("closing", () -> CurrentHold.get("closing").key()));
      } catch (IllegalStateException e) {
        selfInvocation.complete(e.getMessage());
      }
    }

    public CompletableFuture<String> selfInvocation() {
      return selfInvocation;
    }
  }

  @BeforeAll
  static void register() {
    ContextRegistry.getInstance().registerThreadLocalAccessor("tenant", TENANT);
    OBSERVATIONS.observationConfig().observationHandler(context -> true);
  }

  @AfterAll
  static void unregister() {
    ContextRegistry.getInstance().removeThreadLocalAccessor("tenant");
  }

  private static String who() {
    Authentication user = SecurityContextHolder.getContext().getAuthentication();
    Observation span = OBSERVATIONS.getCurrentObservation();
    return "%s %s %s %s %s"
        .formatted(
            user == null ? null : user.getName(),
            MDC.get("request"),
            TENANT.get(),
            span == null ? null : span.getContext().getName(),
            INHERITED.get());
  }

  /** The logger of {@code mvn verify} has no MDC; that of {@code tools/spring/test} has one. */
  private static String allOf(String user) {
    String request = MDC.getMDCAdapter() instanceof NOPMDCAdapter ? null : "of-" + user;
    return "%s %s %s-inc span-%s null".formatted(user, request, user, user);
  }

  /** Makes a call as a request does, which clears its thread afterwards. */
  private static <T> T as(String user, Supplier<T> call) {
    SecurityContextHolder.getContext().setAuthentication(new TestingAuthenticationToken(user, ""));
    TENANT.set(user + "-inc");
    INHERITED.set(user);
    MDC.put("request", "of-" + user);
    try {
      return requireNonNull(
          Observation.createNotStarted("span-" + user, OBSERVATIONS).observe(call));
    } finally {
      SecurityContextHolder.getContext().setAuthentication(null); // The object that was captured.
      TENANT.remove();
      INHERITED.remove();
      MDC.clear();
    }
  }

  private CompletableFuture<String> whoUnder(String name) {
    return work.future(name, () -> CompletableFuture.completedFuture(who()));
  }

  @Test
  void aFutureOrMonoRunsAsItsCallerWasAtTheCall() throws Exception {
    CompletableFuture<String> first;
    CompletableFuture<String> second;
    try (CoordinatedHold _ = APP.other().lock("a").acquire(Duration.ofSeconds(60))) {
      first = as("anna", () -> whoUnder("a"));
      second = as("bert", () -> whoUnder("a"));
    }

    assertThat(first.get()).isEqualTo(allOf("anna"));
    assertThat(second.get()).isEqualTo(allOf("bert"));
    assertThat(as("carl", () -> work.mono(WorkContextIT::who).toFuture()).get())
        .isEqualTo(allOf("carl"));
    assertThat(
            work.mono(TENANT::get).contextWrite(reactor -> reactor.put("tenant", "dora")).block())
        .isEqualTo("dora");
    assertThat(whoUnder("a").get()).isEqualTo("null null null null null");
  }

  @Test
  void aMonoRunsAsTheUserInReactorsContext() {
    Mono<String> moved = work.mono(WorkContextIT::who).subscribeOn(Schedulers.boundedElastic());

    assertThat(as("bob", () -> moved.contextCapture().block())).startsWith("bob ");
  }

  /** Threads that the caller creates later could inherit such a context, and would share it. */
  @Test
  void aCallWithoutAUserLeavesNoSecurityContextBehind() throws Exception {
    SecurityContextHolder.clearContext();
    SecurityContext before = SecurityContextHolder.getContext();

    assertThat(whoUnder("a").get()).startsWith("null ");

    assertThat(SecurityContextHolder.getContext()).isNotSameAs(before);
  }

  @Test
  void theStagesOfALostFutureRunOnThePool() throws Exception {
    CompletableFuture<String> running = new CompletableFuture<>();
    CompletableFuture<String> thread = new CompletableFuture<>();
    var _ =
        running.whenComplete((value, failure) -> thread.complete(Thread.currentThread().getName()));
    var _ = work.future("g", () -> running);
    Contexts.until(() -> running.getNumberOfDependents() > 1);

    APP.other().client().kv().delete(KeyRange.prefix("g/")).join();

    assertThat(thread.get()).isEqualTo("cornerstone-lock");
  }

  @Test
  void moreCallsWaitThanThereCanBeThreadsAndTheyRunOneAtATime() throws Exception {
    AtomicInteger inside = new AtomicInteger();
    Supplier<CompletableFuture<String>> alone =
        () -> {
          int count = inside.incrementAndGet();
          return CompletableFuture.supplyAsync(() -> count + "/" + inside.decrementAndGet());
        };
    List<CompletableFuture<String>> calls = new ArrayList<>();
    try (CoordinatedHold _ = APP.other().lock("b").acquire(Duration.ofSeconds(60))) {
      for (int i = 0; i < 1_100; i++) {
        calls.add(work.future("b", alone));
      }
      assertThat(calls).noneMatch(CompletableFuture::isDone);
      calls.subList(20, calls.size()).forEach(call -> call.cancel(false));
    }

    assertThat(calls.subList(0, 20)).extracting(CompletableFuture::join).containsOnly("1/0");
    Contexts.until(() -> !APP.isTaken("b"));
  }

  @Test
  void theBodyOfAFutureEntersItsLocksAgainButAnotherFutureWaits() throws Exception {
    Supplier<String> again =
        () -> work.blocking("d", () -> CurrentHold.get("c").isHeld() + " " + APP.isTaken("d"));
    assertThat(work.several(List.of("c", "d"), again).get()).isEqualTo("true true");
    assertThat(APP.isTaken("d")).isFalse();

    // In a list, since a method that returned the future would keep its lock for it.
    List<CompletableFuture<String>> later =
        work.blocking(
            "c",
            () -> {
              long token = CurrentHold.get("c").fencingToken();
              return List.of(
                  work.several(
                      List.of("c"),
                      () -> "later: " + (CurrentHold.get("c").fencingToken() > token)));
            });
    assertThat(later.get(0).get()).isEqualTo("later: true");
  }

  @Test
  void aLossInterruptsTheBodyOfAFutureAndAnEarlyReleaseDoesNot() throws Exception {
    Supplier<String> losing =
        () -> {
          APP.other().client().kv().delete(CurrentHold.get("e").key()).join();
          assertThatThrownBy(new CountDownLatch(1)::await).isInstanceOf(InterruptedException.class);
          return "interrupted";
        };
    assertThatThrownBy(work.several(List.of("e"), losing)::get).hasMessageContaining("partly done");

    Supplier<String> releasing =
        () -> {
          CurrentHold.get("e").close();
          return APP.isTaken("e") + " " + Thread.currentThread().isInterrupted();
        };
    assertThat(work.several(List.of("e"), releasing).get()).isEqualTo("false false");
    assertThat(work.several(List.of("e"), () -> work.blocking("e", releasing)).get())
        .isEqualTo("false false");
  }

  @Test
  void eachNameHasItsOwnHoldAndNoOtherNameHasOne() {
    work.blocking(
        "outer",
        () -> {
          long outer = CurrentHold.get("outer").fencingToken();
          List<Long> tokens =
              work.blocking(
                  "inner",
                  () ->
                      List.of(
                          CurrentHold.get("outer").fencingToken(),
                          CurrentHold.get("inner").fencingToken()));
          assertThat(tokens).startsWith(outer).doesNotHaveDuplicates();
          assertThatThrownBy(() -> CurrentHold.get("inner"))
              .isInstanceOf(IllegalStateException.class);
          CurrentHold.get("outer").close();
          assertThatThrownBy(() -> CurrentHold.get("outer")).isInstanceOf(HoldLostException.class);
          return true;
        });
    Contexts.until(() -> work.asLeader().isPresent());
    try (Registration _ = CurrentHold.set(StandIn.create().withFencingToken(7).hold())) {
      assertThat(CurrentHold.get("any").fencingToken()).isEqualTo(7);
    }
  }

  @Test
  void theHoldOfAJobDoesNotPassForALockOfTheSameName() throws Exception {
    CoordinatedJob job = APP.other().job("closing");
    Contexts.until(() -> job.status().isPresent());

    job.runNow();

    assertThat(work.selfInvocation().get()).contains("closing", "a call on this");
  }

  @Test
  void aBlockingCallOnAnEventLoopIsWarnedOfOnce(CapturedOutput log) throws Exception {
    Mono<String> polite = work.mono(() -> "done").subscribeOn(Schedulers.parallel());
    assertThat(polite.block()).isEqualTo("done");
    assertThat(log).doesNotContain("on the event loop");

    Mono<String> blocking =
        Mono.fromSupplier(() -> work.blocking("f", () -> "done"))
            .subscribeOn(Schedulers.parallel());

    assertThat(blocking.repeat(19).collectList().block()).hasSize(20);
    assertThat(log.getAll()).containsOnlyOnce("on the event loop");
    assertThat(APP.isTaken("f")).isFalse();

    try (Client client = Client.connect(APP.other().client().config())) {
      Mono.fromSupplier(() -> client.kv().get("any").join())
          .subscribeOn(Schedulers.parallel())
          .repeat(19)
          .blockLast();
    }
    assertThat(log.getAll().split("on the event loop", -1)).as("once for each client").hasSize(3);
  }
}
