package io.cornerstone.cli.utl;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.cornerstone.server.backup.SnapshotFile;
import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The expected texts are the output of etcdutl 3.6.14 for a file with these properties. */
class StatusViewTest {
  private static final SnapshotFile.Status STATUS =
      new SnapshotFile.Status(1_260_237_122L, 6, 2, 20_480, "3.6.0");

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      value = {
        "simple | 4b1db142, 6, 2, 20 kB, 3.6.0",
        "json   | {\"hash\":1260237122,\"revision\":6,\"totalKey\":2,\"totalSize\":20480,"
            + "\"version\":\"3.6.0\"}",
        "fields | \"Hash\" : 1260237122;\"Revision\" : 6;\"Keys\" : 2;\"Size\" : 20480;"
            + "\"Version\" : 3.6.0",
        "table  | +----------+----------+------------+------------+---------+;"
            + "! HASH ! REVISION ! TOTAL KEYS ! TOTAL SIZE ! VERSION !;"
            + "+----------+----------+------------+------------+---------+;"
            + "! 4b1db142 ! 6 ! 2 ! 20 kB ! 3.6.0 !;"
            + "+----------+----------+------------+------------+---------+",
      })
  void printsAsEtcdutl(String form, String expected) {
    ByteArrayOutputStream out = new ByteArrayOutputStream();
    WriteOut.print(new StatusView(STATUS), form, new PrintStream(out, true, UTF_8));
    String printed = out.toString(UTF_8).strip().replace('\n', ';').replace('|', '!');
    assertThat(printed.replaceAll(" +", " ")).isEqualTo(expected);
  }
}
