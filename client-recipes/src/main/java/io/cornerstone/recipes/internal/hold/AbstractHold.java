package io.cornerstone.recipes.internal.hold;

import io.cornerstone.client.Client;
import io.cornerstone.client.Registration;
import io.cornerstone.internal.environment.Environment;
import io.cornerstone.internal.environment.ParkingFuture;
import io.cornerstone.recipes.Hold;
import io.cornerstone.recipes.LossCause;
import io.cornerstone.recipes.internal.plumbing.Blocking;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;

/** The methods that all holds of the recipes derive from their other ones. */
public abstract class AbstractHold implements Hold {
  protected abstract Client client();

  /** The groups that work under this hold joins. The release of each waits for the work. */
  protected abstract List<WorkGroup> groups();

  @Override
  public CompletableFuture<LossCause> lost() {
    CompletableFuture<LossCause> lost = new ParkingFuture<>();
    Registration listener = onLost(lost::complete);
    var _ = lost.whenComplete((cause, failure) -> listener.close());
    return lost;
  }

  @Override
  public final <T> T call(Callable<? extends T> work) throws Exception {
    return HeldWork.call(Environment.of(client()), this, groups(), work);
  }

  @Override
  public final <T> CompletableFuture<T> callAsync(Supplier<? extends CompletableFuture<T>> work) {
    return HeldWork.callAsync(client().callbackExecutor(), this, groups(), work);
  }

  @Override
  public void close() {
    Blocking.awaitRelease(client(), release());
  }
}
