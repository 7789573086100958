package io.cornerstone.recipes.internal.shared;

import io.cornerstone.client.Bytes;
import io.cornerstone.client.kv.PutOptions;
import io.cornerstone.client.txn.Compare;
import io.cornerstone.client.txn.Op;
import io.cornerstone.client.txn.Relation;
import io.cornerstone.internal.environment.Environment;
import io.cornerstone.recipes.internal.layout.Identity;
import io.cornerstone.recipes.internal.layout.Note;
import io.cornerstone.recipes.internal.layout.RecipeKind;
import io.cornerstone.recipes.internal.layout.Subject;
import io.cornerstone.recipes.session.Session;
import io.cornerstone.recipes.session.internal.SessionAccess;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Tells others who is behind the sessions of a keeper: by a name, and for a coordinator by
 * {@linkplain Note notes}. Thread-safe.
 *
 * <p>A user who may write {@code a/} but not {@code a!about/} does without them. The cluster
 * refuses the first request for such a name, and later ones have no note.
 */
public final class Describer {
  /** After refusals for so many names, no more notes are written. */
  private static final int REFUSED_MAX = 1_000;

  private final String instanceName;
  private final Optional<Identity> identity;
  private final Set<String> refusedNames = ConcurrentHashMap.newKeySet();
  private final Map<RecipeKind, Note.Template> templates = new ConcurrentHashMap<>();

  /**
   * @param identity empty to write no notes
   */
  public Describer(String instanceName, Optional<Identity> identity) {
    this.instanceName = instanceName;
    this.identity = identity;
  }

  /** The describer that a coordinator has attached, or one that writes no notes. */
  public static Describer of(Session session) {
    return SessionAccess.get()
        .attachment(
            session,
            Describer.class,
            () ->
                new Describer(
                    ThisProcess.instanceName(session.client(), ThisProcess.name()),
                    Optional.empty()));
  }

  public String instanceName() {
    return instanceName;
  }

  /** The note for a key that is requested now; empty if none is written for that recipe. */
  public Optional<Draft> draft(Session session, Subject subject, String suffix) {
    return identity
        .filter(known -> mayDescribe(subject.name()))
        .map(known -> new Draft(session, subject, suffix, known));
  }

  /** The content of a note that is written now; empty if this process writes none. */
  public Optional<Note> note(Session session, RecipeKind kind) {
    Instant now = Environment.of(session.client()).clock().instant();
    return identity.map(known -> new Note(kind, known, now));
  }

  /** False once the cluster has refused a note for this name. */
  public boolean mayDescribe(String name) {
    return refusedNames.size() < REFUSED_MAX && !refusedNames.contains(name);
  }

  public void refused(String name) {
    if (refusedNames.size() < REFUSED_MAX) {
      refusedNames.add(name);
    }
  }

  /** The note of one key, to be written and deleted with it. */
  public final class Draft {
    private final Subject subject;
    private final Bytes key;
    private final Op put;
    private volatile boolean mayExist;

    private Draft(Session session, Subject subject, String suffix, Identity identity) {
      Instant now = Environment.of(session.client()).clock().instant();
      this.subject = subject;
      this.key = Note.key(subject.name(), suffix);
      Note.Template template =
          templates.computeIfAbsent(subject.kind(), kind -> Note.template(kind, identity));
      this.put = Op.put(key, template.encode(now), PutOptions.DEFAULT.withLease(session.leaseId()));
    }

    /** False once a note of its recipe was refused, unless this one may have to be deleted. */
    public boolean isWanted() {
      return mayExist || mayDescribe(subject.name());
    }

    public boolean mayExist() {
      return mayExist;
    }

    /** For a request that is sent now. */
    public Op put() {
      mayExist = true;
      return put;
    }

    public Op delete() {
      return Op.delete(key);
    }

    /** Holds unless the key of this note was written after this revision. */
    public Compare isNotAfter(long revision) {
      return Compare.modRevision(key, Relation.LESS, revision + 1);
    }

    /** Records that a request with this note was denied. */
    public void refused() {
      mayExist = false;
      Describer.this.refused(subject.name());
    }
  }
}
