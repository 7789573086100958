package io.cornerstone.recipes.internal;

import io.cornerstone.client.Client;
import java.util.concurrent.Executor;

/** Creates the serial executors on paths whose latency counts. */
public final class Steps {
  private Steps() {}

  /**
   * Returns an executor that runs deliveries on the thread of the last step. Responses and events
   * arrive on the callback executor already, and a second hand-off would delay each holder. Its
   * {@code schedule} must not be used: the step would run on the thread of the JVM's timers.
   */
  public static SerialExecutor withoutHandOff(Client client) {
    Executor callbacks = client.callbackExecutor();
    return new SerialExecutor(Delays.isSimulated(callbacks) ? callbacks : Runnable::run);
  }
}
