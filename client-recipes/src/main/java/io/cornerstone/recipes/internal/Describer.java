package io.cornerstone.recipes.internal;

import io.cornerstone.client.Bytes;
import io.cornerstone.client.kv.PutOptions;
import io.cornerstone.client.lease.LeaseId;
import io.cornerstone.client.txn.Op;
import java.time.Instant;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Makes the {@linkplain Note notes} of the sessions of one coordinator. Thread-safe.
 *
 * <p>A user who may write {@code a/} but not {@code a!about/} does without them. The cluster
 * refuses the first request for such a name, and later ones have no note.
 */
public final class Describer {
  /** After refusals for so many names, no more notes are written. */
  private static final int REFUSED_MAX = 1_000;

  private final Identity identity;
  private final Set<String> refusedNames = ConcurrentHashMap.newKeySet();

  Describer(Identity identity) {
    this.identity = identity;
  }

  Optional<Draft> draft(Subject subject, String suffix, LeaseId lease, Instant now) {
    return mayDescribe(subject)
        ? Optional.of(new Draft(subject, suffix, lease, now))
        : Optional.empty();
  }

  private boolean mayDescribe(Subject subject) {
    return refusedNames.size() < REFUSED_MAX && !refusedNames.contains(subject.name());
  }

  /** The note of one key, to be written and deleted with it. */
  public final class Draft {
    private final Subject subject;
    private final Bytes key;
    private final Op put;
    private volatile boolean mayExist;

    private Draft(Subject subject, String suffix, LeaseId lease, Instant now) {
      this.subject = subject;
      this.key = Note.key(subject.name(), suffix);
      this.put =
          Op.put(
              key,
              new Note(subject.kind(), identity, now).encode(),
              PutOptions.DEFAULT.withLease(lease));
    }

    /** False once a note of its recipe was refused, unless this one may have to be deleted. */
    public boolean isWanted() {
      return mayExist || mayDescribe(subject);
    }

    /** For a request that is sent now. */
    public Op put() {
      mayExist = true;
      return put;
    }

    public Op delete() {
      return Op.delete(key);
    }

    /** Records that a request with this note was denied. */
    public void refused() {
      mayExist = false;
      if (refusedNames.size() < REFUSED_MAX) {
        refusedNames.add(subject.name());
      }
    }
  }
}
