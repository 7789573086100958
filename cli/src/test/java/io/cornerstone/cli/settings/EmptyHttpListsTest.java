package io.cornerstone.cli.settings;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.cornerstone.cli.flags.BadUsageException;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** An empty list of origins allows none, and an empty list of hosts stops the start. */
class EmptyHttpListsTest {
  @TempDir private Path directory;

  @ParameterizedTest
  @ValueSource(strings = {"", "--cors=", "--cors=,", "ETCD_CORS=", "FILE cors:", "FILE cors: ','"})
  void noOriginIsAllowed(String settings) throws IOException {
    assertThat(SetUp.read(settings, directory).http().corsOrigins()).isEmpty();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      textBlock =
          """
          --host-whitelist=        | flag --host-whitelist
          ETCD_HOST_WHITELIST=,    | environment variable ETCD_HOST_WHITELIST
          FILE host-whitelist: ',' | key 'host-whitelist' (line 1)
          """)
  void hostsWithOnlyEmptyEntriesAreRefused(String settings, String source) {
    assertThatThrownBy(() -> SetUp.read(settings, directory))
        .isInstanceOf(BadUsageException.class)
        .hasMessageStartingWith(source + " has only empty entries");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {"", "ETCD_HOST_WHITELIST=", "FILE host-whitelist:", "FILE host-whitelist: ''"})
  void hostsThatAreNotSetAllowAll(String settings) throws IOException {
    assertThat(SetUp.read(settings, directory).http().allowedHosts()).containsExactly("*");
  }
}
