package io.cornerstone.benchmarks.clients;

import io.cornerstone.benchmarks.Keys;
import io.cornerstone.client.Bytes;
import io.cornerstone.client.Client;
import java.util.Map;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Runs the load of {@link ImportComparison} with {@code putAll}. */
public final class CornerstoneImport {
  private CornerstoneImport() {}

  /** Runs the load; {@link ImportComparison} passes the arguments. */
  public static void main(String[] arguments) throws InterruptedException {
    try (Client client = Client.connect(arguments[0])) {
      ImportLoad.measure(
          (prefix, keys, value) -> {
            Stream<Map.Entry<Bytes, Bytes>> entries =
                IntStream.range(0, keys)
                    .mapToObj(i -> Map.entry(Bytes.of(Keys.of(prefix, i)), Bytes.of(value)));
            client.kv().putAll(entries::iterator).join();
          },
          arguments);
    }
  }
}
