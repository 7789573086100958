package io.cornerstone.recipes.discovery;

import static java.util.Objects.requireNonNull;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import io.cornerstone.client.Bytes;
import io.cornerstone.client.Client;
import io.cornerstone.client.KeyRange;
import io.cornerstone.client.kv.GetOptions;
import io.cornerstone.client.kv.GetResult;
import io.cornerstone.client.kv.KeyValue;
import io.cornerstone.client.kv.Kv;
import io.cornerstone.internal.environment.Environment;
import io.cornerstone.internal.environment.ParkingFuture;
import io.cornerstone.internal.keys.KeyOrder;
import io.cornerstone.internal.text.Log;
import io.cornerstone.protocol.EtcdError;
import io.cornerstone.recipes.internal.layout.Note;
import io.cornerstone.recipes.internal.layout.ServiceKeys;
import io.cornerstone.recipes.internal.plumbing.Backoff;
import io.cornerstone.recipes.internal.plumbing.Failures;
import io.cornerstone.recipes.internal.plumbing.SerialExecutor;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;
import java.util.function.ObjLongConsumer;

/**
 * Finds the instances of a service among the keys under its prefix. Other recipes with the same or
 * a longer name have their keys there too.
 *
 * <p>Most of those keys can be recognized by their {@linkplain ServiceKeys names and values}. But a
 * candidate or the holder of a lock with the same name looks like an instance, and only its
 * {@linkplain Note note} shows the difference. So a new key of that form is passed on only after
 * its note was read. The rules favor reporting an instance over hiding one:
 *
 * <ul>
 *   <li>A key without a note is an instance.
 *   <li>A key whose note cannot be read counts as an instance until a later read succeeds. If the
 *       user may not read notes, it counts for good.
 *   <li>A key that replaces an instance counts at once, until its note is read. So an instance does
 *       not vanish for a moment when it gets a new session.
 * </ul>
 *
 * <p>The deletion of an instance is reported without waiting for a read. The work for a change
 * depends only on the changed keys and on those without a verdict.
 */
final class InstanceKeys {
  private static final Log LOG = Log.of(Service.class);

  /**
   * New instances are hidden during the read of their notes, so it gets a short timeout of its own.
   * A shorter one would more often show the key of a lock as an instance.
   */
  private static final Duration READ_TIMEOUT = Duration.ofSeconds(1);

  /**
   * The approximate pause before a failed read is repeated. No instance is hidden by that failure,
   * so the pause can spare a cluster that is in trouble.
   */
  private static final Duration READ_PAUSE = Duration.ofSeconds(5);

  private final Client client;
  private final Bytes prefix;
  private final ServiceKeys layout;
  private final ObjLongConsumer<Map<Bytes, Optional<KeyValue>>> listener;
  private final BooleanSupplier isClosed;
  private final SerialExecutor steps;

  /** All keys under the prefix. */
  private final Map<Bytes, KeyValue> keys = new HashMap<>();

  /** The keys that count as instances, by their verdict or as long as they have none. */
  private final Set<Bytes> instances = new HashSet<>();

  /** The keys without a verdict, in their order. One that is created again is judged again. */
  private final Set<Bytes> unjudged = new TreeSet<>();

  /** The keys without a verdict that do not count. */
  private final Set<Bytes> hidden = new TreeSet<>();

  /** The keys that may differ from the last report. */
  private final Set<Bytes> unreported = new TreeSet<>();

  /** The revision at which the cluster had {@link #keys}. */
  private long revision;

  /** The revision of the last report that has left out no key for lack of its note. */
  private long completeRevision;

  private boolean isReading;
  private boolean hasReported;
  private boolean mayReadNotes = true;
  private boolean hasWarned;
  private boolean hasNamedCounter;
  private boolean hasNamedStranger;

  /**
   * @param listener gets the keys that may have changed, each with its instance if it is one, and a
   *     revision up to which none is missing, one call at a time; it may block only this object
   */
  InstanceKeys(
      Client client,
      Bytes prefix,
      ObjLongConsumer<Map<Bytes, Optional<KeyValue>>> listener,
      BooleanSupplier isClosed) {
    this.isClosed = isClosed;
    this.client = client;
    this.prefix = prefix;
    this.layout = new ServiceKeys(prefix);
    this.listener = listener;
    this.steps = new SerialExecutor(Environment.of(client));
  }

