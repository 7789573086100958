package io.cornerstone.recipes.job.internal.layout;

import io.cornerstone.client.Bytes;
import io.cornerstone.recipes.JobRecord.Outcome;
import io.cornerstone.recipes.internal.layout.Fields;
import java.time.Instant;
import java.util.Arrays;
import java.util.Optional;

/**
 * The stored state of a job. Each write compares the state that it replaces. So only one instance
 * claims a due time, and an attempt gets only one outcome.
 *
 * @param replaced is an earlier position that a wrong clock may have overwritten; see {@code
 *     TrustedTimes}
 * @param attempt is present from the claim of a due time until its last attempt has an outcome
 * @param lines is the number of the next line of the history
 */
public record JobState(
    Position position,
    Optional<Position> replaced,
    Optional<Attempt> attempt,
    long lines,
    Instant created,
    Optional<Instant> lastSuccess,
    Optional<Outcome> lastOutcome) {
  private static final String REPLACED = "replaced.";

  /**
   * A position says how far a job has come in its schedule.
   *
   * @param last is the latest due time that was claimed or recorded as missed
   * @param isNew is true if there is no such time yet. Then {@code last} is the time when the job
   *     was scheduled
   */
  public record Position(String schedule, Instant last, boolean isNew, Optional<Instant> next) {}

  /**
   * The latest attempt at a due time.
   *
   * @param cutOffs counts the attempts that were cut off. All other attempts that have ended have
   *     failed
   * @param shutdowns counts those of the cut-offs that have used no repeat. An instance that does
   *     not know this field drops it, and they then count as repeats
   * @param retryAt is the time when the next attempt is due. It is empty while this one has no
   *     outcome
   */
  public record Attempt(
      Instant scheduledAt,
      boolean isManual,
      int number,
      int cutOffs,
      int shutdowns,
      String instance,
      Instant startedAt,
      Optional<Instant> retryAt) {
    public Attempt waiting(int ended, int endedByCutOff, Instant until) {
      return waiting(ended, endedByCutOff, shutdowns, until);
    }

    private Attempt waiting(int ended, int endedByCutOff, int endedByShutdown, Instant until) {
      return new Attempt(
          scheduledAt,
          isManual,
          ended,
          endedByCutOff,
          endedByShutdown,
          instance,
          startedAt,
          Optional.of(until));
    }

    public Attempt afterShutdown(Instant now) {
      return waiting(number, cutOffs + 1, shutdowns + 1, now);
    }

    public int usedRepeats() {
      return cutOffs - shutdowns;
    }
  }

  public static JobState first(Position position) {
    return new JobState(
        position,
        Optional.empty(),
        Optional.empty(),
        0,
        position.last(),
        Optional.empty(),
        Optional.empty());
  }

  /** Whether the state has an attempt without an outcome. */
  public boolean isRunning() {
    return attempt.filter(open -> open.retryAt().isEmpty()).isPresent();
  }

  public JobState with(Position moved) {
    return new JobState(moved, replaced, attempt, lines, created, lastSuccess, lastOutcome);
  }

  public JobState withReplaced(Optional<Position> old) {
    return new JobState(position, old, attempt, lines, created, lastSuccess, lastOutcome);
  }

  public JobState with(Optional<Attempt> next) {
    return new JobState(position, replaced, next, lines, created, lastSuccess, lastOutcome);
  }

  public JobState with(HistoryLine line) {
    return new JobState(
        position,
        replaced,
        attempt,
        lines + 1,
        created,
        line.outcome() == Outcome.SUCCEEDED ? Optional.of(line.endedAt()) : lastSuccess,
        line.outcome() == Outcome.MISSED ? lastOutcome : Optional.of(line.outcome()));
  }

  public static Optional<JobState> decode(Bytes value) {
    return Fields.decodeVersioned(
        value,
        fields ->
            new JobState(
                positionOf(fields, ""),
                fields.has(REPLACED + "last")
                    ? Optional.of(positionOf(fields, REPLACED))
                    : Optional.empty(),
                fields.has("attempt") ? Optional.of(attemptOf(fields)) : Optional.empty(),
                fields.number("lines"),
                fields.time("created"),
                fields.anyTime("succeeded"),
                outcomeOf(fields.text("outcome"))));
  }

  /** The result is also empty for an outcome that only a later version knows. */
  private static Optional<Outcome> outcomeOf(String name) {
    return Arrays.stream(Outcome.values()).filter(one -> one.name().equals(name)).findAny();
  }

  private static Position positionOf(Fields fields, String prefix) {
    return new Position(
        fields.text(prefix + "schedule"),
        fields.time(prefix + "last"),
        fields.flag(prefix + "new"),
        fields.anyTime(prefix + "next"));
  }

  private static Attempt attemptOf(Fields fields) {
    return new Attempt(
        fields.time("scheduled"),
        fields.flag("manual"),
        fields.count("attempt"),
        fields.count("cutOffs"),
        fields.has("shutdowns") ? fields.count("shutdowns") : 0,
        fields.text("instance"),
        fields.time("started"),
        fields.anyTime("retry"));
  }

  public Bytes encode() {
    Fields fields = new Fields();
    add(fields, "", position);
    replaced.ifPresent(old -> add(fields, REPLACED, old));
    fields
        .with("lines", lines)
        .with("created", created)
        .withAny("succeeded", lastSuccess)
        .withAny("outcome", lastOutcome);
    attempt.ifPresent(open ->
        fields
            .with("attempt", open.number())
            .with("scheduled", open.scheduledAt())
            .with("manual", open.isManual())
            .with("cutOffs", open.cutOffs())
            .withAny("shutdowns", Optional.of(open.shutdowns()).filter(count -> count > 0))
            .with("instance", open.instance())
            .with("started", open.startedAt())
            .withAny("retry", open.retryAt()));
    return fields.encodeVersioned();
  }

  private static void add(Fields fields, String prefix, Position position) {
    fields
        .with(prefix + "schedule", position.schedule())
        .with(prefix + "last", position.last())
        .with(prefix + "new", position.isNew())
        .withAny(prefix + "next", position.next());
  }
}
