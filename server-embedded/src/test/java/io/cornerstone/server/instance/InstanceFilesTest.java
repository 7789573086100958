package io.cornerstone.server.instance;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.cornerstone.server.autopilot.cluster.MemberInfo;
import io.cornerstone.server.autopilot.state.Ballot;
import io.cornerstone.server.autopilot.state.BootstrapConfig;
import io.cornerstone.server.autopilot.state.InstanceState;
import io.cornerstone.server.autopilot.state.Origin;
import io.cornerstone.server.autopilot.state.PaxosRequest;
import io.cornerstone.server.datadir.FileSizes;
import io.cornerstone.server.env.FileDisk;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class InstanceFilesTest {
  /** A file of version 1, which every later program must read. */
  private static final String FIXTURE =
      "00000001000000000000000501000000000000000700000001000000000000000500016100000001"
          + "000a687474703a2f2f613a3100000000000000000000000003000000000000000900000000000000"
          + "020000000000000005000000000000000700000001000000000000000500016100000001000a6874"
          + "74703a2f2f613a3100000000001a90d736";

  /** The same version, from a cluster that was formed with a start revision and a snapshot. */
  private static final String WITH_ORIGIN =
      "00000001000000000000000501000000000000000700000001000000000000000500016100000001"
          + "000a687474703a2f2f613a31000000020004313233340004732e6462000000000000000000000000"
          + "000000000000000000000000000000000000000000000000000000000000000000d6585be0";

  private static final BootstrapConfig BOOTSTRAP =
      new BootstrapConfig(
          7, List.of(new MemberInfo(5, "a", List.of("http://a:1"), List.of(), false)));
  private static final InstanceState STATE =
      new InstanceState(
          5, true, BOOTSTRAP, new Ballot(3, 9), new PaxosRequest(new Ballot(2, 5), BOOTSTRAP));

  @TempDir private Path directory;

  private InstanceFiles files(@Nullable Path walDir) {
    return new InstanceFiles(new FileDisk(), directory, walDir, FileSizes.DEFAULT);
  }

  @Test
  void theFormatStaysAsItIs() throws IOException {
    files(null).save(STATE);

    assertThat(directory.resolve("instance")).hasBinaryContent(HexFormat.of().parseHex(FIXTURE));
    assertThat(files(null).read()).contains(STATE);
  }

  @Test
  void anOriginTravelsInAFieldThatVersionOneKeeps() throws IOException {
    final BootstrapConfig raised =
        new BootstrapConfig(7, BOOTSTRAP.founders(), new Origin(1234, "s.db"));
    final InstanceState state = new InstanceState(5, true, raised, Ballot.NONE, PaxosRequest.NONE);

    files(null).save(state);

    assertThat(directory.resolve("instance"))
        .hasBinaryContent(HexFormat.of().parseHex(WITH_ORIGIN));
    assertThat(files(null).read()).contains(state);
  }

  @Test
  void damageIsNoticed() throws IOException {
    final byte[] bytes = HexFormat.of().parseHex(FIXTURE);
    for (int length : new int[] {0, 3, bytes.length - 1}) {
      Files.write(directory.resolve("instance"), Arrays.copyOf(bytes, length));
      assertThatThrownBy(files(null)::read).hasMessageContaining("instance: it is damaged; if");
    }
  }

  @Test
  void aLaterVersionIsRefused() {
    final byte[] bytes = HexFormat.of().parseHex(FIXTURE);
    bytes[3] = 2;

    assertThatThrownBy(() -> ReportCodec.state(bytes)).hasMessageContaining("has version 2");
  }

  @Test
  void onlyTheLastMemberThatWasToBeKeptStaysWithItsLog() throws IOException {
    final InstanceFiles files = files(directory.resolve("log"));
    for (long id = 4; id <= 6; id++) {
      files.createMember(id, BOOTSTRAP, Optional.empty());
      if (id < 6) {
        files.keepMember();
      }
      files.deleteMember();
      assertThat(files.hasMember()).isFalse();
    }

    final InstanceFiles kept =
        new InstanceFiles(
            new FileDisk(),
            directory.resolve("instance.kept"),
            directory.resolve("log/instance.kept"),
            FileSizes.DEFAULT);
    assertThat(kept.hasMember()).isTrue();
    assertThatThrownBy(() -> kept.checkOwner(InstanceState.ofMember(7, 6)))
        .hasMessageContaining("holds member 5 of cluster 7");
  }

  @Test
  void deletingAMemberLeavesOtherFilesBesideItsLog() throws IOException {
    final Path log = directory.resolve("log");
    final InstanceFiles files = files(log);
    files.createMember(5, BOOTSTRAP, Optional.empty());
    final Path foreign = Files.createFile(log.resolve("foreign"));
    assertThat(files.hasMember()).isTrue();

    files.deleteMember();

    assertThat(files.hasMember()).isFalse();
    assertThat(foreign).exists();
  }
}
