package io.cornerstone.cli.server;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Lists of addresses as {@link List#toString} prints them. */
class BracketedListsTest {
  @ParameterizedTest
  @ValueSource(
      strings = {
        "grpc-proxy|start|--endpoints=[127.0.0.1:1, 127.0.0.1:2]",
        "gateway|start|--endpoints=[127.0.0.1:1, 127.0.0.1:2]",
        "--listen-client-urls=[http://127.0.0.1:1, http://127.0.0.1:2]",
        "--initial-cluster=[a=http://127.0.0.1:1, b=http://127.0.0.1:2]",
        "--join=[127.0.0.1:1, 127.0.0.1:2]"
      })
  void aCommandSaysToRemoveTheBrackets(String line) {
    ByteArrayOutputStream printed = new ByteArrayOutputStream();
    PrintStream stream = new PrintStream(printed, true, UTF_8);
    assertThat(Main.run(List.of(line.split("\\|")), Map.of(), stream, stream)).isNotZero();
    assertThat(printed.toString(UTF_8)).contains("remove the brackets");
  }
}
