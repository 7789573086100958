package io.cornerstone.cli.inspect;

import static org.assertj.core.api.Assertions.assertThat;

import io.cornerstone.cli.inspect.RecipeId.Shape;
import io.cornerstone.client.Bytes;
import io.cornerstone.client.kv.KeyValue;
import io.cornerstone.client.lease.LeaseId;
import io.cornerstone.recipes.JobRecord;
import io.cornerstone.recipes.internal.layout.PartitionFailures;
import io.cornerstone.recipes.internal.layout.PartitionFailures.LastError;
import io.cornerstone.recipes.internal.layout.PartitionKeys;
import io.cornerstone.recipes.job.internal.layout.HistoryLine;
import io.cornerstone.recipes.job.internal.layout.JobState;
import io.cornerstone.recipes.job.internal.layout.JobView;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;

class WorkViewsTest {
  private static final Instant NOW = Instant.ofEpochSecond(1000);
  private static final PartitionKeys LAYOUT = new PartitionKeys("tenants");

  /** A job that has an instance and is due now, unless the words say otherwise. */
  private static JobCondition condition(String... words) {
    Set<String> is = Set.of(words);
    Optional<Instant> retry = Optional.of(NOW).filter(time -> is.contains("retry"));
    return JobCondition.of(
        new JobView(
            is.contains("manual") ? "on demand" : "every 1m",
            Optional.of(
                    NOW.minusSeconds(
                        is.contains("weeks") ? 14 * 86_400 + 1 : is.contains("late") ? 31 : 30))
                .filter(time -> !is.contains("over")),
            is.contains("paused"),
            is.contains("requested"),
            Optional.of("a").filter(name -> is.contains("running")),
            0,
            is.contains("stuck"),
            Optional.of(
                    new JobState.Attempt(
                        NOW, false, 1, 0, 0, "a", is.contains("long") ? Instant.EPOCH : NOW, retry))
                .filter(attempt -> is.contains("open")),
            Optional.empty(),
            Optional.of(
                is.contains("failed") ? JobRecord.Outcome.TIMED_OUT : JobRecord.Outcome.SUCCEEDED),
            NOW,
            is.contains("alone") ? List.of() : List.of("a")),
        is.contains("missed")
            ? List.of(missed(NOW, NOW))
            : is.contains("stop")
                ? List.of(stopped(NOW.minusSeconds(is.contains("long") ? 10 : 9)))
                : List.of(),
        NOW);
  }

  @Test
  void aJobSaysWhyItDoesNotRun() {
    assertThat(condition()).isEqualTo(JobCondition.SCHEDULED);
    assertThat(condition("running", "open", "paused", "late")).isEqualTo(JobCondition.RUNNING);
    assertThat(condition("paused", "late")).isEqualTo(JobCondition.PAUSED);
    assertThat(condition("alone", "late", "open")).isEqualTo(JobCondition.NO_INSTANCE);
    assertThat(condition("alone", "weeks", "failed"))
        .isEqualTo(JobCondition.UNUSED)
        .matches(one -> !one.isProblem());
    assertThat(condition("weeks")).isEqualTo(JobCondition.OVERDUE);
    assertThat(condition("open")).isEqualTo(JobCondition.CUT_OFF);
    assertThat(condition("open", "retry", "failed")).isEqualTo(JobCondition.RETRYING);
    assertThat(condition("late", "failed")).isEqualTo(JobCondition.OVERDUE);
    assertThat(condition("requested")).isEqualTo(JobCondition.REQUESTED);
    assertThat(condition("failed", "over")).isEqualTo(JobCondition.FAILED);
    assertThat(condition("over")).isEqualTo(JobCondition.NEVER_DUE);
    assertThat(condition("over", "manual")).isEqualTo(JobCondition.SCHEDULED);
    assertThat(condition("missed")).isEqualTo(JobCondition.MISSED);
    assertThat(condition("running", "open", "long", "late")).isEqualTo(JobCondition.OVERRUNNING);
    assertThat(condition("running", "open", "long")).isEqualTo(JobCondition.RUNNING);
    assertThat(condition("running", "open", "late")).isEqualTo(JobCondition.RUNNING);
  }

  @Test
  void aRunThatHasNotReturnedIsFirstStoppingAndThenStuck() {
    assertThat(condition("running", "stuck", "stop")).isEqualTo(JobCondition.STOPPING);
    assertThat(condition("running", "stuck", "stop", "long", "open", "retry"))
        .isEqualTo(JobCondition.STUCK);
    assertThat(condition("stop", "failed")).isEqualTo(JobCondition.STOPPED);
    assertThat(condition("stop", "alone")).isEqualTo(JobCondition.NO_INSTANCE);
  }

