package io.cornerstone.server.instance;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.cornerstone.server.autopilot.state.InstanceState;
import io.cornerstone.server.autopilot.state.Lineage;
import io.cornerstone.server.autopilot.state.Stored;
import io.cornerstone.server.datadir.FileSizes;
import io.cornerstone.server.env.FileDisk;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HexFormat;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class RankFilesTest {
  /** These are files of version 1, which every later program must read. */
  private static final String LINEAGE =
      "00000001000000000000000700000000000000020000000000000003bd6e460d";

  private static final String STOPPED = "000000010000000000000005000377687987dc28a9";
  private static final InstanceState STATE = InstanceState.ofMember(7, 5);

  @TempDir private Path directory;
  private RankFiles files;

  @BeforeEach
  void write() throws IOException {
    files = new RankFiles(new InstanceFiles(new FileDisk(), directory, null, FileSizes.DEFAULT));
    files.saveLineage(7, new Lineage(2, 3));
    files.saveStop(5, "why");
  }

  @Test
  void theFormatsStayAsTheyAre() throws IOException {
    assertThat(directory.resolve("instance.lineage"))
        .hasBinaryContent(HexFormat.of().parseHex(LINEAGE));
    assertThat(directory.resolve("instance.stopped"))
        .hasBinaryContent(HexFormat.of().parseHex(STOPPED));
    assertThat(files.read(STATE)).isEqualTo(new Stored(STATE, new Lineage(2, 3), "why"));
  }

  @Test
  void theySayNothingAboutOtherDataInTheDirectory() throws IOException {
    final InstanceState restored = InstanceState.ofMember(8, 6);
    assertThat(files.read(restored)).isEqualTo(new Stored(restored, Lineage.UNKNOWN, ""));
  }

  @Test
  void aStopCanBeUndone() throws IOException {
    files.deleteStop();
    files.deleteStop();
    assertThat(files.read(STATE).stop()).isEmpty();
  }

  @Test
  void aDamagedLineageIsUnknownButADamagedStopPreventsTheStart() throws IOException {
    Files.writeString(directory.resolve("instance.lineage"), "damaged");
    assertThat(files.read(STATE).lineage()).isEqualTo(Lineage.UNKNOWN);

    Files.writeString(directory.resolve("instance.stopped"), "damaged");
    assertThatThrownBy(() -> files.read(STATE))
        .hasMessageContainingAll("instance.stopped", "damaged");
  }
}
