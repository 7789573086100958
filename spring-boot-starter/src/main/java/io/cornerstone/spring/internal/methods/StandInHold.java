package io.cornerstone.spring.internal.methods;

import io.cornerstone.client.Bytes;
import io.cornerstone.client.Client;
import io.cornerstone.client.Registration;
import io.cornerstone.client.txn.Compare;
import io.cornerstone.recipes.CoordinatedHold;
import io.cornerstone.recipes.Hold;
import io.cornerstone.recipes.LossCause;
import io.cornerstone.recipes.ReleaseOutcome;
import io.cornerstone.recipes.ReleaseRequest;
import java.lang.reflect.Proxy;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.Supplier;

/** The current hold while the starter is disabled. It excludes nothing, and is never lost. */
final class StandInHold implements Hold {
  private StandInHold() {}

  static CoordinatedHold create() {
    Object client =
        Proxy.newProxyInstance(
            Client.class.getClassLoader(),
            new Class<?>[] {Client.class},
            (proxy, method, arguments) -> {
              throw new IllegalStateException(
                  "with cornerstone.enabled=false there is no cluster to write to; use cornerstone.embedded.enabled=true instead");
            });
    return CoordinatedHold.of((Client) client, new StandInHold());
  }

  @Override
  public Bytes key() {
    return Bytes.of("disabled");
  }

  @Override
  public long fencingToken() {
    return 0;
  }

  @Override
  public boolean isHeld() {
    return true;
  }

  @Override
  public Duration remaining() {
    return Duration.ofDays(1);
  }

  @Override
  public CompletableFuture<LossCause> lost() {
    return new CompletableFuture<>();
  }

  @Override
  public Registration onLost(Consumer<? super LossCause> listener) {
    return () -> {};
  }

  @Override
  public Registration onReleaseRequested(Consumer<? super ReleaseRequest> listener) {
    return () -> {};
  }

  @Override
  public CompletableFuture<ReleaseOutcome> release() {
    return CompletableFuture.completedFuture(ReleaseOutcome.RELEASED);
  }

  @Override
  public void close() {}

  @Override
  public <T> T call(Callable<? extends T> work) throws Exception {
    return work.call();
  }

  @Override
  public <T> CompletableFuture<T> callAsync(Supplier<? extends CompletableFuture<T>> work) {
    return work.get();
  }

  @Override
  public List<Compare> compares() {
    return List.of();
  }
}
