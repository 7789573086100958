package io.cornerstone.spring;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.cornerstone.client.KeyRange;
import io.cornerstone.recipes.CurrentWork;
import io.cornerstone.recipes.Hold;
import io.cornerstone.recipes.HoldLostException;
import io.cornerstone.recipes.HoldTimeoutException;
import java.io.IOException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.springframework.scheduling.annotation.Async;
import org.springframework.scheduling.annotation.EnableAsync;
import org.springframework.transaction.reactive.TransactionContextManager;
import reactor.core.Disposable;
import reactor.core.publisher.Mono;
import reactor.core.scheduler.Schedulers;

class AsyncLockIT {
  @RegisterExtension static final SharedApplication APP = new SharedApplication(Work.class);

  private final Work work = APP.bean(Work.class);

  @EnableAsync
  static class Work {
    @Async
    @UnderLock("async")
    public CompletableFuture<String> withAsync(Supplier<CompletableFuture<String>> body) {
      return body.get();
    }

    @UnderLock("#{#name}")
    public CompletableFuture<String> future(String name, Supplier<CompletableFuture<String>> body) {
      return body.get();
    }

    @UnderLock("any")
    public <T> T any(Supplier<T> body) {
      return body.get();
    }

    @UnderLock(value = "#{#name}", timeout = "50ms")
    public CompletionStage<String> impatient(String name) {
      return CompletableFuture.completedFuture("ran");
    }

    @UnderLock(
        names = {"left", "right"},
        holdTimeout = "100ms")
    public CompletableFuture<String> limited(Supplier<CompletableFuture<String>> body) {
      return body.get();
    }

    @UnderLock("#{#name}")
    public Mono<String> mono(String name, Supplier<Mono<String>> body) {
      return body.get();
    }
  }

  private static <T> T valueOf(CompletableFuture<T> future) {
    return future.orTimeout(30, TimeUnit.SECONDS).join();
  }

  /** Starts a call that lasts until the work completes, and returns it once it holds the lock. */
  private CompletableFuture<String> hold(String name, CompletableFuture<String> until) {
    CompletableFuture<Hold> held = new CompletableFuture<>();
    CompletableFuture<String> call =
        work.future(
            name,
            () -> {
              held.complete(CurrentHold.get());
              return until;
            });
    assertThat(valueOf(held).isHeld()).isTrue();
    return call;
  }

  @Test
  void holdsUntilTheFutureCompletesAndBlocksNoCaller() {
    CompletableFuture<String> running = new CompletableFuture<>();
    CompletableFuture<String> first = hold("a", running);
    CompletableFuture<String> second =
        work.future("a", () -> CompletableFuture.completedFuture("after " + running.getNow("?")));

    assertThatThrownBy(() -> valueOf(work.impatient("a").toCompletableFuture()))
        .hasCauseInstanceOf(LockTimeoutException.class);
    running.complete("first");

    assertThat(valueOf(first)).isEqualTo("first");
    assertThat(valueOf(second)).isEqualTo("after first");
    assertThat(APP.isTaken("a")).isFalse();
  }

  @Test
  void aFutureKeepsItsLocksAfterTheHoldTimeoutAndThenFails() {
    CompletableFuture<String> running = new CompletableFuture<>();
    CompletableFuture<String> stopped = new CompletableFuture<>();
    CompletableFuture<String> call =
        work.limited(() -> {
          CurrentWork.onStop(() -> stopped.complete("stopped"));
          return running;
        });

    assertThat(valueOf(stopped)).isEqualTo("stopped");
    assertThat(APP.isTaken("right")).isTrue();
    running.complete("late");

    assertThatThrownBy(() -> valueOf(call)).hasCauseInstanceOf(HoldTimeoutException.class);
    assertThat(APP.isTaken("right")).isFalse();
  }

  /** The contract of {@link CompletionStage} allows this. */
  private static final class Inconvertible extends CompletableFuture<String> {
    @Override
    public CompletableFuture<String> toCompletableFuture() {
      throw new UnsupportedOperationException();
    }
  }

