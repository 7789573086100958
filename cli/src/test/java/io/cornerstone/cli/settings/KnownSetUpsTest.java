package io.cornerstone.cli.settings;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.common.io.Resources;
import io.cornerstone.server.tls.TestAuthority;
import io.cornerstone.server.x509.Pem;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Named;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The program accepts our own set-ups, and the settings that other projects give etcd. */
class KnownSetUpsTest {
  private static final Pattern SET_UP = Pattern.compile("(?ms)^\\[(.+?)]$(.*?)(?=^\\[|\\z)");
  private static final TestAuthority AUTHORITY = new TestAuthority();

  @TempDir private Path directory;

  static Stream<Named<String>> setUps() throws IOException {
    final String text = Resources.toString(Resources.getResource("config/set-ups.txt"), UTF_8);
    return SET_UP.matcher(text).results().map(one -> Named.of(one.group(1), one.group(2)));
  }

  /** The check of the peer port compares the CAs, so their file exists. */
  @ParameterizedTest
  @MethodSource("setUps")
  void isNotRefused(String settings) throws Exception {
    final Path ca =
        Files.writeString(directory.resolve("ca.pem"), Pem.text(AUTHORITY.certificate()));
    final String withCa = settings.replace("=ca.pem", "=" + ca).replace(" ca.pem", " " + ca);
    assertThatCode(() -> SetUp.read(withCa, directory)).doesNotThrowAnyException();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "--listen-peer-urls=http://0.0.0.0:2380 --initial-cluster=default=http://203.0.113.77:2380",
        "--listen-peer-urls=http://0.0.0.0:2380 --initial-cluster=default=http://127.0.0.2:2390",
        "--listen-peer-urls=http://127.0.0.3:2380 --initial-cluster=default=http://127.0.0.2:2380",
      })
  void aMemberTakesNoPeerUrlOnWhichItDoesNotListen(String settings) {
    assertThatThrownBy(() -> SetUp.read(settings, directory))
        .hasMessageContaining("both must be the same");
  }
}
