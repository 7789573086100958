package io.cornerstone.server.datadir;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.cornerstone.client.fake.TestSeeds;
import io.cornerstone.server.env.DiskFile;
import io.cornerstone.server.wal.Wal;
import io.cornerstone.testkit.simulation.internal.env.SimDisk;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class RefusalRecordTest {
  private static final Path DATA = Path.of("/data");
  private static final Path FILE = DATA.resolve("member/refused");
  private static final InitialCluster FOUNDER = founder("etcd-cluster");
  private static final long REPLACEMENT = 0xa7;

  private SimDisk disk = new SimDisk();

  @Test
  void aRefusalSurvivesALossOfPower() throws IOException {
    final Random random = new Random(TestSeeds.vary(1));
    for (int round = 0; round < 20; round++) {
      disk = new SimDisk();
      refuse(FOUNDER.identity().memberId());
      disk = disk.crash(random);
      assertRefused(FOUNDER, "member 8e9e05c52164694d has already been bootstrapped");
    }
  }

  @Test
  void aRefusedReplacementCannotFoundItsClusterAgain() throws IOException {
    refuse(REPLACEMENT);

    assertRefused(joiner(REPLACEMENT), "member remove a7");
    assertRefused(FOUNDER, "member remove a7");
  }

  @Test
  void aNewIdAndAnotherClusterAreAccepted() throws IOException {
    refuse(FOUNDER.identity().memberId());

    assertThatCode(() -> check(joiner(REPLACEMENT))).doesNotThrowAnyException();
    assertThatCode(() -> check(founder("another token"))).doesNotThrowAnyException();
  }

  @Test
  void writesAndReadsTheFixtureOfVersion1() throws IOException {
    final byte[] fixture;
    try (InputStream stream = getClass().getResourceAsStream("/fixtures/refused-1")) {
      fixture = Objects.requireNonNull(stream).readAllBytes();
    }
    for (long id : List.of(FOUNDER.identity().memberId(), REPLACEMENT, REPLACEMENT)) {
      refuse(id);
    }
    try (DiskFile file = disk.open(FILE, false)) {
      final ByteBuffer written = ByteBuffer.allocate((int) file.size());
      file.read(written, 0);
      assertThat(written.array()).isEqualTo(fixture);
    }

    replaceFile(fixture);
    assertRefused(FOUNDER, "member a7");
    assertRefused(joiner(REPLACEMENT), "member a7");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "",
        "cornerstone-refused 1\n",
        "cornerstone-refused 1\ncluster cdf8",
        "cornerstone-refused 2\ncluster 0000000000000001 member 0000000000000001\n"
      })
  void anUnreadableRecordRefusesEveryId(String text) throws IOException {
    refuse(1);
    replaceFile(text.getBytes(US_ASCII));

    assertRefused(joiner(REPLACEMENT), "damaged, or from a later release");
    assertThat(refuse(2)).hasMessageContainingAll("refused by a peer", "could not be recorded");
  }

  private IOException refuse(long id) throws IOException {
    try (DataDirectory directory = DataDirectory.lock(disk, DATA, FileSizes.DEFAULT)) {
      return directory
          .refusals()
          .add(new RefusedIdException(FOUNDER.id(), id, names -> "refused by a peer"));
    }
  }

  private void check(InitialCluster initial) throws IOException {
    try (DataDirectory directory = DataDirectory.lock(disk, DATA, FileSizes.DEFAULT)) {
      directory.refusals().check(initial);
    }
  }

  private void assertRefused(InitialCluster initial, String part) {
    assertThatThrownBy(() -> check(initial))
        .hasMessageContainingAll(part, "delete the file " + FILE.toAbsolutePath());
  }

  private void replaceFile(byte[] content) throws IOException {
    disk.delete(FILE);
    try (DiskFile file = disk.create(FILE)) {
      file.write(ByteBuffer.wrap(content), 0);
    }
  }

  private static InitialCluster founder(String token) {
    return InitialCluster.of("m", Map.of("m", List.of("http://localhost:2380")), token);
  }

  private static InitialCluster joiner(long id) {
    return new InitialCluster(new Wal.Metadata(FOUNDER.id(), id), FOUNDER.members());
  }
}
