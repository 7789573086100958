package io.cornerstone.recipes;

import static java.util.Objects.requireNonNull;

import io.cornerstone.client.Bytes;
import io.cornerstone.client.EtcdException;
import io.cornerstone.client.Registration;
import io.cornerstone.client.txn.Compare;
import io.cornerstone.client.txn.Op;
import io.cornerstone.internal.environment.ParkingFuture;
import io.cornerstone.recipes.internal.plumbing.Arguments;
import io.cornerstone.recipes.queue.Delivery;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.Supplier;

/** The item of a {@link StandIn}. */
record StandInDelivery<T>(StandInHold hold, T payload, int deliveries) implements Delivery<T> {
  private static final int OWN_OPS = 3;

  @Override
  public String itemId() {
    return "stand-in";
  }

  @Override
  public CompletableFuture<Void> ack(List<Op> results) {
    try {
      var _ = hold.complete(List.copyOf(results), OWN_OPS);
    } catch (HoldLostException | EtcdException e) {
      return ParkingFuture.failedFuture(e);
    }
    return release().thenAccept(outcome -> {});
  }

  @Override
  public List<Op> ackOps() {
    return List.of(Op.delete(key()));
  }

  @Override
  public CompletableFuture<Void> nack(Duration delay) {
    requireNonNull(delay, "delay");
    return release().thenAccept(outcome -> {});
  }

  @Override
  public void extend(Duration visibilityTimeout) {
    Arguments.requirePositive(visibilityTimeout, "visibilityTimeout");
  }

  @Override
  public Bytes key() {
    return hold.key();
  }

  @Override
  public long fencingToken() {
    return hold.fencingToken();
  }

  @Override
  public boolean isHeld() {
    return hold.isHeld();
  }

  @Override
  public Duration remaining() {
    return hold.remaining();
  }

  @Override
  public CompletableFuture<LossCause> lost() {
    return hold.lost();
  }

  @Override
  public Registration onLost(Consumer<? super LossCause> listener) {
    return hold.onLost(listener);
  }

  @Override
  public Registration onReleaseRequested(Consumer<? super ReleaseRequest> listener) {
    return hold.onReleaseRequested(listener);
  }

  @Override
  public CompletableFuture<ReleaseOutcome> release() {
    return hold.release();
  }

  @Override
  public void close() {
    hold.close();
  }

  @Override
  public <V> CompletableFuture<V> callAsync(Supplier<? extends CompletableFuture<V>> work) {
    return hold.callAsync(work);
  }

  @Override
  public List<Compare> compares() {
    return hold.compares();
  }
}
