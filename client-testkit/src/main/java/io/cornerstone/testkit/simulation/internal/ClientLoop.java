package io.cornerstone.testkit.simulation.internal;

import io.cornerstone.client.internal.callback.SerialTasks;
import io.cornerstone.client.internal.env.ChannelWrapper;
import io.cornerstone.client.internal.env.ClientSeams;
import io.cornerstone.client.internal.env.Loop;
import io.cornerstone.client.internal.env.Network;

/** The client loop on the threads of a simulated process. */
public final class ClientLoop implements Loop {
  private final ProcessThreads threads;
  private final SerialTasks tasks = new SerialTasks(this::run, 1); // Each task is an event.
  private boolean hasEnded;

  private ClientLoop(ProcessThreads threads) {
    this.threads = threads;
  }

  /** Creates the environment of a client in this process. */
  public static ClientSeams seams(ProcessThreads threads, Network network) {
    return new ClientSeams(
        threads::nanos,
        threads::wallMillis,
        new ClientLoop(threads),
        threads,
        threads.random(),
        () -> Math.max(1, threads.random().nextLong() & Long.MAX_VALUE),
        network,
        ChannelWrapper.NONE);
  }

  @Override
  public void execute(Runnable task) {
    threads.checkThread();
    tasks.execute(task);
  }

  private void run(Runnable turn) {
    if (hasEnded) {
      turn.run();
    } else {
      threads.execute(turn);
    }
  }

  @Override
  public Timer schedule(long delayNanos, Runnable task) {
    final Runnable cancel =
        threads.schedule(
            delayNanos,
            () -> {
              if (!hasEnded) {
                execute(task);
              }
            });
    return cancel::run;
  }

  /** Does not wait: the queued tasks run when time advances. */
  @Override
  public void end() {
    hasEnded = true;
  }
}
