package io.cornerstone.server.boot.runtime;

import io.cornerstone.server.env.ServerLog;
import java.io.Closeable;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.Deque;

/** The resources of a start, closed in reverse order if the start fails. */
public final class CloseableStack implements Closeable {
  private static final ServerLog log = ServerLog.of(CloseableStack.class);

  private final Deque<Closeable> resources = new ArrayDeque<>();

  public void push(Closeable resource) {
    resources.push(resource);
  }

  /** Closes all resources, also if closing one of them fails. After an error, call it again. */
  @Override
  public void close() {
    while (!resources.isEmpty()) {
      try {
        resources.element().close();
      } catch (IOException | RuntimeException | LinkageError e) {
        log.warn("cleanup after a failed start is incomplete", e);
      }
      resources.pop();
    }
  }
}