  /**
   * Takes the keys under the prefix that may have changed up to a revision, and keeps the
   * arguments.
   *
   * @param changes has an empty value for a deleted key
   * @param deletions the revisions since the last call that are known to have deleted a key
   */
  void update(Map<Bytes, Optional<KeyValue>> changes, long revision, Set<Long> deletions) {
    steps.execute(() -> changed(changes, revision, deletions));
  }

  private void changed(
      Map<Bytes, Optional<KeyValue>> changes, long nextRevision, Set<Long> deletions) {
    revision = nextRevision;
    completeRevision = Math.min(completeRevision, revision); // It falls after a restore.
    Set<Bytes> goneDescriptions = new HashSet<>();
    boolean hasLostKeys = false;
    for (Map.Entry<Bytes, Optional<KeyValue>> change : changes.entrySet()) {
      KeyValue before = keys.get(change.getKey());
      if (before != null && change.getValue().filter(kv -> isSameKey(kv, before)).isEmpty()) {
        if (instances.contains(before.key())) {
          goneDescriptions.add(before.value());
        }
        hasLostKeys |= !hidden.contains(before.key());
        remove(before.key());
      }
      change.getValue().ifPresent(this::put);
    }
    // The notes of recipes with longer names lie under the prefix themselves.
    changes.values().forEach(change -> change.ifPresent(this::judgeWithoutRead));
    admitSuccessors(goneDescriptions, deletions);
    // A deletion never waits for a read.
    if (!readUnknown() || (hasReported && hasLostKeys)) {
      report();
    }
  }

  /** A key that was deleted and created again is another one. */
  private static boolean isSameKey(KeyValue kv, KeyValue earlier) {
    return kv.createRevision() == earlier.createRevision();
  }

  private void put(KeyValue kv) {
    if (keys.put(kv.key(), kv) == null) {
      unjudged.add(kv.key());
      hidden.add(kv.key());
    }
    unreported.add(kv.key());
  }

  private void remove(Bytes key) {
    keys.remove(key);
    unjudged.remove(key);
    decide(key, false);
  }

  private void decide(Bytes key, boolean isInstance) {
    hidden.remove(key);
    if (isInstance ? instances.add(key) : instances.remove(key)) {
      unreported.add(key);
    }
  }

  /** Judges a new key if its note need not be read, or may not be. */
  private void judgeWithoutRead(KeyValue kv) {
    if (!(mayReadNotes && layout.hasOwnName(kv)) && unjudged.remove(kv.key())) {
      decide(kv.key(), judge(kv, keys));
    }
  }

  /**
   * Lets the keys that replace instances count at once. Such a successor was created by the
   * transaction that deleted an instance. After a gap in the events that revision is unknown, and
   * only an equal description shows the successor.
   */
  private void admitSuccessors(Set<Bytes> goneDescriptions, Set<Long> deletions) {
    if (goneDescriptions.isEmpty()) {
      return;
    }
    for (KeyValue kv : versionsOf(hidden)) {
      if (deletions.contains(kv.createRevision()) || goneDescriptions.contains(kv.value())) {
        decide(kv.key(), true);
      }
    }
  }

  private List<KeyValue> versionsOf(Set<Bytes> present) {
    return present.stream().map(key -> requireNonNull(keys.get(key))).toList();
  }

  /** Reads the notes of the keys without a verdict. Returns whether a read is under way. */
  @CanIgnoreReturnValue
  private boolean readUnknown() {
    if (!isReading && !unjudged.isEmpty() && !isClosed.getAsBoolean()) {
      List<KeyValue> unknown = versionsOf(unjudged);
      isReading = true;
      steps.whenDone(readNotes(unknown), notes -> answered(unknown, notes.kvs()), this::failed);
    }
    return isReading;
  }

