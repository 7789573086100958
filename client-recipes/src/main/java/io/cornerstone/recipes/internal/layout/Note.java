package io.cornerstone.recipes.internal.layout;

import io.cornerstone.client.Bytes;
import io.cornerstone.client.kv.KeyValue;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;

/**
 * Says who is behind a key of the recipe {@code a}, and what kind of recipe that is. Pure.
 *
 * <p>The note for a key that ends in {@code /<suffix>} is {@code a!about/<suffix>}. The transaction
 * that creates the key writes it, with the same lease. It is not under {@code a/}, where etcd's own
 * lock would wait for it and a service would take it for an instance. Its value has {@link Fields}.
 *
 * @param requested when the process asked for its place, by the clock of its host
 */
public record Note(RecipeKind kind, Identity identity, Instant requested) {
  /** Stands between the name of the recipe and the suffix. */
  public static final String INFIX = "!about/";

  private static final Bytes START = Bytes.of("kind=");

  public static Bytes key(String name, String suffix) {
    return Bytes.of(name + INFIX + suffix);
  }

  /** The note in a key, of any recipe; empty for all other keys. */
  public static Optional<Note> of(KeyValue kv) {
    if (!kv.value().startsWith(START)) {
      return Optional.empty();
    }
    String key = kv.key().utf8();
    return key.startsWith(INFIX, key.lastIndexOf('/') + 1 - INFIX.length())
        ? decode(kv.value())
        : Optional.empty();
  }

  /** The note that was written with a key, and not with an earlier key of the same name. */
  public static Optional<Note> writtenWith(String name, KeyValue kv, Map<Bytes, KeyValue> keys) {
    String key = kv.key().utf8();
    return Optional.ofNullable(keys.get(key(name, key.substring(key.lastIndexOf('/') + 1))))
        .filter(note -> note.modRevision() == kv.createRevision())
        .flatMap(note -> decode(note.value()));
  }

  /** The key of the note for a key that ends in {@code /<suffix>}. */
  public static Bytes keyFor(Bytes described) {
    String key = described.utf8();
    int slash = key.lastIndexOf('/');
    return key(key.substring(0, slash), key.substring(slash + 1));
  }

  public Bytes encode() {
    return template(kind, identity).encode(requested);
  }

  /** Each text has one line. */
  public static Template template(RecipeKind kind, Identity identity) {
    Fields fields =
        new Fields()
            .with("kind", kind.label())
            .with("application", identity.application().replace('\n', ' '))
            .with("instance", identity.instance().replace('\n', ' '))
            .with("host", identity.host().replace('\n', ' '))
            .with("process", identity.process())
            .with("started", identity.started().toEpochMilli());
    return new Template(fields.encode().concat(Bytes.of("\nrequested=")));
  }

  /** What the notes of one process for one kind have in common: all but the last field's text. */
  public record Template(Bytes start) {
    public Bytes encode(Instant requested) {
      return start.concat(Bytes.of(Long.toString(requested.toEpochMilli())));
    }
  }

  /** Empty for a value that is no note. */
  public static Optional<Note> decode(Bytes value) {
    return Fields.decode(
        value,
        fields ->
            new Note(
                RecipeKind.of(fields.text("kind")).orElseThrow(IllegalArgumentException::new),
                new Identity(
                    fields.text("application"),
                    fields.text("instance"),
                    fields.text("host"),
                    fields.number("process"),
                    fields.epochMillis("started")),
                fields.epochMillis("requested")));
  }
}
