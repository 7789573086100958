package io.cornerstone.recipes.restore;

import io.cornerstone.client.Client;
import io.cornerstone.client.lease.LeaseId;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;

/** A simulated or real cluster, for scenarios that run on both. */
interface Stage {
  /** A client that is closed with the stage. */
  Client newClient();

  void await(String what, BooleanSupplier condition);

  default <T> T await(String what, CompletableFuture<T> future) {
    await(what, future::isDone);
    return future.join();
  }

  /** Takes a backup. Returns the action that causes the disaster later. */
  Runnable prepare(Disaster disaster);

  /** Lets leases that no client renews expire, or ends them to save the time. */
  void outlive(List<LeaseId> leases);
}