  /**
   * Reads at the revision of the keys if it can, since a note is deleted with its key. A note is
   * written with its key too, so the older notes in the range belong to keys that are known.
   */
  private CompletableFuture<GetResult> readNotes(List<KeyValue> keys) {
    KeyRange notes =
        KeyRange.between(
            Note.keyFor(keys.get(0).key()), KeyOrder.successor(Note.keyFor(keys.getLast().key())));
    long newest = keys.stream().mapToLong(KeyValue::modRevision).max().orElseThrow();
    long oldest = keys.stream().mapToLong(KeyValue::createRevision).min().orElseThrow();
    GetOptions recent = GetOptions.DEFAULT.withModRevision(oldest, 0);
    Kv kv = client.kv().withTimeout(READ_TIMEOUT);
    return kv.get(notes, recent.withRevision(newest))
        .exceptionallyCompose(failure ->
            Failures.is(failure, EtcdError.COMPACTED)
                ? kv.get(notes, recent)
                : ParkingFuture.failedFuture(failure));
  }

  private void answered(List<KeyValue> asked, List<KeyValue> found) {
    Map<Bytes, KeyValue> notes = new HashMap<>();
    found.forEach(kv -> notes.put(kv.key(), kv));
    for (KeyValue kv : asked) {
      KeyValue current = keys.get(kv.key());
      if (current != null && isSameKey(current, kv) && unjudged.remove(kv.key())) {
        decide(kv.key(), judge(kv, notes));
      }
    }
    isReading = false;
    readUnknown();
    report();
  }

  private void failed(Throwable failure) {
    if (Failures.isDenied(failure) || Failures.isClientClosed(failure)) {
      mayReadNotes = false;
      answered(versionsOf(unjudged), List.of());
      return;
    }
    List.copyOf(hidden).forEach(key -> decide(key, true));
    isReading = false;
    steps.schedule(Backoff.about(READ_PAUSE, client), this::readUnknown);
    report();
  }

  private void report() {
    hasReported = true;
    if (hidden.isEmpty()) {
      completeRevision = revision;
    }
    Map<Bytes, Optional<KeyValue>> changes = new TreeMap<>();
    for (Bytes key : unreported) {
      changes.put(key, Optional.ofNullable(instances.contains(key) ? keys.get(key) : null));
    }
    unreported.clear();
    listener.accept(changes, completeRevision);
  }

  /**
   * @param others has the note of the key, if it has one
   */
  private boolean judge(KeyValue kv, Map<Bytes, KeyValue> others) {
    Optional<Note> note = Optional.ofNullable(others.get(Note.keyFor(kv.key()))).flatMap(Note::of);
    if (layout.isOfAnotherRecipe(kv, note)) {
      if (note.isPresent() && layout.hasOwnName(kv) && !hasWarned) {
        hasWarned = true;
        LOG.warn(
            "{} is no instance of a service: {} uses the same name for the recipe {};"
                + " give one of them another",
            kv.key(),
            note.get().identity().instance(),
            note.get().kind().label());
      }
      return false;
    }
    if (!hasNamedCounter && ServiceKeys.isLikeCounter(kv)) {
      hasNamedCounter = true;
      LOG.warn(
          "{} looks like a counter, but counts as an instance of the service {}; give a counter a name that is not below that of a service",
          kv.key().utf8(),
          serviceName());
    }
    if (note.isEmpty() && !hasNamedStranger && isDoubtful(kv)) {
      hasNamedStranger = true;
      LOG.warn(
          "{} has no address, but counts as an instance of the service {}; if it is something else, give it a name that is not below that of the service",
          kv.key().utf8(),
          serviceName());
    }
    return true;
  }

  /**
   * Whether a key deserves a warning, because it has neither the name that we give an instance nor
   * an address. It may be an ephemeral key, a barrier or a setting, but another tool could also
   * have registered it.
   */
  private boolean isDoubtful(KeyValue kv) {
    return !layout.hasOwnName(kv) && !ServiceKeys.isLikeCounter(kv) && !ServiceKeys.hasAddress(kv);
  }

  private String serviceName() {
    String folder = prefix.utf8();
    return folder.substring(0, folder.length() - 1);
  }
}
