package io.cornerstone.recipes.job.internal;

import static java.time.temporal.ChronoUnit.MILLIS;

import io.cornerstone.client.txn.Op;
import io.cornerstone.recipes.JobOptions;
import io.cornerstone.recipes.JobRecord.Outcome;
import io.cornerstone.recipes.internal.layout.JobKeys;
import io.cornerstone.recipes.internal.work.Attempts;
import io.cornerstone.recipes.job.internal.layout.HistoryLine;
import io.cornerstone.recipes.job.internal.layout.JobState;
import io.cornerstone.recipes.job.internal.layout.JobState.Attempt;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * A change has the next state of a job, and the lines of history that are written with that state.
 * This class is pure.
 */
record Change(JobState state, List<HistoryLine> lines) {
  /** How long shutdowns use no repeat if the job has no next time. */
  private static final Duration FREE_SHUTDOWNS = Duration.ofDays(1);

  static Change from(JobState state) {
    return new Change(state, List.of());
  }

  Change moveTo(JobState.Position position) {
    return new Change(state.with(position), lines);
  }

  /**
   * Stores the present position as the replaced one. An instance falls back to it if the next
   * position is far ahead of its clock.
   */
  Change keepPosition() {
    return new Change(state.withReplaced(Optional.of(state.position())), lines);
  }

  /** Begins the first attempt at a time. */
  Change begin(Instant scheduledAt, boolean isManual, String instance, Instant now) {
    return with(new Attempt(scheduledAt, isManual, 1, 0, 0, instance, now, Optional.empty()));
  }

  /** Begins the attempt after the one that has ended. */
  Change beginAgain(String instance, Instant now) {
    Attempt last = attempt();
    return with(
        new Attempt(
            last.scheduledAt(),
            last.isManual(),
            last.number() + 1,
            last.cutOffs(),
            last.shutdowns(),
            instance,
            now,
            Optional.empty()));
  }

  /**
   * Takes back an attempt whose work has not started. The attempt does not count, and gets no line
   * in the history.
   */
  Change withdraw(Instant now) {
    Attempt unused = attempt();
    return with(unused.waiting(unused.number() - 1, unused.cutOffs(), now));
  }

  /** Records the outcome of the attempt, and decides whether another one follows. */
  Change end(Outcome outcome, String detail, JobOptions options, Instant now) {
    Attempt ended = attempt();
    Change recorded = addOutcome(outcome, detail, now);
    // A job has one limit for the attempts that are cut off, and one for those that fail.
    Attempts repeats = Attempts.firstAnd(options.repeats());
    Attempts retries = Attempts.firstAnd(options.retries());
    if (outcome == Outcome.CUT_OFF && !repeats.isLast(ended.usedRepeats() + 1L)) {
      return recorded.with(ended.waiting(ended.number(), ended.cutOffs() + 1, now));
    }
    boolean hasFailed = outcome == Outcome.FAILED || outcome == Outcome.TIMED_OUT;
    if (hasFailed && !retries.isLast(ended.number() - ended.cutOffs())) {
      Instant retryAt = now.plus(options.retryDelay()).truncatedTo(MILLIS);
      return recorded.with(ended.waiting(ended.number(), ended.cutOffs(), retryAt));
    }
    return new Change(recorded.state.with(Optional.empty()), recorded.lines);
  }

  /**
   * Records that a shutdown has cut the attempt off. That uses no repeat for a limited time.
   * Without the limit, a run that causes shutdowns, or never fits between two, would block the job
   * for ever.
   */
  Change endByShutdown(String detail, JobOptions options, Instant now) {
    boolean mayStartTwice = options.repeats() > 0;
    return mayStartTwice && now.isBefore(endOfFreeShutdowns())
        ? addOutcome(Outcome.CUT_OFF, detail, now).with(attempt().afterShutdown(now))
        : end(Outcome.CUT_OFF, detail, options, now);
  }

  /** Ignores a next time that lies before the run, as for a requested run of a paused job. */
  private Instant endOfFreeShutdowns() {
    Instant due = attempt().scheduledAt();
    return state.position().next().filter(due::isBefore).orElse(due.plus(FREE_SHUTDOWNS));
  }

  private Change addOutcome(Outcome outcome, String detail, Instant now) {
    Attempt ended = attempt();
    return add(
        new HistoryLine(
            state.lines(),
            ended.scheduledAt(),
            outcome,
            ended.number(),
            ended.isManual(),
            ended.instance(),
            ended.startedAt(),
            now,
            detail,
            Optional.empty()));
  }

  /**
   * Ends the attempts at the current due time. An attempt that has no outcome yet is recorded as
   * cut off.
   */
  Change stop(Instant now) {
    Change ended =
        isRunning() ? end(Outcome.CUT_OFF, HistoryLine.STOPPED, JobOptions.DEFAULT, now) : this;
    return new Change(ended.state.with(Optional.empty()), ended.lines);
  }

  /** Records that the due times in [first, last] do not run. */
  Change miss(Instant first, Instant last, String reason, String instance, Instant now) {
    String detail = first.equals(last) ? reason : "all times until " + last + ": " + reason;
    return add(
        new HistoryLine(
            state.lines(),
            first,
            Outcome.MISSED,
            0,
            false,
            instance,
            now,
            now,
            detail,
            Optional.of(last)));
  }

  boolean isRunning() {
    return state.isRunning();
  }

  Attempt attempt() {
    return state.attempt().orElseThrow();
  }

  List<Op> writes(JobKeys keys) {
    return Stream.<Op>concat(
            Stream.of(Op.put(keys.state(), state.encode())),
            lines.stream().map(line -> Op.put(keys.line(line.number()), line.encode())))
        .toList();
  }

  private Change with(Attempt attempt) {
    return new Change(state.with(Optional.of(attempt)), lines);
  }

  private Change add(HistoryLine line) {
    return new Change(state.with(line), Stream.concat(lines.stream(), Stream.of(line)).toList());
  }
}
