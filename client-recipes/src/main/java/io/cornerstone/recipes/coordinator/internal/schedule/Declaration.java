package io.cornerstone.recipes.coordinator.internal.schedule;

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
 */
record Declaration(
    String application, String instance, String schedule, Instant since, long firstRevision) {
  static Optional<Declaration> decode(Bytes value) {
    return Fields.decodeVersioned(
        value,
        fields ->
            new Declaration(
                fields.text("application"),
                fields.text("instance"),
                fields.text("schedule"),
                fields.time("since"),
                fields.number("first")));
  }

  Bytes encode() {
    return new Fields()
        .with("application", application)
        .with("instance", instance)
        .with("schedule", schedule)
        .with("since", since)
        .with("first", firstRevision)
        .encodeVersioned();
  }
}
