package io.cornerstone.recipes.internal.operator;

import io.cornerstone.client.Client;
import io.cornerstone.recipes.internal.layout.JobKeys;
import io.cornerstone.recipes.job.internal.JobStore;
import java.util.concurrent.CompletableFuture;

/** An operator's changes of one job. {@link JobStore} describes them and their results. */
public final class JobControl {
  private final JobStore store;

  public JobControl(Client client, JobKeys keys) {
    this.store = new JobStore(client, keys);
  }

  public CompletableFuture<Boolean> runNow() {
    return store.runNow();
  }

  public CompletableFuture<Boolean> pause() {
    return store.pause();
  }

  public CompletableFuture<Boolean> resume() {
    return store.resume();
  }

  public CompletableFuture<Boolean> stop(long run) {
    return store.stop(run);
  }

  public CompletableFuture<Boolean> giveUp(long run) {
    return store.giveUp(run);
  }

  public CompletableFuture<Boolean> delete() {
    return store.delete();
  }
}
