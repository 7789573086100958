package io.cornerstone.cli.settings;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.cornerstone.cli.flags.BadUsageException;
import io.cornerstone.cli.flags.CommandLine;
import io.cornerstone.server.MaintenanceConfig;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class MaintenanceSettingsTest {
  private static MaintenanceConfig maintenance(String... arguments) {
    return ServerSettings.toConfig(
            CommandLine.read(ServerFlags.table(), List.of(arguments), Map.of()))
        .maintenance();
  }

  @Test
  void nothingIsCompactedByDefault() {
    assertThat(maintenance()).usingRecursiveComparison().isEqualTo(MaintenanceConfig.DEFAULT);
    assertThat(maintenance("--auto-compaction-mode=revision"))
        .usingRecursiveComparison()
        .isEqualTo(MaintenanceConfig.DEFAULT);
  }

  @Test
  void onlyARetentionOfZeroKeepsTheHistoryOfAFullStore() {
    for (String mode : new String[] {"periodic", "revision"}) {
      String flag = "--auto-compaction-mode=" + mode;
      assertThat(maintenance(flag).compactsWhenFull()).isTrue();
      assertThat(maintenance(flag, "--auto-compaction-retention=1").compactsWhenFull()).isTrue();
      assertThat(maintenance(flag, "--auto-compaction-retention=0").compactsWhenFull()).isFalse();
    }
    assertThat(maintenance("--auto-compaction-retention=0s").compactsWhenFull()).isFalse();
  }

  @Test
  void aBareNumberIsHours() {
    assertThat(maintenance("--auto-compaction-retention=3"))
        .usingRecursiveComparison()
        .isEqualTo(MaintenanceConfig.DEFAULT.withHistoryKept(Duration.ofHours(3)));
  }

  @Test
  void aDurationMayHaveManyParts() {
    assertThat(history("1h30m")).isEqualTo(Duration.ofMinutes(90));
    assertThat(history("1.5s")).isEqualTo(Duration.ofMillis(1500));
    assertThat(history("100ms20us3ns")).isEqualTo(Duration.ofNanos(100_020_003));
    assertThat(history("0s")).isEqualTo(Duration.ZERO);
  }

  private static Duration history(String text) {
    return maintenance("--auto-compaction-mode=periodic", "--auto-compaction-retention=" + text)
        .historyKept();
  }

  @Test
  void revisionsAreCounted() {
    assertThat(maintenance("--auto-compaction-mode=revision", "--auto-compaction-retention=1000"))
        .usingRecursiveComparison()
        .isEqualTo(MaintenanceConfig.DEFAULT.withRevisionsKept(1000));
  }

  @Test
  void readsConsistencyCheckFlags() {
    assertThat(maintenance("--experimental-corrupt-check-time=5m"))
        .usingRecursiveComparison()
        .isEqualTo(MaintenanceConfig.DEFAULT.withCorruptionCheckInterval(Duration.ofMinutes(5)));
    assertThat(maintenance("--experimental-initial-corrupt-check"))
        .usingRecursiveComparison()
        .isEqualTo(MaintenanceConfig.DEFAULT.withCorruptionCheckAtStart(true));
    assertBad("must be a duration", "--experimental-corrupt-check-time=-5m");
    assertBad("at most 292 years", "--experimental-corrupt-check-time=9999999h");
    assertBad("at most 100 characters", "--auto-compaction-retention=" + "1".repeat(100) + "s");
  }

  @Test
  void theShorterCheckIntervalApplies() {
    String gate = "--feature-gates=CompactHashCheck=true";
    assertThat(maintenance("--compact-hash-check-time=2m"))
        .usingRecursiveComparison()
        .isEqualTo(MaintenanceConfig.DEFAULT);
    assertThat(maintenance(gate).corruptionCheckInterval()).isEqualTo(Duration.ofMinutes(1));
    assertThat(maintenance(gate, "--corrupt-check-time=2s").corruptionCheckInterval())
        .isEqualTo(Duration.ofSeconds(2));
    assertThat(maintenance(gate, "--corrupt-check-time=2h").corruptionCheckInterval())
        .isEqualTo(Duration.ofMinutes(1));
    assertBad("must be >0", "--compact-hash-check-time=0");
  }

  @Test
  void zeroMeansTheDefault() {
    assertThat(maintenance("--compaction-batch-limit=0", "--compaction-sleep-interval=0"))
        .usingRecursiveComparison()
        .isEqualTo(MaintenanceConfig.DEFAULT);
    assertThat(maintenance("--compaction-batch-limit=5", "--compaction-sleep-interval=6ms"))
        .usingRecursiveComparison()
        .isEqualTo(MaintenanceConfig.DEFAULT.withCompactionBatches(5, Duration.ofMillis(6)));
    assertThat(maintenance("--watch-progress-notify-interval=0"))
        .usingRecursiveComparison()
        .isEqualTo(MaintenanceConfig.DEFAULT);
    assertThat(maintenance("--experimental-watch-progress-notify-interval=1s"))
        .usingRecursiveComparison()
        .isEqualTo(MaintenanceConfig.DEFAULT.withWatchProgressInterval(Duration.ofSeconds(1)));
  }

  @Test
  void rejectsInvalidValuesInASingleLine() {
    assertBad("must be one of periodic, revision", "--auto-compaction-mode=daily");
    assertBad("--auto-compaction-retention", "--auto-compaction-retention=-1h");
    assertBad("\"-1\"", "--auto-compaction-retention=-1");
    assertBad("a duration like 1h30m", "--auto-compaction-retention=1d");
    assertBad("a duration like", "--auto-compaction-retention=99999999999999999");
    assertBad(
        "a number of revisions",
        "--auto-compaction-mode=revision",
        "--auto-compaction-retention=5m");
  }

  private static void assertBad(String reason, String... arguments) {
    assertThatThrownBy(() -> maintenance(arguments))
        .isInstanceOf(BadUsageException.class)
        .hasMessageContaining(reason)
        .hasMessageNotContaining("\n");
  }
}
