package io.cornerstone.cli.ctl.run;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.cornerstone.client.ClientConfig;
import io.cornerstone.client.TlsFiles;
import java.io.ByteArrayOutputStream;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.PrintStream;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import picocli.CommandLine;

/** The endpoints that result from the options, and from the variables that have no option. */
class GlobalOptionsTest {
  private static final String SKIP_VERIFY = "ETCDCTL_INSECURE_SKIP_TLS_VERIFY";

  private final ByteArrayOutputStream err = new ByteArrayOutputStream();
  private final GlobalOptions options = new GlobalOptions();

  /** Asks twice, as some commands do. */
  private ClientConfig config(Map<String, String> variables, String... arguments) {
    new CommandLine(options).parseArgs(arguments);
    Console console =
        Console.of(
            InputStream.nullInputStream(),
            new PrintStream(OutputStream.nullOutputStream(), true, UTF_8),
            new PrintStream(err, true, UTF_8),
            variables);
    options.config(console);
    return options.config(console);
  }

  @Test
  void theSchemeIsNotGuessedBeforeTheVariablesAreRead() {
    assertThatThrownBy(() -> options.withScheme("a:1")).isInstanceOf(IllegalStateException.class);
  }

  @Test
  void skippingTheVerificationTurnsTlsOnWithOneWarning() {
    ClientConfig config = config(Map.of(SKIP_VERIFY, "true"), "--endpoints=a:1,http://b:2");
    assertThat(config.endpoints()).containsExactly("https://a:1", "http://b:2");
    assertThat(config.tls()).isEqualTo(TlsFiles.DEFAULT);
    assertThat(options.withScheme("a:1")).isEqualTo("https://a:1");
    assertThat(err.toString(UTF_8))
        .startsWith("Warning: " + SKIP_VERIFY)
        .containsOnlyOnce("still verified");
  }

  @ParameterizedTest
  @CsvSource({
    SKIP_VERIFY + ", false, a:1",
    SKIP_VERIFY + ", true, http://a:1",
    "ETCDCTL_INSECURE_DISCOVERY, false, a:1",
    "ETCDCTL_DISCOVERY_SRV_NAME, blue, a:1",
    "ETCDCTL_AUTH_JWT_TOKEN, a, a:1"
  })
  void aVariableThatMakesNoDifferenceGetsNoWarning(String name, String value, String endpoint) {
    assertThat(config(Map.of(name, value), "--endpoints=" + endpoint).endpoints())
        .containsExactly(endpoint);
    assertThat(err.toString(UTF_8)).isEmpty();
  }

  @ParameterizedTest
  @CsvSource({
    "ETCDCTL_DISCOVERY_SRV, is ignored",
    "ETCDCTL_AUTH_JWT_TOKEN, is ignored",
    SKIP_VERIFY + ", has no effect"
  })
  void anIgnoredVariableGetsOneWarning(String name, String text) {
    assertThat(config(Map.of(name, "hush"), "--user=a:b").endpoints())
        .containsExactly("127.0.0.1:2379");
    assertThat(err.toString(UTF_8)).containsOnlyOnce(name + " " + text).doesNotContain("hush");
  }

  @ParameterizedTest
  @CsvSource({
    "https://[127.0.0.1]:2379, https://127.0.0.1:2379",
    "[127.0.0.1]:2379, 127.0.0.1:2379",
    "anna:hu sh@a_b:1, a_b:1",
    "http://a:1/x@y:2, http://a:1",
    "a:000001/x@y:2, a:000001",
    "dns:///a:1?owner=x@y, dns:///a:1",
    "srv://a.test#x@y, srv://a.test",
    "srv://anna:hu#sh@a.test, srv://a.test",
    "dns://s:53/anna:hush@a:1, dns://s:53/a:1",
    "unix:///run/a@b, unix:///run/a@b"
  })
  void anEndpointLosesItsLoginAndBracketsButNotItsTarget(String given, String expected) {
    assertThat(config(Map.of(), "--endpoints=" + given).endpoints()).containsExactly(expected);
  }

  @ParameterizedTest
  @CsvSource({"https://anna:hush/s?h#@a:1", "anna:x@hush/y@a:1", "a/hush@b:2"})
  void aMalformedEndpointIsRefusedWithoutWhatMayBeAPassword(String given) {
    assertThatThrownBy(() -> config(Map.of(), "--endpoints=" + given))
        .isInstanceOf(Failure.class)
        .hasMessageContaining("malformed endpoint")
        .hasMessageNotContaining("hush");
  }

  @Test
  void aCommaInAPasswordIsRefusedWithoutAPartOfIt() {
    assertThatThrownBy(() -> config(Map.of(), "--endpoints=http://anna:x@hush,y@a:1"))
        .isInstanceOf(Failure.class)
        .hasMessageContaining("%2C")
        .hasMessageNotContaining("hush");
  }
}
