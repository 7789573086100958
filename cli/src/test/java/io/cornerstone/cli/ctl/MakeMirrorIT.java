package io.cornerstone.cli.ctl;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.cornerstone.cli.ctl.run.Console;
import io.cornerstone.client.Client;
import io.cornerstone.client.ClientConfig;
import io.cornerstone.client.KeyRange;
import io.cornerstone.server.EmbeddedServer;
import io.cornerstone.server.ServerConfig;
import java.io.ByteArrayOutputStream;
import java.io.InputStream;
import java.io.PrintStream;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(120)
class MakeMirrorIT {
  @Test
  void aSourceThatCannotBeReadIsAnErrorAndLeavesTheDestinationAlone() {
    try (EmbeddedServer server = EmbeddedServer.start(ServerConfig.DEFAULT);
        Client client =
            Client.connect(
                ClientConfig.DEFAULT
                    .withEndpoints(List.of(server.clientUrls().get(0).toString()))
                    .withCallTimeout(Duration.ofSeconds(60)))) {
      client.kv().put("to/kept", "1").join();
      client.kv().compact(client.kv().put("to/kept", "2").join().revision()).join();
      String url = server.clientUrls().get(0).toString();
      ByteArrayOutputStream output = new ByteArrayOutputStream();
      PrintStream out = new PrintStream(output, true, UTF_8);

      int exitCode =
          Ctl.run(
              List.of(
                  "make-mirror",
                  "--endpoints=" + url,
                  "--prefix=mistyped/",
                  "--dest-prefix=to/",
                  "--rev=1",
                  url),
              Console.of(InputStream.nullInputStream(), out, out, Map.of()));

      assertThat(exitCode).isEqualTo(1);
      assertThat(output.toString(UTF_8)).contains("has been compacted");
      assertThat(client.kv().get(KeyRange.all()).join().kvs())
          .extracting(kv -> kv.key().utf8() + "=" + kv.value().utf8())
          .containsExactly("to/kept=2");
    }
  }
}
