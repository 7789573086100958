package io.cornerstone.cli.settings;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.cornerstone.cli.flags.BadUsageException;
import io.cornerstone.cli.flags.CommandLine;
import io.cornerstone.cli.flags.FlagValues;
import io.cornerstone.server.JoinConfig;
import io.cornerstone.server.ListenerConfig;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class JoinSettingsTest {
  private static final String SECRET = "0123456789abcdef";

  private static FlagValues read(String line, Map<String, String> environment) {
    return CommandLine.read(ServerFlags.table(), List.of(line.split(" ")), environment);
  }

  @Test
  void theFlagsBecomeSettings() {
    FlagValues values =
        read(
            "--join a:1,b:1 --bootstrap-expect 5 --join-only --snapshot-dir s --snapshot-interval 5m"
                + " --cluster-name shop --restore-snapshot --stay-ready"
                + " --instance-host node --instance-zone east",
            Map.of("ETCD_JOIN_SECRET", SECRET, "ETCD_JOIN_ACCEPTED_SECRET", SECRET + "2"));

    JoinConfig join = JoinSettings.of(values);

    assertThat(join.addresses()).containsExactly("a:1", "b:1");
    assertThat(join.voters()).isEqualTo(5);
    assertThat(join.isJoinOnly()).isTrue();
    assertThat(join.secret()).contains(SECRET);
    assertThat(join.acceptedSecret()).contains(SECRET + "2");
    assertThat(join.snapshotDir()).contains(Path.of("s"));
    assertThat(join.snapshotInterval()).hasMinutes(5);
    assertThat(join.clusterName()).contains("shop");
    assertThat(join.restoresSnapshot()).isTrue();
    assertThat(join.staysReady()).isTrue();
    assertThat(join.host()).contains("node");
    assertThat(join.zone()).contains("east");
    assertThat(values.warnings()).isEmpty();
  }

  @ParameterizedTest
  @CsvSource({
    "--cluster-name shop, false",
    "--cluster-name shop --snapshot-dir s, true",
    "--cluster-name shop --snapshot-dir s --restore-snapshot=false, false",
    "--snapshot-dir s --restore-snapshot, true"
  })
  void aNamedClusterRestoresUnlessTheFlagSaysOtherwise(String flags, boolean restores) {
    assertThat(JoinSettings.of(read("--join a:1 " + flags, Map.of())).restoresSnapshot())
        .isEqualTo(restores);
  }

  @Test
  void urlsThatAreNotSetAreLeftToTheInstance() {
    ListenerConfig listeners =
        ServerSettings.toConfig(read("--join a:1 --listen-client-urls http://0.0.0.0:7", Map.of()))
            .listeners();

    assertThat(listeners.peerUrls()).isEqualTo(ListenerConfig.DEFAULT.peerUrls());
    assertThat(listeners.clientUrls()).containsExactly(URI.create("http://0.0.0.0:7"));
    assertThat(listeners.advertisedPeerUrls()).isEmpty();
    assertThat(listeners.advertisedClientUrls()).isEmpty();
  }

  @Test
  void aSecretIsEnoughForHttpsUrls() {
    FlagValues values =
        read(
            "--join a:1 --listen-client-urls https://0.0.0.0:7 --listen-peer-urls https://0.0.0.0:1"
                + " --listen-metrics-urls https://0.0.0.0:8",
            Map.of("ETCD_JOIN_SECRET", SECRET));

    assertThat(ServerSettings.toConfig(values).clientTls().selfSignedValidity()).isEmpty();
  }

  @Test
  void theRefusalOfAPlaceholderNamesItsSource(@TempDir Path directory) throws IOException {
    String text = "$CORNERSTONE_JOIN_SECRET";
    Path file = Files.writeString(directory.resolve("secret"), text);

    assertThatThrownBy(() -> JoinSettings.of(read("--join a:1", Map.of("ETCD_JOIN_SECRET", text))))
        .isInstanceOf(BadUsageException.class)
        .hasMessageContainingAll("ETCD_JOIN_SECRET", "placeholder");
    assertThatThrownBy(
            () -> JoinSettings.of(read("--join a:1 --join-secret-file " + file, Map.of())))
        .isInstanceOf(BadUsageException.class)
        .hasMessageContainingAll("--join-secret-file", "placeholder");
  }

  @Test
  void aMissingSecretFileIsNamed() {
    assertThatThrownBy(
            () -> JoinSettings.of(read("--join a:1 --join-secret-file absent", Map.of())))
        .isInstanceOf(BadUsageException.class)
        .hasMessageContainingAll("--join-secret-file", "absent");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "--bootstrap-expect 5 | --bootstrap-expect needs --join",
        "--join a | a must have the form host:port",
        "--join a:1 --initial-cluster default=http://a:1 | cannot be used with --join",
        "--join a:1 --restore-snapshot | --restore-snapshot needs --snapshot-dir",
        "--join a:1 --cluster-name a/b | a cluster name has 1 to 63",
        "--join a:1 --enable-v2 | cannot be used with --join",
        "--join a:1 --discovery-srv example.invalid | cannot be used with --join",
        "--join a:1 --join-accepted-secret 0123456789abcdef | or ETCD_JOIN_ACCEPTED_SECRET",
        "--join a:1 --join-secret 0123456789abcdef | use --join-secret-file or ETCD_JOIN_SECRET",
        "--join a:1 --snapshot-dir s --snapshot-interval 0s | snapshotInterval must be from"
      })
  void contradictionsAreRefused(String line, String message) {
    assertThatThrownBy(() -> ServerSettings.toConfig(read(line, Map.of())))
        .isInstanceOf(BadUsageException.class)
        .hasMessageContaining(message)
        .hasMessageNotContaining(SECRET);
  }
}
