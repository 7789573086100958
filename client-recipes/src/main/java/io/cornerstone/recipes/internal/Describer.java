package io.cornerstone.recipes.internal;

import io.cornerstone.client.Bytes;
import io.cornerstone.client.EtcdException;
import io.cornerstone.client.kv.PutOptions;
import io.cornerstone.client.txn.Op;
import io.cornerstone.protocol.StatusCode;
import io.cornerstone.recipes.session.Session;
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

  public Describer(Identity identity) {
    this.identity = identity;
  }

  /** The note for a key that is requested now; empty if the session writes none for that recipe. */
  public static Optional<Draft> draft(Session session, Subject subject, String suffix) {
    return SessionControl.of(session)
        .describer()
        .filter(describer -> describer.mayDescribe(subject))
        .map(describer -> describer.new Draft(session, subject, suffix));
  }

  private boolean mayDescribe(Subject subject) {
    return refusedNames.size() < REFUSED_MAX && !refusedNames.contains(subject.name());
  }

  /** Whether a note may be why a request has failed. */
  public static boolean isDenied(Throwable failure) {
    return Retry.unwrap(failure) instanceof EtcdException refused
        && refused.code() == StatusCode.PERMISSION_DENIED;
  }

  /** The note of one key, to be written and deleted with it. */
  public final class Draft {
    private final Subject subject;
    private final Bytes key;
    private final Op put;
    private volatile boolean mayExist;

    private Draft(Session session, Subject subject, String suffix) {
      Instant now = Delays.clock(session.client().callbackExecutor()).instant();
      this.subject = subject;
      this.key = Note.key(subject.name(), suffix);
      this.put =
          Op.put(
              key,
              new Note(subject.kind(), identity, now).encode(),
              PutOptions.DEFAULT.withLease(session.leaseId()));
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
