package io.cornerstone.server.request;

import io.cornerstone.server.env.MemoryBudget;
import java.util.random.RandomGenerator;

/** All requests that wait for an answer of this member. Any thread. */
public record OpenRequests(RequestIds ids, PendingCommands commands, OpenCalls calls) {
  public static OpenRequests create(RandomGenerator random, MemoryBudget memory) {
    return new OpenRequests(new RequestIds(random), new PendingCommands(memory), new OpenCalls());
  }

  public boolean isEmpty() {
    return commands.isEmpty() && calls.count() == 0;
  }

  /** Refuses all open requests and all later ones. */
  public void close() {
    commands.close();
    calls.close();
  }
}
