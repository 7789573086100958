package io.cornerstone.recipes.discovery;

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
import io.cornerstone.protocol.EtcdError;
import io.cornerstone.recipes.internal.layout.Note;
import io.cornerstone.recipes.internal.layout.ServiceKeys;
import io.cornerstone.recipes.internal.plumbing.Backoff;
import io.cornerstone.recipes.internal.plumbing.Failures;
import io.cornerstone.recipes.internal.plumbing.SerialExecutor;
import java.time.Duration;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;
import java.util.function.ObjLongConsumer;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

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
 * <p>The deletion of an instance is reported without waiting for a read.
 */
final class InstanceKeys {
  private static final Logger LOG = LoggerFactory.getLogger(Service.class);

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
  private final ObjLongConsumer<List<KeyValue>> listener;
  private final BooleanSupplier isClosed;
  private final SerialExecutor steps;

  /** The final verdict for each key that has been judged. */
  private final Map<Version, Boolean> isInstance = new HashMap<>();

  /** The keys that count as instances as long as they have no verdict. */
  private final Set<Version> unread = new HashSet<>();

  private List<KeyValue> keys = List.of();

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

  /** Identifies a key. One that is deleted and created again is judged again. */
  private record Version(Bytes key, long createRevision) {
    Version(KeyValue kv) {
      this(kv.key(), kv.createRevision());
    }
  }

  /**
   * @param listener gets the instances, and a revision up to which none is missing, one call at a
   *     time; it may block only this object
   */
  InstanceKeys(
      Client client,
      Bytes prefix,
      ObjLongConsumer<List<KeyValue>> listener,
      BooleanSupplier isClosed) {
    this.isClosed = isClosed;
    this.client = client;
    this.prefix = prefix;
    this.layout = new ServiceKeys(prefix);
    this.listener = listener;
    this.steps = new SerialExecutor(Environment.of(client));
  }

  /**
   * Takes all keys under the prefix in their order, as they are at a revision.
   *
   * @param deletions the revisions since the last call that are known to have deleted a key
   */
  void update(Collection<KeyValue> all, long revision, Set<Long> deletions) {
    List<KeyValue> copy = List.copyOf(all);
    steps.execute(() -> changed(copy, revision, deletions));
  }

  private void changed(List<KeyValue> next, long nextRevision, Set<Long> deletions) {
    revision = nextRevision;
    completeRevision = Math.min(completeRevision, revision); // It falls after a restore.
    if (isReading && areAllAmong(keys, next)) {
      keys = next; // Nothing is reported before the answer, so new keys are judged together then.
      return;
    }
    Set<Version> present = next.stream().map(Version::new).collect(Collectors.toSet());
    admitSuccessors(next, present, deletions);
    keys = next;
    boolean hasLostKeys = isInstance.keySet().retainAll(present);
    hasLostKeys |= unread.retainAll(present);
    judgeWithoutRead();
    // A deletion never waits for a read.
    if (!readUnknown() || (hasReported && hasLostKeys)) {
      report();
    }
  }

  /** Returns whether no key was deleted or created again. Both lists are in the order of keys. */
  private static boolean areAllAmong(List<KeyValue> earlier, List<KeyValue> later) {
    int found = 0;
    for (int i = 0; i < later.size() && found < earlier.size(); i++) {
      KeyValue wanted = earlier.get(found);
      KeyValue kv = later.get(i);
      if (kv.createRevision() == wanted.createRevision() && kv.key().equals(wanted.key())) {
        found++;
      }
    }
    return found == earlier.size();
  }

  /** Judges the new keys whose notes need not be read, or may not be. */
  private void judgeWithoutRead() {
    // The notes of recipes with longer names lie under the prefix themselves.
    Map<Bytes, Note> notes = notesAmong(keys);
    for (KeyValue kv : keys) {
      if (!isInstance.containsKey(new Version(kv)) && !(mayReadNotes && layout.hasOwnName(kv))) {
        isInstance.put(new Version(kv), judge(kv, notes));
      }
    }
  }

  /**
   * Lets the keys that replace instances count at once. Such a successor was created by the
   * transaction that deleted an instance. After a gap in the events that revision is unknown, and
   * only an equal description shows the successor.
   */
  private void admitSuccessors(List<KeyValue> next, Set<Version> present, Set<Long> deletions) {
    Set<Bytes> gone =
        keys.stream()
            .filter(kv -> !present.contains(new Version(kv)) && counts(kv))
            .map(KeyValue::value)
            .collect(Collectors.toSet());
    if (!gone.isEmpty()) {
      next.stream()
          .filter(kv -> deletions.contains(kv.createRevision()) || gone.contains(kv.value()))
          .forEach(kv -> unread.add(new Version(kv)));
    }
  }

  private boolean counts(KeyValue kv) {
    return isInstance.getOrDefault(new Version(kv), unread.contains(new Version(kv)));
  }

  /** Reads the notes of the keys without a verdict. Returns whether a read is under way. */
  @CanIgnoreReturnValue
  private boolean readUnknown() {
    List<KeyValue> unknown =
        keys.stream().filter(kv -> !isInstance.containsKey(new Version(kv))).toList();
    if (!isReading && !unknown.isEmpty() && !isClosed.getAsBoolean()) {
      isReading = true;
      steps.whenDone(
          readNotes(unknown),
          notes -> answered(unknown, notes.kvs()),
          failure -> failed(unknown, failure));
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
            Note.keyFor(keys.get(0).key()),
            KeyOrder.successor(Note.keyFor(keys.get(keys.size() - 1).key())));
    long newest = keys.stream().mapToLong(KeyValue::modRevision).max().orElseThrow();
    long oldest = keys.stream().mapToLong(KeyValue::createRevision).min().orElseThrow();
    GetOptions recent = GetOptions.DEFAULT.withModRevision(oldest, 0);
    Kv kv = client.kv().withTimeout(READ_TIMEOUT);
    return kv.get(notes, recent.withRevision(newest))
        .exceptionallyCompose(
            failure ->
                Failures.is(failure, EtcdError.COMPACTED)
                    ? kv.get(notes, recent)
                    : ParkingFuture.failedFuture(failure));
  }

  private void answered(List<KeyValue> asked, List<KeyValue> found) {
    Map<Bytes, Note> notes = notesAmong(found);
    asked.forEach(kv -> isInstance.put(new Version(kv), judge(kv, notes)));
    judgeWithoutRead();
    isReading = false;
    readUnknown();
    report();
  }

  private void failed(List<KeyValue> asked, Throwable failure) {
    if (Failures.isDenied(failure) || Failures.isClientClosed(failure)) {
      mayReadNotes = false;
      answered(asked, List.of());
      return;
    }
    judgeWithoutRead();
    keys.forEach(kv -> unread.add(new Version(kv)));
    isReading = false;
    steps.schedule(Backoff.about(READ_PAUSE, client), this::readUnknown);
    report();
  }

  private static Map<Bytes, Note> notesAmong(List<KeyValue> keys) {
    Map<Bytes, Note> notes = new HashMap<>();
    keys.forEach(kv -> Note.of(kv).ifPresent(note -> notes.put(kv.key(), note)));
    return notes;
  }

  private void report() {
    hasReported = true;
    if (keys.stream()
        .map(Version::new)
        .allMatch(key -> isInstance.containsKey(key) || unread.contains(key))) {
      completeRevision = revision;
    }
    listener.accept(keys.stream().filter(this::counts).toList(), completeRevision);
  }

  private boolean judge(KeyValue kv, Map<Bytes, Note> notes) {
    Optional<Note> note = Optional.ofNullable(notes.get(Note.keyFor(kv.key())));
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
