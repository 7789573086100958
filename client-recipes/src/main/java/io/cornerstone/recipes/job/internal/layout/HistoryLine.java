package io.cornerstone.recipes.job.internal.layout;

import com.fasterxml.jackson.annotation.JsonIgnore;
import io.cornerstone.client.Bytes;
import io.cornerstone.client.kv.KeyValue;
import io.cornerstone.recipes.JobRecord;
import io.cornerstone.recipes.internal.layout.Fields;
import io.cornerstone.recipes.internal.layout.JobKeys;
import java.time.Instant;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/**
 * A stored line of a job's history.
 *
 * @param number counts the lines of the job from 0
 * @param missedUntil is the last of the missed times, if the line records such times
 */
public record HistoryLine(
    @JsonIgnore long number,
    Instant scheduledAt,
    Outcome outcome,
    int attempt,
    boolean manual,
    String instance,
    Instant startedAt,
    Instant endedAt,
    String detail,
    @JsonIgnore Optional<Instant> missedUntil)
    implements JobRecord {
  /**
   * A run that was stopped has this detail. Its outcome is {@code CUT_OFF}, because the stored form
   * has no outcome for a stop.
   */
  public static final String STOPPED = "stopped on request";

  /**
   * The detail of a run that was given up ends with this text. The end time of its line is then the
   * time when it was given up.
   */
  private static final String GIVEN_UP = "; given up while its work still ran";

  /** Returns the readable lines of a job among some keys, newest first. */
  public static List<HistoryLine> of(JobKeys job, Collection<KeyValue> keys) {
    // A state that was deleted by hand counts from 0 again, so the lines are sorted by revision.
    record Stored(long revision, HistoryLine line) {}
    return keys.stream()
        .filter(kv -> job.history().contains(kv.key()) && job.owns(kv.key()))
        .flatMap(kv -> decode(kv.value()).map(line -> new Stored(kv.modRevision(), line)).stream())
        .sorted(
            Comparator.comparingLong(Stored::revision)
                .thenComparingLong(stored -> stored.line().number())
                .reversed())
        .map(Stored::line)
        .toList();
  }

  public static Optional<HistoryLine> decode(Bytes value) {
    return Fields.decodeVersioned(
        value,
        fields ->
            new HistoryLine(
                fields.number("number"),
                fields.time("scheduled"),
                Outcome.valueOf(fields.text("outcome")),
                fields.count("attempt"),
                fields.flag("manual"),
                fields.text("instance"),
                fields.time("started"),
                fields.time("ended"),
                fields.text("detail"),
                fields.anyTime("until")));
  }

  @Override
  public boolean isManual() {
    return manual;
  }

  @JsonIgnore
  public boolean isStopped() {
    return outcome == Outcome.CUT_OFF && detail.startsWith(STOPPED);
  }

  @JsonIgnore
  public boolean isGivenUp() {
    return outcome != Outcome.FAILED && detail.endsWith(GIVEN_UP);
  }

  /** Marks the run as given up. A run that has called {@code complete} stays a success. */
  public HistoryLine givenUp(Instant now) {
    return outcome == Outcome.SUCCEEDED ? this : with(now, detail + GIVEN_UP);
  }

  public HistoryLine withEnd(Instant end) {
    return with(end, detail);
  }

  private HistoryLine with(Instant end, String text) {
    return new HistoryLine(
        number, scheduledAt, outcome, attempt, manual, instance, startedAt, end, text, missedUntil);
  }

  public Bytes encode() {
    return new Fields()
        .with("number", number)
        .with("scheduled", scheduledAt)
        .withAny("until", missedUntil)
        .with("outcome", outcome)
        .with("attempt", attempt)
        .with("manual", manual)
        .with("instance", instance)
        .with("started", startedAt)
        .with("ended", endedAt)
        .with("detail", detail)
        .encodeVersioned();
  }
}
