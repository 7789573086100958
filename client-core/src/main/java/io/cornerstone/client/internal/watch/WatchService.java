package io.cornerstone.client.internal.watch;

import io.cornerstone.client.Diagnosis;
import io.cornerstone.client.KeyRange;
import io.cornerstone.client.internal.history.History;
import io.cornerstone.client.internal.transport.Transport;
import io.cornerstone.client.internal.wire.WatchOptions;
import io.cornerstone.client.kv.Kv;
import io.cornerstone.client.watch.WatchListener;
import io.cornerstone.client.watch.Watcher;
import io.cornerstone.internal.environment.Environment;
import io.cornerstone.internal.keys.PacedRead;
import java.util.Comparator;
import java.util.List;
import java.util.concurrent.Executor;
import java.util.stream.Stream;

/**
 * Distributes the watchers of a client over a few streams. A small number of watchers shares one
 * stream.
 *
 * <p>etcd buffers 128 messages per stream. If a change concerns more watchers, it delivers the
 * remaining messages in steps of 10 ms. Several streams reduce this delay.
 */
public final class WatchService {
  /** How many watchers share a stream before another one is used. */
  private static final int SHARING = 100;

  private final Transport transport;
  private final Kv kv;
  private final List<WatchStream> streams;

  /** Creates the service. Resyncs read their lists with {@code kv}. */
  public WatchService(Transport transport, Kv kv) {
    this.transport = transport;
    this.kv = kv;
    this.streams =
        Stream.generate(() -> new WatchStream(transport))
            .limit(transport.config().watchStreamsMax())
            .toList();
  }

  /** The current history of the cluster. */
  History history() {
    return transport.history().current();
  }

  /**
   * Starts a watcher. Start revision 0 means the current revision.
   *
   * @param history the one that the start revision belongs to
   */
  Watcher start(
      KeyRange range,
      WatchOptions options,
      long startRevision,
      History history,
      WatchListener listener) {
    return streamForOneMore().start(range, options, startRevision, history, listener);
  }

  /** The first stream with room; if there is none, the one with the fewest watchers. */
  private WatchStream streamForOneMore() {
    return streams.stream()
        .filter(stream -> stream.load() < SHARING)
        .findFirst()
        .orElseGet(
            () -> streams.stream().min(Comparator.comparingInt(WatchStream::load)).orElseThrow());
  }

  /** Starts a watcher that continues after compactions. */
  Watcher startResyncing(
      KeyRange range,
      WatchOptions options,
      long startRevision,
      KnownKeys known,
      WatchListener listener) {
    return new ResyncingWatcher(new Lists(range, options), range, options, known, listener)
        .start(startRevision);
  }

  /** The state of all streams, added up. Runs on the client loop. */
  public Diagnosis.Stream diagnose() {
    return streams.stream().map(WatchStream::diagnose).reduce(WatchService::together).orElseThrow();
  }

  private static Diagnosis.Stream together(Diagnosis.Stream one, Diagnosis.Stream other) {
    return new Diagnosis.Stream(
        one.endpoint().or(other::endpoint),
        one.users() + other.users(),
        one.opened() + other.opened(),
        one.sent() + other.sent(),
        one.received() + other.received(),
        one.lastLoss().or(other::lastLoss));
  }

  /** Counts of the watchers. Runs on the client loop. */
  public Diagnosis.Watchers diagnoseWatchers() {
    return streams.stream()
        .map(WatchStream::diagnoseWatchers)
        .reduce(WatchService::together)
        .orElseThrow();
  }

  private static Diagnosis.Watchers together(Diagnosis.Watchers one, Diagnosis.Watchers other) {
    return new Diagnosis.Watchers(
        one.running() + other.running(),
        one.waiting() + other.waiting(),
        one.paused() + other.paused(),
        one.failed() + other.failed(),
        one.lastEnd().or(other::lastEnd));
  }

  /** Ends all watchers. Runs on the client loop. */
  public void close() {
    streams.forEach(WatchStream::close);
  }

  /** Provides the functions of this client to a resyncing watcher. */
  private final class Lists implements ResyncingWatcher.Source {
    private final KeyRange range;
    private final WatchOptions options;
    private int failures; // The steps of a resync run one after the other.

    Lists(KeyRange range, WatchOptions options) {
      this.range = range;
      this.options = options;
    }

    @Override
    public Watcher watch(long startRevision, History history, WatchListener listener) {
      return start(range, options, startRevision, history, listener);
    }

    @Override
    public History history() {
      return WatchService.this.history();
    }

    @Override
    public Kv kv() {
      return kv;
    }

    @Override
    public Executor callbacks() {
      return transport.callbacks();
    }

    @Override
    public void resynced(long revision, int events) {
      failures = 0;
      transport.observers().report(o -> o.watcherResynced(revision, events));
    }

    @Override
    public Executor later() {
      Environment environment = Environment.around(transport.callbacks());
      return environment.delayed(PacedRead.pause(environment, ++failures));
    }
  }
}
