package io.cornerstone.recipes.released;

import io.cornerstone.client.Client;
import io.cornerstone.client.ClientConfig;
import io.cornerstone.recipes.CoordinatedJob;
import io.cornerstone.recipes.Coordinator;
import io.cornerstone.recipes.JobOptions;
import io.cornerstone.recipes.Schedule;
import java.time.Duration;
import java.time.ZoneOffset;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.CountDownLatch;
import java.util.function.Supplier;

/** Jobs and partitions. Also loaded on the jars of a release. */
public final class WorkPeer implements Peer.Work {
  private final Client client;
  private final Coordinator coordinator;

  public WorkPeer(List<String> endpoints) {
    client =
        Client.connect(
            ClientConfig.DEFAULT.withEndpoints(endpoints).withCallTimeout(Duration.ofSeconds(30)));
    coordinator = Coordinator.of(client);
  }

  @Override
  public void schedule(String job, Callable<?> work) {
    JobOptions options = JobOptions.DEFAULT.withRetries(3, Duration.ZERO);
    coordinator.schedule(
        job, Schedule.quartz("0 0 2 1 2 ? 2020", ZoneOffset.UTC), options, run -> work.call());
  }

  @Override
  public void runDaily(String job, Runnable work) {
    coordinator.runEvery(job, Duration.ofDays(1), hold -> work.run());
  }

  @Override
  public List<String> history(String name) throws InterruptedException {
    CoordinatedJob job = coordinator.job(name);
    return job.history().stream()
        .map(line -> (line.outcome() + " " + line.attempt() + " " + line.detail()).strip())
        .toList();
  }

  @Override
  public Supplier<Integer> share(String name, int count) {
    var partitions =
        coordinator.partitions(name, count, (partition, hold) -> new CountDownLatch(1).await());
    return () -> partitions.owned().size();
  }

  @Override
  public void close() {
    coordinator.close();
    client.close();
  }
}
