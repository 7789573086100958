package io.cornerstone.cli.server;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.cornerstone.client.Bytes;
import io.cornerstone.client.Client;
import io.cornerstone.client.txn.Op;
import io.cornerstone.server.EmbeddedServer;
import io.cornerstone.server.ServerConfig;
import java.nio.file.Path;
import java.util.Base64;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Prints 15 MB of values with {@code ctl get}, in a JVM with a heap of 64 MB. */
@Timeout(120)
class LargeGetIT {
  @TempDir private Path directory;

  @ParameterizedTest
  @CsvSource({"15, 1000000, 1", "15000, 1000, 100"})
  void printsEveryFormat(int keys, int size, int keysPerTxn) throws Exception {
    String value = "v".repeat(size);
    try (EmbeddedServer server = EmbeddedServer.start(ServerConfig.DEFAULT)) {
      server.ready().join();
      String endpoint = server.clientUrls().get(0).toString();
      try (Client client = Client.connect(endpoint)) {
        for (int from = 0; from < keys; from += keysPerTxn) {
          IntStream batch = IntStream.range(from, from + keysPerTxn);
          client
              .txn()
              .then(batch.mapToObj(i -> Op.put(Bytes.of("k/" + i), Bytes.of(value))).toList())
              .commit()
              .join();
        }
      }

      assertThat(get(endpoint, "simple").lines().filter(value::equals).count()).isEqualTo(keys);
      String field = "\"Value\" : \"" + value + "\"";
      assertThat(get(endpoint, "fields").lines().filter(field::equals).count()).isEqualTo(keys);
      String json = get(endpoint, "json");
      assertThat(json.substring(json.length() - 50))
          .endsWith(
              Base64.getEncoder().encodeToString(value.getBytes(UTF_8)).substring(size / 3 * 4 - 4)
                  + "\"}],\"count\":%d}\n".formatted(keys));
      assertThat(json.split("\"},\\{\"key\"", -1).length).isEqualTo(keys);
    }
  }

  private String get(String endpoint, String form) throws Exception {
    String line = "ctl --command-timeout=60s --endpoints=%s -w %s get --prefix k/";
    try (MainProcess ctl =
        new MainProcess(
            directory,
            line.formatted(endpoint, form),
            Map.of(),
            "-Xmx64m",
            "-XX:+ExitOnOutOfMemoryError")) {
      int exitCode = ctl.awaitExit();
      String output = ctl.output();
      assertThat(exitCode).as(form + output.substring(Math.max(0, output.length() - 200))).isZero();
      return output;
    }
  }
}