  @Test
  void waitsForAStageThatHasNoFuture() {
    Inconvertible running = new Inconvertible();
    CompletableFuture<String> call = hold("g", running);

    assertThatThrownBy(() -> valueOf(work.impatient("g").toCompletableFuture()))
        .hasCauseInstanceOf(LockTimeoutException.class);
    running.complete("done");

    assertThat(valueOf(call)).isEqualTo("done");
  }

  @Test
  void takesAStageThatHasNoFutureOnAThreadThatWaits() {
    Inconvertible done = new Inconvertible();
    done.complete("done");

    assertThat(valueOf(work.withAsync(() -> done))).isEqualTo("done");
    assertThat(work.<Object>any(() -> done)).isSameAs(done);
  }

  @Test
  void failsAsTheFutureFails() {
    IOException own = new IOException();

    assertThatThrownBy(() -> valueOf(work.future("b", () -> CompletableFuture.failedFuture(own))))
        .cause()
        .isSameAs(own);
    assertThat(APP.isTaken("b")).isFalse();
  }

  @Test
  void keepsTheLockForWorkThatACancelledCallHasBegun() {
    CompletableFuture<String> running = new CompletableFuture<>();

    hold("c", running).cancel(true);

    assertThatThrownBy(() -> valueOf(work.impatient("c").toCompletableFuture()))
        .hasCauseInstanceOf(LockTimeoutException.class);
    running.complete("done");
    Contexts.until(() -> !APP.isTaken("c"));
  }

  @Test
  void cancelsTheFutureAfterALoss() {
    CompletableFuture<String> running = new CompletableFuture<>();
    CompletableFuture<String> call = hold("d", running);

    APP.other().client().kv().delete(KeyRange.prefix("d/")).join();

    assertThatThrownBy(() -> valueOf(call))
        .cause()
        .hasMessageContaining("partly done")
        .hasCauseInstanceOf(HoldLostException.class);
    assertThat(running).isCancelled();
  }

  @Test
  void reportsALossAlthoughTheFutureIsComplete() {
    Supplier<CompletableFuture<String>> losing =
        () -> {
          APP.lose(CurrentHold.get());
          return CompletableFuture.completedFuture("ok");
        };

    assertThatThrownBy(() -> valueOf(work.future("h", losing))).hasMessageContaining("partly done");
    assertThatThrownBy(() -> valueOf(work.withAsync(losing)))
        .hasCauseInstanceOf(HoldLostException.class);
  }

  @Test
  void locksForEachSubscriptionAndPassesItsContextOn() {
    Mono<String> mono =
        work.mono(
                "e",
                () ->
                    Mono.deferContextual(
                            context -> Mono.just(context.get("user") + " " + APP.isTaken("e")))
                        .subscribeOn(Schedulers.boundedElastic()))
            .contextWrite(context -> context.put("user", "anna"));
    assertThat(APP.isTaken("e")).isFalse();

    assertThat(mono.repeat(1).collectList().block()).containsExactly("anna true", "anna true");
    assertThat(work.mono("e", Mono::empty).blockOptional()).isEmpty();
    assertThat(APP.isTaken("e")).isFalse();
  }

  @Test
  void keepsTheLockForWorkThatACancelledSubscriptionHasBegun() {
    CompletableFuture<Boolean> subscribed = new CompletableFuture<>();
    CompletableFuture<String> running = new CompletableFuture<>();
    Mono<String> slow =
        Mono.fromFuture(running, true).doOnSubscribe(subscription -> subscribed.complete(true));
    Disposable subscription = work.mono("f", () -> slow).subscribe();
    assertThat(valueOf(subscribed)).isTrue();

    subscription.dispose();

    assertThatThrownBy(() -> valueOf(work.impatient("f").toCompletableFuture()))
        .hasCauseInstanceOf(LockTimeoutException.class);
    running.complete("done");
    Contexts.until(() -> !APP.isTaken("f"));
  }

  @Test
  void refusesASubscriberWhoseTransactionWouldOutlastTheLock() {
    Mono<String> joined =
        TransactionContextManager.currentContext()
            .doOnNext(transaction -> transaction.setActualTransactionActive(true))
            .then(work.mono("g", () -> Mono.just("ran")))
            .contextWrite(TransactionContextManager.createTransactionContext());

    assertThatThrownBy(joined::block).hasMessageContaining("reactive transaction");
  }
}
