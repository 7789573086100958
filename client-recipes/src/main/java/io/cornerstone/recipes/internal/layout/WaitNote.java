package io.cornerstone.recipes.internal.layout;

import static com.google.common.base.Preconditions.checkArgument;

import io.cornerstone.client.Bytes;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;

/**
 * Says that a waiter for the lock {@code b} keeps other locks from their waiters. Pure.
 *
 * <p>Its key is {@code b!about/waits-<suffix>}. The value starts as a {@link Note}, so that the
 * tools and services of all releases take it for one. Versioned {@link Fields} follow.
 *
 * @param held the locks that a thread holds, or whose queues a request for several names heads
 * @param request the create revision of that request; 0 for a thread
 */
public record WaitNote(List<String> held, long request) {
  public static Bytes prefix(String awaited) {
    return Note.key(awaited, "waits-");
  }

  /** Returns the value. A process that does not describe itself has no note to start with. */
  public Bytes encode(Optional<Note> note) {
    Fields fields = new Fields().with("request", request);
    IntStream.range(0, held.size()).forEach(i -> fields.with("held." + i, held.get(i)));
    Bytes start = note.map(own -> own.encode().concat(Bytes.of("\n"))).orElse(Bytes.EMPTY);
    return start.concat(fields.encodeVersioned());
  }

  /** Empty for another value or version. */
  public static Optional<WaitNote> decode(Bytes value) {
    return Fields.decode(value, WaitNote::read);
  }

  private static WaitNote read(Fields fields) {
    checkArgument(fields.count("version") == 1);
    List<String> held =
        IntStream.iterate(0, i -> fields.has("held." + i), i -> i + 1)
            .mapToObj(i -> fields.text("held." + i))
            .toList();
    return new WaitNote(held, fields.number("request"));
  }
}
