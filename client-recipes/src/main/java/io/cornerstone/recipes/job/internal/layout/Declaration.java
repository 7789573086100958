package io.cornerstone.recipes.job.internal.layout;

import io.cornerstone.client.Bytes;
import io.cornerstone.recipes.internal.layout.Fields;
import java.time.Instant;
import java.util.Optional;

/**
 * Says that an instance has a job in its code. It lasts as long as the session of that instance.
 *
 * @param since is the time from which the instance could run the job, by its own clock
 * @param firstRevision is the revision at which an earlier session of this instance declared the
 *     job. It is 0 in the first session
 * @param awaitedRun is the token of a run that has outlasted an earlier session of this instance,
 *     and keeps it from starting the job. It is 0 if there is none
 * @param isGivenUp is written by an operator, to end the wait for that run
 */
public record Declaration(
    String application,
    String instance,
    String schedule,
    Instant since,
    long firstRevision,
    long awaitedRun,
    boolean isGivenUp) {
  public static Optional<Declaration> decode(Bytes value) {
    return Fields.decodeVersioned(
        value,
        fields ->
            new Declaration(
                fields.text("application"),
                fields.text("instance"),
                fields.text("schedule"),
                fields.time("since"),
                fields.number("first"),
                fields.has("awaits") ? fields.number("awaits") : 0,
                fields.flag("given-up")));
  }

  public Declaration awaiting(long run) {
    return new Declaration(application, instance, schedule, since, firstRevision, run, false);
  }

  public Declaration givenUp() {
    return new Declaration(application, instance, schedule, since, firstRevision, awaitedRun, true);
  }

  public Bytes encode() {
    return new Fields()
        .with("application", application)
        .with("instance", instance)
        .with("schedule", schedule)
        .with("since", since)
        .with("first", firstRevision)
        .withAny("awaits", Optional.of(awaitedRun).filter(run -> run != 0))
        .withAny("given-up", Optional.of(isGivenUp).filter(Boolean::booleanValue))
        .encodeVersioned();
  }
}
