package io.cornerstone.server.datadir;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import io.cornerstone.server.mvcc.Engine;
import io.cornerstone.server.store.SegmentEngine;
import io.cornerstone.testkit.simulation.internal.env.SimDisk;
import java.io.IOException;
import java.nio.file.Path;
import java.util.HexFormat;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The stored bytes and the compared texts are fixtures: other releases depend on both. */
class RestoreMarkTest {
  private static final ByteString KEY = ByteString.copyFromUtf8("restore");

  @ParameterizedTest
  @CsvSource({
    "0, 0, 0100000000000000000000000000000000, not restored",
    "171, 1002, 0100000000000000ab00000000000003ea, restored from file 00000000000000ab to revision 1002"
  })
  void keepsItsFormat(long file, long revision, String stored, String text) throws IOException {
    try (Engine engine = open()) {
      RestoreMark.write(engine, file, revision);

      assertThat(engine.state("cluster")).containsEntry(KEY, bytes(stored));
      assertThat(RestoreMark.read(engine)).contains(text);
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"01", "0200000000000000ab00000000000003ea"})
  void anotherFormatIsUnknown(String stored) throws IOException {
    try (Engine engine = open()) {
      engine.putState("cluster", KEY, bytes(stored));

      assertThat(RestoreMark.read(engine)).isEmpty();
    }
  }

  private static ByteString bytes(String hex) {
    return ByteString.copyFrom(HexFormat.of().parseHex(hex));
  }

  private static Engine open() throws IOException {
    return SegmentEngine.open(new SimDisk(), Path.of("/store"), SegmentEngine.Options.DEFAULT);
  }
}
