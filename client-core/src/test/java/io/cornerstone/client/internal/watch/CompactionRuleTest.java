package io.cornerstone.client.internal.watch;

import static org.assertj.core.api.Assertions.assertThat;

import io.cornerstone.client.KeyRange;
import io.cornerstone.client.internal.wire.WatchOptions;
import io.cornerstone.protocol.wire.WatchResponse;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class CompactionRuleTest {
  private final MuxLog log = new MuxLog();
  private final WatchMux mux = new WatchMux(log, CompactionRule.UNKNOWN);

  @ParameterizedTest
  @CsvSource({
    "3.3.27, LOSES_DELETIONS",
    "3.4.35, LOSES_DELETIONS",
    "3.4.36, KEEPS_DELETIONS",
    "3.5.0-rc.1, LOSES_DELETIONS",
    "3.5.17, LOSES_DELETIONS",
    "3.5.18, KEEPS_DELETIONS",
    "3.6.0, KEEPS_DELETIONS",
    "3.50.1, KEEPS_DELETIONS",
    "3.5.99999999999, KEEPS_DELETIONS",
    "'', KEEPS_DELETIONS"
  })
  void followsFromTheVersion(String version, CompactionRule rule) {
    assertThat(CompactionRule.of(version)).isEqualTo(rule);
  }

  @Test
  void onlyAWatcherThatResumesWaitsForTheRule() {
    interruptAWatcherAtSeven();
    mux.add(2, KeyRange.prefix("b"), WatchOptions.DEFAULT, 9);
    assertThat(log.take()).containsExactly("create 2 b from 9");
    assertThat(mux.needsRule()).isTrue();

    mux.ruleKnown(CompactionRule.KEEPS_DELETIONS);

    assertThat(log.take()).containsExactly("create 3 a from 7");
    assertThat(mux.needsRule()).isFalse();
  }

  @Test
  void aWatcherThatResumesAtTheCompactedRevisionOfAnOldServerEnds() {
    interruptAWatcherAtSeven();
    mux.ruleKnown(CompactionRule.LOSES_DELETIONS);
    mux.onResponse(WatchResponse.newBuilder().setWatchId(2).setCompactRevision(7).build());

    assertThat(log.take())
        .containsExactly(
            "create 2 a from 6", "cancel 2", "w1 Compacted[nextRevision=7, compactRevision=7]");
  }

  @Test
  void theEarlierRevisionIsNotDeliveredAgain() {
    interruptAWatcherAtSeven();
    mux.ruleKnown(CompactionRule.LOSES_DELETIONS);
    mux.onResponse(
        WatchResponse.newBuilder()
            .setWatchId(2)
            .addEvents(WatchMuxTest.event("a", 6))
            .addEvents(WatchMuxTest.event("a", 7))
            .build());

    assertThat(log.take()).containsExactly("create 2 a from 6", "w1 events [7]");
  }

  private void interruptAWatcherAtSeven() {
    mux.streamOpened();
    mux.add(1, KeyRange.prefix("a"), WatchOptions.DEFAULT, 7);
    assertThat(log.take()).containsExactly("create 1 a from 7");
    assertThat(mux.needsRule()).isFalse();
    mux.streamLost();
    mux.streamOpened();
  }
}
