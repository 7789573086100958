package io.cornerstone.cli.inspect;

import static org.assertj.core.api.Assertions.assertThat;

import io.cornerstone.cli.inspect.Participant.Role;
import io.cornerstone.client.Bytes;
import io.cornerstone.client.kv.KeyValue;
import io.cornerstone.client.lease.LeaseId;
import io.cornerstone.recipes.Schedule;
import io.cornerstone.recipes.internal.layout.StuckRun;
import io.cornerstone.recipes.internal.layout.TimerKeys;
import io.cornerstone.recipes.internal.operator.QueueMeter;
import io.cornerstone.recipes.timer.internal.layout.TimerState;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** When the work of a queue or of timers is a problem. */
class ProgressTest {
  private static final Instant NOW = Instant.parse("2030-01-07T12:00:00Z");

  private final List<Participant> participants = new ArrayList<>();
  private final List<QueueMeter.Item> front = new ArrayList<>();
  private final List<StuckRun> stuck = new ArrayList<>();

  private static KeyValue key(String key, String value, long lease) {
    return new KeyValue(Bytes.of(key), Bytes.of(value), 1, 1, 1, new LeaseId(lease));
  }

  private String item(String key, String count, boolean isTaken, long dueSecondsAgo) {
    String id = TimerKeys.itemId(key, 1);
    Optional<Instant> dueAt = Optional.of(NOW.minusSeconds(dueSecondsAgo));
    front.add(new QueueMeter.Item(key("q/ready/" + id, count, 0), isTaken, dueAt));
    return id;
  }

  /** The session has no note, so only its id names it. */
  private void runs(long session, String id) {
    participants.add(
        new Participant(
            key("q/taken/1-1", id, session),
            Role.HOLDER,
            "item",
            1,
            Optional.empty(),
            Optional.empty(),
            Optional.empty(),
            false));
  }

  private List<String> problems(boolean isOfTimers) {
    Progress.Facts facts =
        new Progress.Facts(isOfTimers, participants, front, Optional.empty(), stuck, Map.of());
    return Progress.of(facts, NOW).problems().stream()
        .map(problem -> problem.kind() + " " + problem.brief())
        .toList();
  }

  @Test
  void aTimerIsOverdueSoonerThanAnItemAndOnlyIfAHandlerExists() {
    var _ = item("a", "0", false, 61);
    participants.add(Samples.participant(1, Role.MEMBER, "producer"));
    assertThat(problems(true)).isEmpty();

    participants.add(Samples.participant(2, Role.MEMBER, "consumer"));
    assertThat(problems(true)).containsExactly("OVERDUE no handler is busy");
    assertThat(problems(false)).isEmpty();

    var _ = item("b", "0", false, 301);
    assertThat(problems(false)).containsExactly("OVERDUE no handler is busy");
  }

  @Test
  void aRunOfWorkThatWasDueYesterdayIsNoProblem() {
    runs(10, item("a", "01", true, 86_400));

    assertThat(problems(true)).isEmpty();
  }

  @Test
  void aRunCoversTheTimesThatWereDueBeforeItsInstanceJoined() {
    Instant due = NOW.minusSeconds(3_600);
    TimerState everyMinute =
        new TimerState(
            Schedule.every(Duration.ofMinutes(1)).toString(),
            Bytes.EMPTY,
            Optional.of(due),
            Optional.empty(),
            Optional.empty(),
            Optional.empty(),
            Optional.empty(),
            Optional.empty(),
            false);

    assertThat(RunningTimers.nextRun(everyMinute, NOW)).contains(NOW.plusSeconds(60));
    assertThat(RunningTimers.nextRun(everyMinute, Instant.MIN)).contains(due.plusSeconds(60));
  }

  @Test
  void aBacklogNamesEachBusyInstanceOnceAndAtMostFive() {
    for (int i = 0; i < 14; i++) {
      runs(1 + i / 2, item("k" + i, "01", true, 7_200));
    }
    var _ = item("waits", "0", false, 3_600);

    assertThat(problems(false))
        .singleElement()
        .asString()
        .matches("OVERDUE busy: (session \\w+(, )?){5} and 2 more");
  }

  @Test
  void aHandlerGetsSomeSecondsToReturnAfterItsTimeout() {
    stuck.add(new StuckRun(item("a", "01", true, 60), "anna", NOW.minusSeconds(5), 1));
    assertThat(problems(true)).isEmpty();

    stuck.add(new StuckRun(item("b", "01", true, 60), "bert", NOW.minusSeconds(11), 1));
    assertThat(problems(true)).containsExactly("STUCK busy: bert");
  }

  @Test
  void anItemIsASuspectAfterTwoDeathsInARow() {
    var _ =
        List.of(
            item("died-once", "01", false, 1),
            item("died-once-and-runs", "002", true, 1),
            item("died-twice", "002", false, 1),
            item("died-twice-and-runs", "0003", true, 1),
            item("has-thrown", "5", false, 1));

    assertThat(problems(true)).containsExactly("SUSPECT died-twice, died-twice-and-runs");
  }
}
