package io.cornerstone.cli.ctl;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.cornerstone.cli.ctl.run.Console;
import io.cornerstone.client.Client;
import io.cornerstone.client.ClientConfig;
import io.cornerstone.client.KeyRange;
import io.cornerstone.client.auth.Auth;
import io.cornerstone.client.auth.Permission;
import io.cornerstone.server.EmbeddedServer;
import io.cornerstone.server.ServerConfig;
import java.io.ByteArrayOutputStream;
import java.io.InputStream;
import java.io.PrintStream;
import java.time.Duration;
import java.util.ArrayList;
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

  @Test
  void theDestinationNeverGetsThePasswordOfTheSource() {
    try (EmbeddedServer server = EmbeddedServer.start(ServerConfig.DEFAULT);
        Client client =
            Client.connect(
                ClientConfig.DEFAULT
                    .withEndpoints(List.of(server.clientUrls().get(0).toString()))
                    .withCallTimeout(Duration.ofSeconds(60)))) {
      client.kv().put("from/k", "1").join();
      Auth auth = client.auth();
      auth.roleAdd("reader").join();
      auth.roleGrant("reader", Permission.read(KeyRange.all())).join();
      for (String name : List.of("root", "reader")) {
        auth.userAdd(name, "secret").join();
        auth.userGrantRole(name, name).join();
      }
      auth.enable().join();
      String url = server.clientUrls().get(0).toString();

      // After a login as the reader, the write would be refused for lack of permission.
      assertThat(mirror("--endpoints=" + url, "--user=reader:secret", url))
          .contains("user name is empty");
    }
  }

  @Test
  void eachEndpointOfTheDestinationGetsTheSchemeOfTls() {
    assertThat(
            mirror(
                "--endpoints=127.0.0.1:1",
                "--dest-insecure-transport=false",
                "127.0.0.1:1,127.0.0.1:0"))
        .contains("malformed endpoint \"https://127.0.0.1:0\"");
  }

  /** Returns the output of a command that fails. */
  private static String mirror(String... arguments) {
    List<String> words =
        new ArrayList<>(List.of("make-mirror", "--command-timeout=60s", "--dial-timeout=60s"));
    words.addAll(List.of(arguments));
    ByteArrayOutputStream output = new ByteArrayOutputStream();
    PrintStream out = new PrintStream(output, true, UTF_8);
    assertThat(Ctl.run(words, Console.of(InputStream.nullInputStream(), out, out, Map.of())))
        .isNotZero();
    return output.toString(UTF_8);
  }
}
