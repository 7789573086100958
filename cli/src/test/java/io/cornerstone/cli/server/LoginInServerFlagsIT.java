package io.cornerstone.cli.server;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.cornerstone.cli.flags.ExitCode;
import io.cornerstone.cli.flags.Flag;
import io.cornerstone.cli.settings.ServerFlags;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

/** No output of the server command repeats the login of a URL. */
@Timeout(120)
class LoginInServerFlagsIT {
  private static final String RETRY = "discovery request failed";
  private static final String V3 = "--discovery-token=t --discovery-endpoints=";
  private static final Set<String> WITH_ADDRESSES = Set.of("initial-cluster", "join");

  @TempDir private Path directory;

  static Stream<Flag<?>> refusingFlags() {
    return ServerFlags.table().all().stream()
        .filter(flag -> flag.name().endsWith("-urls") || WITH_ADDRESSES.contains(flag.name()));
  }

  @ParameterizedTest
  @MethodSource("refusingFlags")
  void aRefusalHasNoLogin(Flag<?> flag) throws IOException {
    for (String password : List.of("hidden", "hidden/x", "x@hidden", "hidden,x")) {
      final String url = "http://anna:" + password + "@127.0.0.1:1";
      final String value = flag.name().equals("initial-cluster") ? "default=" + url : url;
      final Path file = Files.writeString(directory.resolve("f.yml"), flag.name() + ": " + value);
      assertRefused(List.of("--" + flag.name() + "=" + value), Map.of());
      assertRefused(List.of(), Map.of(flag.variable(), value));
      assertRefused(List.of("--config-file=" + file), Map.of());
    }
  }

  private static void assertRefused(List<String> arguments, Map<String, String> variables) {
    final ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    final PrintStream output = new PrintStream(bytes, true, UTF_8);
    assertThat(Main.run(arguments, variables, output, output)).isNotEqualTo(ExitCode.OK);
    assertThat(bytes.toString(UTF_8)).startsWith("cornerstone-server: ").doesNotContain("hidden");
  }

  /** Nothing listens at PEER during the discovery. */
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        V3 + "http://anna:hidden@PEER | " + RETRY,
        V3 + "http://anna:hidden/x@PEER | malformed endpoint",
        V3 + "http://anna:hidden,x@PEER | malformed endpoint",
        "--discovery=http://anna:hidden@PEER/v2/keys/t | " + RETRY,
        "--discovery=http://PEER/t --discovery-proxy=http://anna:hidden@PEER | " + RETRY,
        "--discovery=ftp://anna:hidden@PEER | must be an http or https URL",
        "--cors=http://anna:hidden@PEER --distributed-tracing-address=http://anna:hidden@PEER"
            + " | ready to serve client requests",
      })
  void theLogHasNoLogin(String flags, String awaited) throws Exception {
    final String line = MainProcess.MEMBER + " --log-level=debug " + flags;
    try (MainProcess member = new MainProcess(directory, line, Map.of())) {
      assertThat(member.awaitOutput(awaited)).doesNotContain("hidden");
    }
  }
}
