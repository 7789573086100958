package io.cornerstone.server.instance;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;

import io.cornerstone.server.autopilot.cluster.Location;
import io.cornerstone.server.autopilot.cluster.LogEnd;
import io.cornerstone.server.autopilot.cluster.Targets;
import io.cornerstone.server.autopilot.cluster.Tolerance;
import io.cornerstone.server.autopilot.report.Fitness;
import io.cornerstone.server.autopilot.report.LeaderReply;
import io.cornerstone.server.autopilot.report.Profile;
import io.cornerstone.server.autopilot.report.Rank;
import io.cornerstone.server.autopilot.report.Report;
import io.cornerstone.server.autopilot.state.InstanceState;
import io.cornerstone.server.autopilot.state.Lineage;
import io.cornerstone.server.autopilot.state.PaxosRequest;
import java.io.IOException;
import java.util.HexFormat;
import java.util.List;
import java.util.OptionalInt;
import org.junit.jupiter.api.Test;

class ReportCodecTest {
  /** A leader's answer up to the founders in its reply. */
  private static final String HEAD =
      "00000001000000000000000100016100017500000003010000000000000005010000000000000007"
          + "00000000000000000000000000000000000000000000000000000000000000000000000000000000"
          + "00000000000000000100000000000000000000000000000000000000000000000000000000000000"
          + "00000100000000000000060200000000";

  /** An empty list and a flag. */
  private static final String UNUSED = "0000000001";

  /** The fields from the cluster name to the tolerance of hosts. */
  private static final String MIDDLE =
      "00016300017500000000000000020000000000"
          + "0000090000000000000000000400016800017a000100000000000000000000000200000001";

  private static final String FIT_WITHOUT_ZONES = "00ffffffff";
  private static final String RANK =
      "%016x%016x%016x%016x0001%016x%016x03".formatted(1, 2, 3, 4, 5, 6);

  private static Report answer(Fitness fitness, OptionalInt zones) {
    return new Report(
        new Profile(1, "a", "u", 3, true, "c", new Location("h", "z", false), true),
        InstanceState.ofMember(7, 5),
        Report.Condition.SERVING,
        false,
        List.of(),
        PaxosRequest.NONE,
        new LeaderReply(
            6, LeaderReply.Standing.WHOLE, List.of(), Targets.NONE, new Tolerance(2, 1, zones)),
        new Report.Details(
            "u",
            new LogEnd(2, 9),
            false,
            false,
            4,
            fitness,
            new Rank(1, new Lineage(2, 3), 4, false, new Rank.Bid(5, 6, Rank.Step.ACCEPT))));
  }

  private static Report decode(String hex) throws IOException {
    return ReportCodec.report(HexFormat.of().parseHex(hex));
  }

  private static void assertCoded(Report report, String hex) throws IOException {
    assertThat(HexFormat.of().formatHex(ReportCodec.encode(report))).isEqualTo(hex);
    assertThat(decode(hex)).isEqualTo(report);
  }

  @Test
  void eachFieldKeepsItsPosition() throws IOException {
    assertCoded(
        answer(Fitness.FIT, OptionalInt.empty()),
        HEAD + UNUSED + MIDDLE + FIT_WITHOUT_ZONES + RANK);
    assertCoded(
        answer(Fitness.STALLED, OptionalInt.of(0)), HEAD + UNUSED + MIDDLE + "0100000000" + RANK);
  }

  @Test
  void theUnusedFieldsAndBytesAfterTheEndMayHoldAnything() throws IOException {
    final String oneUrlAndNoFlag = "0000000100017500";
    assertThat(decode(HEAD + oneUrlAndNoFlag + MIDDLE + FIT_WITHOUT_ZONES + RANK + "cafe"))
        .isEqualTo(answer(Fitness.FIT, OptionalInt.empty()));
  }

  @Test
  void aReportThatEndsEarlyIsRefused() {
    final String whole = HEAD + UNUSED + MIDDLE + FIT_WITHOUT_ZONES + RANK;
    for (int length = 0; length < whole.length(); length += 2) {
      final String part = whole.substring(0, length);
      assertThatIOException().isThrownBy(() -> decode(part));
    }
  }
}
