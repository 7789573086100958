package io.cornerstone.cli.inspect;

import io.cornerstone.client.Bytes;
import io.cornerstone.client.kv.KeyValue;
import io.cornerstone.client.lease.LeaseId;
import io.cornerstone.recipes.ReleaseRequest;
import io.cornerstone.recipes.internal.layout.Identity;
import io.cornerstone.recipes.internal.layout.Note;
import java.time.Instant;
import java.util.Optional;

/**
 * The place of one session in a recipe.
 *
 * @param key its first key; the value is the description of a lock, the value of a candidate,
 *     member or instance, or the id of a taken item
 * @param mode {@code read} or {@code write} in a read-write lock; {@code item}, {@code producer} or
 *     {@code consumer} in a queue; {@code shedlock} in a lock of ShedLock; {@link #INSTANCE}; else
 *     empty
 * @param permits how many permits of a semaphore it has or wants; else 1
 * @param note what it says about itself
 * @param start of its hold, as far as it is known
 * @param releaseRequest what another process has asked of it
 * @param isForced whether the grace period of that request has ended
 */
public record Participant(
    KeyValue key,
    Role role,
    String mode,
    int permits,
    Optional<Note> note,
    Optional<HoldStarts.Start> start,
    Optional<ReleaseRequest> releaseRequest,
    boolean isForced) {

  /** The mode in a job or in partitions. The value of its key is the name of the instance. */
  public static final String INSTANCE = "instance";

  static Participant instance(KeyValue kv, String name, Role role, Optional<Note> note) {
    KeyValue named =
        new KeyValue(
            kv.key(),
            Bytes.of(name),
            kv.createRevision(),
            kv.modRevision(),
            kv.version(),
            kv.lease());
    return new Participant(
        named, role, INSTANCE, 1, note, Optional.empty(), Optional.empty(), false);
  }

  /** Its name in a job or in partitions, which is there even without a note. */
  public Optional<String> instanceName() {
    return Optional.of(key.value().utf8()).filter(name -> mode.equals(INSTANCE) && !name.isEmpty());
  }

  /** The id of the item that it has taken, in a queue or in timers. */
  public Optional<String> itemId() {
    return mode.equals("item") ? Optional.of(key.value().utf8()) : Optional.empty();
  }

  /** What it does there. */
  public enum Role {
    HOLDER,
    WAITER,
    /** Neither holds nor waits, or the kind of the recipe is not known. */
    MEMBER
  }

  /** The lease of its session. */
  public LeaseId session() {
    return key.lease();
  }

  /** The fencing token that it has or will have. No other participant of a line has the same. */
  public long token() {
    return key.createRevision();
  }

  public Optional<Identity> identity() {
    return note.map(Note::identity);
  }

  /** When it asked for its place, by the clock of its host. */
  public Optional<Instant> requestedAt() {
    return note.map(Note::requested);
  }

  /** Known if it did not have to wait, or if the hand-over was observed. */
  public Optional<Instant> heldSince() {
    return start.filter(HoldStarts.Start::isExact).map(HoldStarts.Start::time);
  }

  /** A time at which it held already; empty if {@link #heldSince} is known. */
  public Optional<Instant> heldAtLeastSince() {
    return start.filter(known -> !known.isExact()).map(HoldStarts.Start::time);
  }

  Participant withStart(Optional<HoldStarts.Start> time) {
    return new Participant(key, role, mode, permits, note, time, releaseRequest, isForced);
  }
}
