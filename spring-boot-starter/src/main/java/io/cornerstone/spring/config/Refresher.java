package io.cornerstone.spring.config;

import io.cornerstone.client.Bytes;
import io.cornerstone.client.Client;
import io.cornerstone.client.ClientConfig;
import io.cornerstone.client.EtcdException;
import io.cornerstone.client.KeyRange;
import io.cornerstone.client.cache.Cache;
import io.cornerstone.client.cache.CacheChange;
import io.cornerstone.client.cache.CacheListener;
import io.cornerstone.client.cache.CacheOptions;
import io.cornerstone.client.cache.CacheSnapshot;
import io.cornerstone.client.cache.CacheState;
import io.cornerstone.client.codec.Codec;
import io.cornerstone.client.kv.KeyValue;
import io.cornerstone.internal.environment.CleanThreads;
import io.cornerstone.internal.text.Log;
import io.cornerstone.spring.internal.Calls;
import io.cornerstone.spring.internal.Phases;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Semaphore;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.springframework.context.SmartLifecycle;

/**
 * Follows the imported keys while the context runs. Watches only signal a change. One thread then
 * reads all keys at one revision and rebinds, since beans may block.
 */
final class Refresher implements SmartLifecycle {
  private static final Log LOG = Log.of(Refresher.class);

  private static final Duration RETRY_PAUSE = Duration.ofSeconds(1);
  private static final Duration STOP_WAIT = Duration.ofSeconds(1);

  private final Imports imports;
  private final Rebinder rebinder;
  private final Supplier<@Nullable Client> applicationClient;

  /** Null while stopped. Only the context's lifecycle calls write it. */
  private volatile @Nullable Run run;

  Refresher(Imports imports, Rebinder rebinder, Supplier<@Nullable Client> applicationClient) {
    this.imports = imports;
    this.rebinder = rebinder;
    this.applicationClient = applicationClient;
  }

  /** An application's own client may lead to other keys than those that were imported. */
  @Override
  public void start() {
    imports
        .loaded()
        .ifPresent(loaded -> {
          Client shared = applicationClient.get();
          Run started =
              shared != null && hasSameKeys(shared.config(), loaded.cluster())
                  ? new Run(shared, false)
                  : new Run(Client.connect(loaded.cluster()), true);
          run = started;
          started.begin();
        });
  }

  private static boolean hasSameKeys(ClientConfig one, ClientConfig other) {
    return one.endpoints().equals(other.endpoints()) && one.keyPrefix().equals(other.keyPrefix());
  }

  @Override
  public void stop() {
    Run current = run;
    run = null;
    if (current != null) {
      current.end();
    }
  }

  @Override
  public boolean isRunning() {
    return run != null;
  }

  @Override
  public int getPhase() {
    return Phases.WORK;
  }

  /** The watches and the thread from a start to its stop. */
  private final class Run implements CacheListener<Bytes> {
    private final Client client;
    private final boolean ownsClient;
    private final Semaphore signals = new Semaphore(0);
    private final List<Cache<Bytes>> caches = new ArrayList<>();
    private final Thread thread = CleanThreads.create("cornerstone-config", true, this::follow);

    private volatile boolean isEnded;

    Run(Client client, boolean ownsClient) {
      this.client = client;
      this.ownsClient = ownsClient;
    }

    void begin() {
      for (KeyRange range : imports.ranges()) {
        Cache<Bytes> cache = Cache.open(client, range, Codec.BYTES, CacheOptions.DEFAULT);
        caches.add(cache);
        var _ = cache.listen(this);
      }
      thread.setDaemon(true);
      thread.start();
    }

    /** An interrupt could make a bean fail that is being rebound, so there is none. */
    void end() {
      isEnded = true;
      signals.release();
      caches.forEach(Cache::close);
      try {
        thread.join(STOP_WAIT.toMillis());
      } catch (InterruptedException e) {
        Thread.currentThread().interrupt();
      }
      if (ownsClient) {
        client.close();
      }
    }

    private void follow() {
      for (signals.acquireUninterruptibly(); !isEnded; signals.acquireUninterruptibly()) {
        signals.drainPermits();
        try {
          refresh();
        } catch (Throwable e) {
          LOG.error("a change of the imported configuration was not applied", e);
        }
        if (isEnded) {
          return; // The signal of the end may have been drained.
        }
      }
    }

    private void refresh() {
      Map<Bytes, KeyValue> stored;
      try {
        stored = imports.read(client);
      } catch (EtcdException e) {
        LOG.debug("the imported configuration cannot be read now: {}", e.toString());
        Calls.after(RETRY_PAUSE, signals::release);
        return;
      }
      synchronized (rebinder) { // The thread of an earlier run may not have ended.
        if (!isEnded) {
          rebinder.update(stored);
        }
      }
    }

    @Override
    public void onContent(CacheSnapshot<Bytes> snapshot) {
      signals.release();
    }

    @Override
    public void onChanges(List<CacheChange<Bytes>> changes) {
      signals.release();
    }

    @Override
    public void onState(CacheState state) {
      if (state instanceof CacheState.Failed failed) {
        LOG.error("changes of the imported configuration are no longer followed", failed.cause());
      }
    }
  }
}
