package io.cornerstone.spring;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.cornerstone.client.KeyRange;
import io.cornerstone.recipes.Hold;
import io.cornerstone.recipes.HoldLostException;
import java.io.IOException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.springframework.transaction.reactive.TransactionContextManager;
import reactor.core.Disposable;
import reactor.core.publisher.Mono;
import reactor.core.scheduler.Schedulers;

class AsyncLockIT {
  @RegisterExtension static final SharedApplication APP = new SharedApplication(Work.class);

  private final Work work = APP.bean(Work.class);

  static class Work {
    @UnderLock("#{#name}")
    public CompletableFuture<String> future(String name, Supplier<CompletableFuture<String>> body) {
      return body.get();
    }

    @UnderLock(value = "#{#name}", timeout = "50ms")
    public CompletionStage<String> impatient(String name) {
      return CompletableFuture.completedFuture("ran");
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

    assertThatThrownBy(() -> valueOf(call)).hasCauseInstanceOf(HoldLostException.class);
    assertThat(running).isCancelled();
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
  void releasesWhenTheSubscriberCancels() {
    CompletableFuture<Boolean> subscribed = new CompletableFuture<>();
    CompletableFuture<Boolean> cancelled = new CompletableFuture<>();
    Mono<String> endless =
        Mono.<String>never()
            .doOnSubscribe(subscription -> subscribed.complete(true))
            .doOnCancel(() -> cancelled.complete(true));
    Disposable subscription = work.mono("f", () -> endless).subscribe();
    assertThat(valueOf(subscribed)).isTrue();

    subscription.dispose();

    assertThat(valueOf(cancelled)).isTrue();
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
