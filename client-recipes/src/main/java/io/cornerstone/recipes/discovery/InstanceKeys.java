package io.cornerstone.recipes.discovery;

import io.cornerstone.client.Bytes;
import io.cornerstone.client.Client;
import io.cornerstone.client.KeyRange;
import io.cornerstone.client.kv.GetOptions;
import io.cornerstone.client.kv.GetResult;
import io.cornerstone.client.kv.KeyValue;
import io.cornerstone.client.kv.Kv;
import io.cornerstone.internal.environment.Environment;
import io.cornerstone.protocol.EtcdError;
import io.cornerstone.recipes.internal.Failures;
import io.cornerstone.recipes.internal.KeyParts;
import io.cornerstone.recipes.internal.Note;
import io.cornerstone.recipes.internal.RecipeKind;
import io.cornerstone.recipes.internal.SerialExecutor;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Tells the instances of a service from the keys of other recipes with the same or a longer name.
 *
 * <p>Most of those show in their names and values. A candidate or the holder of a lock with the
 * same name looks like an instance, and only its {@linkplain Note note} tells. So the notes of new
 * keys are read before the keys are passed on. A key without a readable note is an instance.
 */
final class InstanceKeys {
  private static final Logger LOG = LoggerFactory.getLogger(Service.class);
  private static final Duration READ_TIMEOUT = Duration.ofSeconds(1);
  private static final String SUFFIX = "-?[0-9a-f]{1,16}-[0-9]+";

  private record Shape(Pattern name, Pattern value) {
    Shape(String name, String value) {
      this(
          Pattern.compile("(.*/)?(" + name + ")", Pattern.DOTALL),
          Pattern.compile(value, Pattern.DOTALL));
    }
  }

  /** Of queues, read-write locks, jobs, double barriers and sharded counters. */
  private static final List<Shape> OTHER_RECIPES =
      List.of(
          new Shape(
              "(body|dead|ready|later/" + KeyParts.DUE_MILLIS + ")/" + KeyParts.ITEM_ID, ".*"),
          new Shape("unique/[0-9a-f]{32}|taken/" + SUFFIX, KeyParts.ITEM_ID),
          new Shape("(consumers|writers|waiting/takers|read|write)/" + SUFFIX, "|conflict|reading"),
          new Shape("floor", ".*/ready/.*"),
          new Shape("gate|due|complete", ""),
          new Shape("shard-[0-9]{1,3}", "-?[0-9]+"));

  private static final Pattern OWN_NAME = Pattern.compile(SUFFIX);

  private final Client client;
  private final Bytes prefix;
  private final Consumer<List<KeyValue>> listener;
  private final SerialExecutor steps;

  /** The verdicts on the keys that were passed on or left out last. */
  private Map<Version, Boolean> isInstance = Map.of();

  private @Nullable List<KeyValue> next; // Has arrived during a read.
  private boolean isReading;
  private boolean mayReadNotes = true;
  private boolean hasWarned;

  private record Version(Bytes key, long createRevision) {
    Version(KeyValue kv) {
      this(kv.key(), kv.createRevision());
    }
  }

  /**
   * @param listener gets the instances, one call at a time; it may block only this object
   */
  InstanceKeys(Client client, Bytes prefix, Consumer<List<KeyValue>> listener) {
    this.client = client;
    this.prefix = prefix;
    this.listener = listener;
    this.steps = new SerialExecutor(Environment.of(client));
  }

  /** Takes all keys under the prefix. */
  void update(Collection<KeyValue> keys) {
    List<KeyValue> copy = List.copyOf(keys);
    steps.execute(
        () -> {
          next = copy;
          resolveNext();
        });
  }

  private void resolveNext() {
    List<KeyValue> keys = next;
    if (isReading || keys == null) {
      return;
    }
    next = null;
    List<KeyValue> unknown =
        keys.stream()
            .filter(
                kv ->
                    !isInstance.containsKey(new Version(kv))
                        && OWN_NAME.matcher(nameOf(kv)).matches())
            .toList();
    if (unknown.isEmpty() || !mayReadNotes) {
      report(keys, List.of());
      return;
    }
    isReading = true;
    steps.whenDone(
        readNotes(unknown),
        notes -> readEnded(keys, notes.kvs()),
        failure -> {
          mayReadNotes = !Failures.isDenied(failure);
          readEnded(keys, List.of());
        });
  }

  /** Reads at the revision of the keys if it can, since a note is deleted with its key. */
  private CompletableFuture<GetResult> readNotes(List<KeyValue> keys) {
    KeyRange notes =
        KeyRange.between(
            Note.keyFor(keys.get(0).key()),
            Note.keyFor(keys.get(keys.size() - 1).key()).concat(Bytes.of(new byte[1])));
    long revision = keys.stream().mapToLong(KeyValue::modRevision).max().orElseThrow();
    Kv kv = client.kv().withTimeout(READ_TIMEOUT);
    return kv.get(notes, GetOptions.DEFAULT.withRevision(revision))
        .exceptionallyCompose(
            failure ->
                Failures.is(failure, EtcdError.COMPACTED)
                    ? kv.get(notes)
                    : CompletableFuture.failedFuture(failure));
  }

  private void readEnded(List<KeyValue> keys, List<KeyValue> notes) {
    isReading = false;
    report(keys, notes);
    resolveNext();
  }

  /** The notes of recipes with longer names are among the keys. */
  private void report(List<KeyValue> keys, List<KeyValue> readNotes) {
    Map<Bytes, Note> notes = new HashMap<>();
    Stream.concat(keys.stream(), readNotes.stream())
        .forEach(kv -> Note.of(kv).ifPresent(note -> notes.put(kv.key(), note)));
    Map<Version, Boolean> verdicts = new HashMap<>();
    List<KeyValue> instances = new ArrayList<>();
    for (KeyValue kv : keys) {
      Boolean known = isInstance.get(new Version(kv));
      boolean verdict = known != null ? known : judge(kv, notes);
      verdicts.put(new Version(kv), verdict);
      if (verdict) {
        instances.add(kv);
      }
    }
    isInstance = verdicts;
    listener.accept(instances);
  }

  /** A view can follow the members of a group. */
  private boolean judge(KeyValue kv, Map<Bytes, Note> notes) {
    String name = nameOf(kv);
    Note note = notes.get(Note.keyFor(kv.key()));
    if (note == null) {
      return !notes.containsKey(kv.key())
          && OTHER_RECIPES.stream()
              .noneMatch(
                  shape ->
                      shape.name().matcher(name).matches()
                          && shape.value().matcher(kv.value().utf8()).matches());
    }
    boolean isOwnKind = note.kind() == RecipeKind.SERVICE || note.kind() == RecipeKind.GROUP;
    if (!isOwnKind && !name.contains("/") && !hasWarned) {
      hasWarned = true;
      LOG.warn(
          "{} is no instance of a service: {} uses the same name for the recipe {};"
              + " give one of them another",
          kv.key(),
          note.identity().instance(),
          note.kind().label());
    }
    return isOwnKind;
  }

  private String nameOf(KeyValue kv) {
    return kv.key().substring(prefix.size()).utf8();
  }
}
