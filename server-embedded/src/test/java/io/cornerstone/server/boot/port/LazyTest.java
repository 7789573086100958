package io.cornerstone.server.boot.port;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

final class LazyTest {
  private final AtomicInteger builds = new AtomicInteger();

  @Test
  void keepsAValueButNoFailure() {
    final Lazy<Integer> lazy = new Lazy<>(() -> 6 / builds.getAndIncrement());
    assertThatThrownBy(lazy::get).isInstanceOf(ArithmeticException.class);
    assertThat(lazy.get()).isEqualTo(6);
    assertThat(lazy.get()).isEqualTo(6);
  }

  @Test
  void aSecondThreadDoesNotWaitAndBothGetOneValue() throws Exception {
    final CompletableFuture<String> began = new CompletableFuture<>();
    final CompletableFuture<String> slow = new CompletableFuture<>();
    final Lazy<String> lazy = new Lazy<>(() -> began.complete("") ? slow.join() : "quick");
    final CompletableFuture<String> first = CompletableFuture.supplyAsync(lazy);
    began.get(60, TimeUnit.SECONDS);
    assertThat(lazy.get()).isEqualTo("quick");
    slow.complete("slow");
    assertThat(first.get(60, TimeUnit.SECONDS)).isEqualTo("quick");
  }
}
