package io.cornerstone.cli.settings;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.cornerstone.server.EmbeddedServer;
import io.cornerstone.server.ServerConfig;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The refusal of a lost disk names its remedies in the form of the process's settings. */
class LostDiskRefusalIT {
  /** The ids of a member with the default advertised peer URL. */
  private static final String RECORD =
      "cornerstone-refused 1\ncluster cdf818194e3a8c32 member 8e9e05c52164694d\n";

  @TempDir private Path directory;

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      textBlock =
          """
          --name=a     | flag --initial-cluster-state=existing       | flag --force-new-cluster
          ETCD_NAME=a  | ETCD_INITIAL_CLUSTER_STATE=existing         | ETCD_FORCE_NEW_CLUSTER
          FILE name: a | key 'initial-cluster-state' set to existing | key 'force-new-cluster'
          """)
  void namesOneForm(String settings, String joins, String forces) throws IOException {
    Files.writeString(
        Files.createDirectory(directory.resolve("member")).resolve("refused"), RECORD);
    final ServerConfig read = SetUp.read(settings, directory);
    final ServerConfig config =
        read.withStorage(read.storage().withDataDir(directory))
            .withListeners(
                ServerConfig.DEFAULT
                    .listeners()
                    .withAdvertisedPeerUrls(read.listeners().advertisedPeerUrls()));

    assertThatThrownBy(() -> EmbeddedServer.start(config).close())
        .hasMessageContainingAll("has already been bootstrapped", joins, forces)
        .hasMessageNotContainingAny("withJoinsExisting", "withForcesNewCluster");
  }
}
