package io.cornerstone.testkit.junit;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

/** The deprecated elements of {@link WithCluster} become flags. */
@SuppressWarnings("deprecation")
class DeprecatedElementsTest {
  @WithCluster(
      snapshotCount = 7,
      snapshotCatchUpEntries = 3,
      heartbeatMillis = 20,
      electionMillis = 300,
      flags = "--max-txn-ops=5")
  private interface All {}

  @WithCluster(snapshotCatchUpEntries = 0)
  private interface NoCatchUp {}

  @WithCluster
  private interface None {}

  private static List<String> flagsOf(Class<?> test) {
    return ClusterSetup.of(requireNonNull(test.getAnnotation(WithCluster.class))).config().flags();
  }

  @Test
  void eachElementBecomesItsFlag() {
    assertThat(flagsOf(All.class))
        .containsExactly(
            "--snapshot-count=7",
            "--snapshot-catchup-entries=3",
            "--heartbeat-interval=20",
            "--election-timeout=300",
            "--max-txn-ops=5");
  }

  @Test
  void noCatchUpEntriesAreNotTakenForTheDefault() {
    assertThat(flagsOf(NoCatchUp.class)).containsExactly("--snapshot-catchup-entries=1");
  }

  @Test
  void defaultsAddNoFlag() {
    assertThat(flagsOf(None.class)).isEmpty();
  }
}
