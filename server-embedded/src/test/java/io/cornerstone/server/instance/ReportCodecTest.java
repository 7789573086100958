package io.cornerstone.server.instance;

import static org.assertj.core.api.Assertions.assertThat;

import io.cornerstone.server.autopilot.Fitness;
import io.cornerstone.server.autopilot.InstanceState;
import io.cornerstone.server.autopilot.LeaderReply;
import io.cornerstone.server.autopilot.Lineage;
import io.cornerstone.server.autopilot.Location;
import io.cornerstone.server.autopilot.LogEnd;
import io.cornerstone.server.autopilot.PaxosRequest;
import io.cornerstone.server.autopilot.Profile;
import io.cornerstone.server.autopilot.Rank;
import io.cornerstone.server.autopilot.Report;
import io.cornerstone.server.autopilot.Targets;
import io.cornerstone.server.autopilot.Tolerance;
import java.io.IOException;
import java.util.HexFormat;
import java.util.List;
import java.util.Objects;
import java.util.OptionalInt;
import org.junit.jupiter.api.Test;

class ReportCodecTest {
  /** The answer of a leader, as 0.4.0 writes it. That release ignores the bytes that follow. */
  private static final String OF_0_4_0 =
      "00000001000000000000000100016100017500000003010000000000000005010000000000000007"
          + "00000000000000000000000000000000000000000000000000000000000000000000000000000000"
          + "00000000000000000100000000000000000000000000000000000000000000000000000000000000"
          + "00000100000000000000060200000000000000000100016300017500000000000000020000000000"
          + "0000090000000000000000000400016800017a000100000000000000000000000200000001";

  private static Report answer(Fitness fitness, OptionalInt zones) {
    return new Report(
        new Profile(1, "a", "u", 3, true, "c", new Location("h", "z", false), true),
        InstanceState.ofMember(7, 5),
        Report.Condition.SERVING,
        false,
        List.of(),
        PaxosRequest.NONE,
        new LeaderReply(
            6,
            LeaderReply.Standing.WHOLE,
            List.of(),
            List.of(),
            true,
            Targets.NONE,
            new Tolerance(2, 1, zones)),
        new Report.Details("u", new LogEnd(2, 9), false, false, 4, fitness, null));
  }

  @Test
  void anInstanceOfTheReleaseIsFitAndTellsNoZones() throws IOException {
    assertThat(ReportCodec.report(HexFormat.of().parseHex(OF_0_4_0)))
        .isEqualTo(answer(Fitness.FIT, OptionalInt.empty()));
  }

  @Test
  void fitnessAndZonesFollowTheFieldsOfTheRelease() throws IOException {
    final Report stalled = answer(Fitness.STALLED, OptionalInt.of(0));
    final Report withoutZones = answer(Fitness.ON_PROBATION, OptionalInt.empty());

    assertThat(HexFormat.of().formatHex(ReportCodec.encode(stalled)))
        .isEqualTo(OF_0_4_0 + "0100000000");
    assertThat(ReportCodec.report(ReportCodec.encode(stalled))).isEqualTo(stalled);
    assertThat(ReportCodec.report(ReportCodec.encode(withoutZones))).isEqualTo(withoutZones);
  }

  @Test
  void theRankFollowsThem() throws IOException {
    final Report plain = answer(Fitness.FIT, OptionalInt.empty());
    final Rank rank =
        new Rank(1, new Lineage(2, 3), 4, false, new Rank.Bid(5, 6, Rank.Step.ACCEPT));
    final Report ranked =
        new Report(
            plain.profile(),
            plain.state(),
            plain.condition(),
            false,
            List.of(),
            PaxosRequest.NONE,
            plain.reply(),
            Objects.requireNonNull(plain.details()).with(Fitness.FIT, rank));

    assertThat(HexFormat.of().formatHex(ReportCodec.encode(ranked)))
        .isEqualTo(
            OF_0_4_0
                + "00ffffffff"
                + "%016x%016x%016x%016x0001%016x%016x03".formatted(1, 2, 3, 4, 5, 6));
    assertThat(ReportCodec.report(ReportCodec.encode(ranked))).isEqualTo(ranked);
  }
}
