package io.cornerstone.benchmarks.clients;

import io.cornerstone.benchmarks.Keys;
import io.cornerstone.benchmarks.LoadedClient;
import io.cornerstone.benchmarks.PeerResult;
import io.cornerstone.benchmarks.Stopwatch;
import java.util.Map;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** The load of {@link ImportComparison}, which runs in the process of a client. */
public final class ImportLoad {
  private static final int OPEN_PUTS = 200;

  private ImportLoad() {}

  /** Writes numbered keys, and returns when all are confirmed. */
  @FunctionalInterface
  interface Importer {
    void write(String prefix, int keys, byte[] value) throws InterruptedException;
  }

  /** Measures a client that has only single puts; {@link ImportComparison} passes the arguments. */
  public static void run(
      Function<? super String, ? extends LoadedClient> connect, String... arguments)
      throws InterruptedException {
    try (LoadedClient client = connect.apply(arguments[0])) {
      measure(puts(client, OPEN_PUTS), arguments);
    }
  }

  static void measure(Importer importer, String... arguments) throws InterruptedException {
    int keys = Integer.parseInt(arguments[1]);
    byte[] value = new byte[Integer.parseInt(arguments[2])];
    importer.write("warm-up/", keys / 5, value);
    Stopwatch watch = Stopwatch.start();
    importer.write("import/", keys, value);
    double seconds = watch.seconds();
    String title = "import of " + keys + " keys with " + value.length + " bytes";
    System.out.println(new PeerResult(title, Map.of(PeerResult.Metric.SECONDS, seconds)).toLine());
  }

  /** Keeps a number of puts open. */
  static Importer puts(LoadedClient client, int open) {
    return (prefix, keys, value) -> {
      Semaphore room = new Semaphore(open);
      AtomicReference<@Nullable Throwable> failure = new AtomicReference<>();
      for (int i = 0; i < keys; i++) {
        room.acquire();
        client.put(
            Keys.of(prefix, i),
            value,
            failed -> {
              failure.compareAndSet(null, failed);
              room.release();
            });
      }
      room.acquire(open);
      if (failure.get() != null) {
        throw new IllegalStateException("the keys could not be written", failure.get());
      }
    };
  }
}
