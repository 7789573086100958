package io.cornerstone.server.instance;

import io.cornerstone.server.autopilot.discovery.Seeds;
import io.cornerstone.server.env.ServerLog;
import java.io.IOException;
import java.util.concurrent.Executor;
import java.util.function.Consumer;

/** Resolves the configured addresses now and then, on a thread of its own, since that blocks. */
final class Lookups {
  private static final ServerLog log = ServerLog.of(Lookups.class);

  private final Host host;
  private final Executor resolver;
  private final Consumer<Seeds> results;
  private volatile boolean isRunning;
  private boolean hasBegun;
  private long begunAt;
  private String lastFailure = ""; // Used by the resolver.

  Lookups(Host host, Executor resolver, Consumer<Seeds> results) {
    this.host = host;
    this.resolver = resolver;
    this.results = results;
  }

  /** Begins a lookup, unless the last one began within this time or still runs. One thread only. */
  void refresh(long age, long now) {
    if (!isRunning && (!hasBegun || now - begunAt >= age)) {
      isRunning = true;
      hasBegun = true;
      begunAt = now;
      resolver.execute(this::resolve);
    }
  }

  /** The name of a service has no address until its first pod has one, so this is no warning. */
  private void resolve() {
    try {
      results.accept(host.resolve());
      lastFailure = "";
    } catch (IOException e) {
      if (lastFailure.isEmpty()) {
        log.info("cannot resolve the addresses yet: reason={}", e.getMessage());
      }
      lastFailure = e.toString();
      results.accept(Seeds.NONE);
    } finally {
      isRunning = false;
    }
  }
}