  private static HistoryLine stopped(Instant time) {
    return new HistoryLine(
        1,
        time,
        JobRecord.Outcome.CUT_OFF,
        1,
        false,
        "a",
        time,
        time,
        HistoryLine.STOPPED,
        Optional.empty());
  }

  @Test
  void onlyTheOwnerOfAPartitionCanReportItAsFailing() {
    LastError error = new LastError(1, 3, NOW, NOW, "down");
    Bytes report = new PartitionFailures(List.of(0, 1), List.of(error)).encode();
    List<KeyValue> keys =
        List.of(
            member(1, 7),
            member(2, 7),
            owner(1, 0),
            owner(2, 1),
            leased(LAYOUT.failuresKey(new LeaseId(1)), report, 1),
            leased(LAYOUT.failuresKey(new LeaseId(2)), Bytes.of("version=2"), 2));
    RecipeId id = new RecipeId(Shape.PARTITIONS, "tenants");

    Recipe.Partitions all = (Recipe.Partitions) SharedWork.partitions(id, keys, 0, 9).orElseThrow();

    assertThat(all.failing()).containsExactly(0);
    assertThat(all.needsAttention()).isTrue();
    assertThat(all.shares()).flatMap(share -> share.failures().errors()).isEmpty();
  }

  @Test
  void theKeysOfJobsAndSharedWorkAreNoLocks() {
    Map.of(
            "shop/cornerstone/jobs/live/a/b!running/1f-0",
                new RecipeId(Shape.JOB, "shop/a/b", "shop/"),
            "cornerstone/jobs/live/a!instances/1f", new RecipeId(Shape.JOB, "a"),
            "a!partitions/members/1f-0", new RecipeId(Shape.PARTITIONS, "a"),
            "a!partitions/owners/0004/0001", new RecipeId(Shape.PARTITIONS, "a"),
            "a!limiter", new RecipeId(Shape.LIMITER, "a"),
            "a/7!once", new RecipeId(Shape.ONCE, "a/7"),
            "a/7!once/1f-0", new RecipeId(Shape.ONCE, "a/7"))
        .forEach((key, id) -> assertThat(RecipeKeys.of(Bytes.of(key))).containsExactly(id));
  }

  private static KeyValue leased(Bytes key, Bytes value, long lease) {
    return new KeyValue(key, value, lease, lease, 1, new LeaseId(lease));
  }

  private static KeyValue member(long lease, int count) {
    Bytes key = Bytes.of(LAYOUT.groupName() + "/" + lease + "-0");
    return leased(key, PartitionKeys.memberValue(count, "i" + lease), lease);
  }

  private static KeyValue owner(long lease, int partition) {
    return leased(LAYOUT.ownerKey(7, partition), PartitionKeys.ownerValue("i" + lease), lease);
  }

  @Test
  void partitionsSayWhoIsOffItsShare() {
    List<KeyValue> keys =
        new ArrayList<>(List.of(member(3, 7), member(2, 9), member(1, 7), owner(4, 3)));
    List.of(0, 1, 2, 4, 5).forEach(partition -> keys.add(owner(1, partition)));
    RecipeId id = new RecipeId(Shape.PARTITIONS, "tenants");

    Recipe.Partitions all = (Recipe.Partitions) SharedWork.partitions(id, keys, 0, 9).orElseThrow();

    assertThat(all.unowned()).containsExactly(6);
    assertThat(all.shares())
        .map(one ->
            one.participant().instanceName().orElseThrow()
                + " ["
                + Phrases.ranges(one.owned())
                + "] "
                + Phrases.imbalance(all, one))
        .containsExactly(
            "i1 [0-2, 4-5] hands over 1",
            "i2 [] stands by: its count is 9, not 7",
            "i3 [] waits for 3",
            "i4 [3] has left, and still hands over");
    assertThat(SharedWork.partitions(id, List.of(), 0, 9)).isEmpty();
    assertThat(SharedWork.partitions(id, List.of(), 1, 9)).isPresent();
  }

  @Test
  void aTimeThatAChangedScheduleHasReplacedIsNotMissed() {
    Instant written = Instant.parse("2030-01-01T02:30:00Z");
    assertThat(Jobs.hasMissed(List.of(missed(written.plusSeconds(1_800), written)))).isFalse();
    assertThat(Jobs.hasMissed(List.of(missed(written.minusSeconds(1_800), written)))).isTrue();
  }

  private static HistoryLine missed(Instant due, Instant written) {
    return new HistoryLine(
        1, due, JobRecord.Outcome.MISSED, 0, false, "a", written, written, "", Optional.of(due));
  }
}
