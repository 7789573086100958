package io.cornerstone.client.internal.watch;

import static org.assertj.core.api.Assertions.assertThat;

import io.cornerstone.client.Bytes;
import io.cornerstone.client.KeyRange;
import io.cornerstone.client.fake.FakeEnv;
import io.cornerstone.client.fake.FakeStream;
import io.cornerstone.client.fake.Interleaving;
import io.cornerstone.client.internal.history.History;
import io.cornerstone.client.internal.wire.WatchOptions;
import io.cornerstone.client.watch.WatchBatch;
import io.cornerstone.client.watch.WatchEnd;
import io.cornerstone.client.watch.WatchEvent;
import io.cornerstone.client.watch.WatchListener;
import io.cornerstone.client.watch.Watcher;
import io.cornerstone.protocol.wire.WatchRequest;
import io.cornerstone.protocol.wire.WatchResponse;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.stream.LongStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Simulates watchers with slow listeners and very short queues, on a stream that is lost
 * repeatedly. The threads of the user, the callbacks and the client loop interleave at random. Each
 * listener must receive each event once and in order, and every future must complete. {@code
 * -Dcornerstone.seeds=FROM-TO} runs more seeds.
 */
public class WatchStreamSimulationTest {
  /** The number of seeds in a normal build. */
  private static final int BUILD_SEEDS = 150;

  private static final String KEY = "a";

  static LongStream seeds() {
    return chosenOr(BUILD_SEEDS);
  }

  /** Chooses as the test kit's {@code SimSeeds}, on which this module cannot depend. */
  static LongStream chosenOr(int count) {
    String many = System.getProperty("cornerstone.seeds", "1-" + count);
    String[] range = System.getProperty("cornerstone.seed", many).split("(?<=\\d)-", 2);
    long first = Long.parseLong(range[0]);
    long last = Long.parseLong(range[range.length - 1]);
    if (last < first) {
      throw new IllegalArgumentException(
          "the range of seeds from " + first + " to " + last + " is empty");
    }
    return LongStream.rangeClosed(first, last);
  }

  @ParameterizedTest
  @MethodSource("seeds")
  void deliversEachEventAndCompletesEveryFuture(long seed) {
    new Run(seed).run();
  }

  /** One run. */
  private static final class Run {
    private final Random random;
    private final Interleaving threads;
    private final Executor user;
    private final FakeEnv loop;
    private final ModelWatchServer server;
    private final WatchStream watches;
    private final List<Listener> listeners = new ArrayList<>();
    private final FakeStream<WatchRequest, WatchResponse> stream;

    Run(long seed) {
      random = new Random(seed);
      threads = new Interleaving(random);
      user = threads.threads(1);
      loop = new FakeEnv(threads.threads(1));
      server = new ModelWatchServer(random);
      stream = new FakeStream<>(loop, server::request);
      watches = new WatchStream(loop.transport(threads.threads(2)), stream::servedTo);
    }

    void run() {
      user.execute(() -> {
        start();
        for (int step = 0; step < 40; step++) {
          step();
          threads.meet();
        }
      });
      settle();
      listeners.stream().filter(listener -> !listener.isClosing).forEach(this::checkEvents);
      listeners.stream().filter(listener -> listener.checkpoint > 0).forEach(this::checkCheckpoint);
      loop.execute(watches::close);
      user.execute(() -> listeners.forEach(Listener::ask));
      settle();
      assertThat(listeners).allSatisfy(Listener::checkFutures);
    }

    private void step() {
      if (random.nextInt(10) == 0) {
        changeSomething();
      } else {
        server.write(KEY, 1 + random.nextInt(2));
      }
      loop.execute(this::receive);
      loop.execute(this::receive);
    }

    private void changeSomething() {
      switch (random.nextInt(4)) {
        case 0, 1 -> start();
        case 2 -> loop.execute(this::cut);
        default -> close(listeners.get(random.nextInt(listeners.size())));
      }
    }

    private void start() {
      if (listeners.size() < 3) {
        long first = random.nextInt(2); // From the current revision, or the whole history.
        Listener listener = new Listener(first, threads);
        WatchOptions options =
            WatchOptions.DEFAULT.withFragment().withPendingEventsMax(2 + random.nextInt(3));
        KeyRange range = KeyRange.single(Bytes.of(KEY));
        listener.watcher = watches.start(range, options, first, new History(), listener);
        listeners.add(listener);
        if (random.nextInt(4) == 0) {
          close(listener);
        }
      }
    }

    private void close(Listener listener) {
      listener.isClosing = true;
      listener.watcher().close();
      listener.checkpoint = listener.watcher().nextRevision();
      listener.ask();
    }

    private void cut() {
      if (stream.isOpen()) {
        server.cut();
        stream.lose();
        loop.execute(() -> loop.pass(0)); // Opens the next stream.
      }
    }

    private void receive() {
      if (stream.isOpen() && server.hasResponse()) {
        stream.receive(server.nextResponse());
      }
    }

    /** Runs until the server has delivered all events and no task is left. */
    private void settle() {
      threads.run();
      while (stream.isOpen() && server.hasResponse()) {
        for (int i = 0; i < 10; i++) {
          loop.execute(this::receive);
        }
        threads.run();
      }
    }

    private void checkCheckpoint(Listener listener) {
      long start = listener.first == 0 ? listener.watcher().created().join() + 1 : listener.first;
      List<Long> resumed = new ArrayList<>(listener.revisions);
      resumed.addAll(server.history(KEY, listener.checkpoint));
      assertThat(resumed).isEqualTo(server.history(KEY, start));
      assertThat(listener.watcher().nextRevision()).isEqualTo(listener.checkpoint);
    }

    private void checkEvents(Listener listener) {
      CompletableFuture<Long> created = listener.watcher().created();
      threads.run();
      assertThat(created).as("created() of a running watcher").isCompleted();
      long start = listener.first == 0 ? created.join() + 1 : listener.first;
      assertThat(listener.revisions)
          .as("revisions of %s from %d on", KEY, start)
          .isEqualTo(server.history(KEY, start));
    }
  }

  /** One watcher with its slow listener. */
  private static final class Listener implements WatchListener {
    private final long first;
    private final Interleaving threads;
    private final List<Long> revisions = new ArrayList<>();
    private final List<CompletableFuture<?>> asked = new ArrayList<>();
    private @Nullable Watcher watcher;
    private long checkpoint; // Read right after the close.
    private boolean isClosing;
    private boolean isOver;

    Listener(long first, Interleaving threads) {
      this.first = first;
      this.threads = threads;
    }

    private Watcher watcher() {
      return Objects.requireNonNull(watcher);
    }

    /** Requests the futures, possibly for the first time and while the watcher ends. */
    void ask() {
      threads.meet();
      asked.add(watcher().created());
      threads.meet();
      asked.add(watcher().ended());
    }

    void checkFutures() {
      assertThat(isOver).as("the listener was notified of the end").isTrue();
      assertThat(asked).isNotEmpty().allMatch(CompletableFuture::isDone);
    }

    @Override
    public void onEvents(WatchBatch batch) {
      assertThat(isOver).isFalse();
      for (WatchEvent event : batch.events()) {
        threads.meet();
        revisions.add(event.modRevision());
      }
    }

    @Override
    public void onClosed(WatchEnd end) {
      isOver = true;
      threads.meet();
    }
  }
}
