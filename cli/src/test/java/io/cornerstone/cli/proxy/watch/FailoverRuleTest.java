package io.cornerstone.cli.proxy.watch;

import static org.assertj.core.api.Assertions.assertThat;

import io.cornerstone.cli.proxy.watch.FailoverRule.Cancel;
import io.cornerstone.cli.proxy.watch.FailoverRule.EndStream;
import io.cornerstone.cli.proxy.watch.FailoverRule.Loss;
import io.cornerstone.cli.proxy.watch.FailoverRule.Move;
import io.cornerstone.cli.proxy.watch.FailoverRule.Needs;
import io.cornerstone.cli.proxy.watch.FailoverRule.Next;
import io.cornerstone.cli.proxy.watch.FailoverRule.Orphan;
import io.cornerstone.cli.proxy.watch.FailoverRule.Relay;
import io.cornerstone.protocol.EtcdError;
import io.cornerstone.protocol.wire.ResponseHeader;
import io.cornerstone.protocol.wire.WatchResponse;
import io.grpc.Status;
import java.util.Locale;
import java.util.Map;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class FailoverRuleTest {
  private static final long FLOOR = 3;
  private static final Map<String, Status> STATUSES =
      Map.of(
          "broken",
          Status.UNAVAILABLE,
          "reset",
          Status.CANCELLED,
          "no leader",
          Status.UNAVAILABLE.withDescription(EtcdError.NO_LEADER.message()),
          "oversized",
          Status.RESOURCE_EXHAUSTED.withDescription("message larger than max"));

  private static String text(Next next) {
    if (next instanceof Move move) {
      Needs needs = move.needs();
      return String.format(Locale.ROOT, "move %d/%d", needs.next(), needs.floor())
          + (needs.needsOwnLink() ? " own" : "")
          + (needs.needsExactFeed() ? " exact" : "");
    }
    if (next instanceof Relay relay) {
      return "relay " + relay.revision();
    }
    assertThat(next).isInstanceOfAny(Cancel.class, EndStream.class);
    return next instanceof Cancel ? "cancel" : "end";
  }

  @ParameterizedTest
  @CsvSource({
    // status, a better member, an exclusive link, a created feed
    "broken,    false, true,  false, ORDINARY",
    "no leader, true,  false, true,  ORDINARY",
    "no leader, false, false, true,  NO_LEADER",
    "reset,     false, false, true,  ORDINARY",
    "reset,     false, true,  false, MAYBE_OVERSIZED",
    "oversized, false, false, true,  MAYBE_OVERSIZED",
    "oversized, false, true,  true,  OVERSIZED"
  })
  void classifiesALoss(
      String status,
      boolean hasBetterMember,
      boolean isExclusive,
      boolean isCreated,
      Loss expected) {
    assertThat(
            Loss.of(
                STATUSES.getOrDefault(status, Status.OK), hasBetterMember, isExclusive, isCreated))
        .isEqualTo(expected);
  }

  @ParameterizedTest
  @CsvSource({
    "ORDINARY, 9, true",
    "ORDINARY, 10, false",
    "MAYBE_OVERSIZED, 1, true",
    "OVERSIZED, 1, false",
    "NO_LEADER, 1, false"
  })
  void retriesACreateRequest(Loss loss, int attempts, boolean expected) {
    assertThat(loss.allowsRetry(attempts)).isEqualTo(expected);
  }

  @ParameterizedTest
  @CsvSource({
    // loss, earlier needs, an exact feed, fragments
    "ORDINARY,        false, true,  true,  move 5/3",
    "ORDINARY,        true,  true,  true,  move 5/3 exact",
    "NO_LEADER,       false, true,  true,  end",
    "MAYBE_OVERSIZED, false, true,  true,  move 5/3 own",
    "OVERSIZED,       false, false, true,  move 5/3 own exact",
    "OVERSIZED,       false, true,  true,  relay 5",
    "OVERSIZED,       false, true,  false, end"
  })
  void afterALoss(
      Loss loss, boolean hadNeeds, boolean wasExact, boolean takesFragments, String expected) {
    Orphan watcher =
        new Orphan(new Needs(5, FLOOR, hadNeeds, hadNeeds), 0, wasExact, takesFragments);
    assertThat(text(FailoverRule.afterLoss(watcher, loss, Status.UNKNOWN))).isEqualTo(expected);
  }

  @ParameterizedTest
  @CsvSource({
    // next, start
    "9,  0,  cancel",
    "10, 0,  move 10/10",
    "12, 0,  move 12/10",
    "5,  11, move 10/10"
  })
  void afterACompactionAtTen(long next, long start, String expected) {
    Orphan watcher = new Orphan(new Needs(next, FLOOR, false, false), start, true, true);
    WatchResponse response = WatchResponse.newBuilder().setCompactRevision(10).build();
    assertThat(text(FailoverRule.afterCompaction(watcher, response))).isEqualTo(expected);
  }

  @ParameterizedTest
  @CsvSource({
    // next, start, an exact feed, fragments; the feed has all revisions before 8
    "12, 0,  true,  true,  move 12/11 exact",
    "8,  11, true,  true,  move 11/11 exact",
    "7,  0,  true,  true,  move 7/3 exact",
    "8,  0,  false, true,  move 8/3 exact",
    "8,  10, true,  true,  relay 10",
    "8,  0,  true,  false, cancel"
  })
  void afterATooLargeRevisionTen(
      long next, long start, boolean wasExact, boolean takesFragments, String expected) {
    Orphan watcher =
        new Orphan(new Needs(next, FLOOR, false, false), start, wasExact, takesFragments);
    WatchResponse response =
        WatchResponse.newBuilder().setHeader(ResponseHeader.newBuilder().setRevision(10)).build();
    assertThat(text(FailoverRule.afterLargeRevision(watcher, response, 8))).isEqualTo(expected);
  }
}
