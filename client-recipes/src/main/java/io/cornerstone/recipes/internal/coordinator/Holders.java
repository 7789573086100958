package io.cornerstone.recipes.internal.coordinator;

import io.cornerstone.client.Bytes;
import io.cornerstone.client.Client;
import io.cornerstone.client.EtcdException;
import io.cornerstone.client.kv.KeyValue;
import io.cornerstone.internal.environment.ParkingFuture;
import io.cornerstone.recipes.election.Election;
import io.cornerstone.recipes.election.Leader;
import io.cornerstone.recipes.internal.ephemeral.Contenders;
import io.cornerstone.recipes.internal.layout.ContenderNames;
import io.cornerstone.recipes.internal.layout.KeyParts;
import io.cornerstone.recipes.internal.layout.Note;
import io.cornerstone.recipes.internal.layout.RecipeKind;
import io.cornerstone.recipes.internal.plumbing.Blocking;
import io.cornerstone.recipes.internal.plumbing.CallerLines.Place;
import io.cornerstone.recipes.internal.plumbing.Deadline;
import io.cornerstone.recipes.internal.plumbing.Failures;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeoutException;

/** Finds out who holds a lock, for the message of a timeout. */
public final class Holders {
  private static final Duration READ_TIMEOUT = Duration.ofSeconds(1);

  private static final String NOT_REVOKED =
      "; that session has expired, but the cluster has not deleted its key. etcd cannot revoke"
          + " leases if its --auth-token has only a public key, so give it priv-key too. Until then,"
          + " revoke that lease by hand";

  private Holders() {}

  /** The oldest key in one queue of a name. */
  private record Holder(String name, KeyValue kv) {}

  /**
   * Says what keeps a caller from a lock, as a part of a sentence. Callers that time out together
   * share the reads.
   */
  public static String describe(Context context, List<String> names, NameUse use)
      throws InterruptedException {
    try (Place<String> place = context.lines().join(List.of(Holders.class, names, use), 1)) {
      Optional<String> shared = Blocking.get(context.client(), place.outcome());
      if (shared.isPresent()) {
        return shared.get();
      }
      String description = readDescription(context, names, use);
      place.shareWithAll(description);
      return description;
    }
  }

  private static String readDescription(Context context, List<String> names, NameUse use)
      throws InterruptedException {
    if (context.sessions().current().isEmpty()) {
      return "there is no session with the cluster" + NoSession.cause(context.sessions());
    }
    Optional<Holder> oldest;
    try {
      oldest = oldest(context.client(), names, use);
    } catch (TimeoutException | CompletionException e) {
      return "its holder cannot be read: " + Failures.unwrap(e).getMessage();
    }
    if (oldest.isEmpty()) {
      return "no holder was found afterwards";
    }
    String name = oldest.get().name();
    KeyValue holder = oldest.get().kv();
    Optional<Note> note = note(context, name, holder);
    Optional<NameUse> other = note.flatMap(use::otherUseOf);
    boolean isNamedByValue = use == NameUse.LOCK || use == NameUse.ELECTION || use == NameUse.JOB;
    String description = isNamedByValue && other.isEmpty() ? holder.value().utf8() : "";
    if (description.isEmpty()) {
      description = note.map(found -> found.identity().instance()).orElse("");
    }
    String session = "session " + holder.lease().hex();
    return (names.size() == 1 ? "it" : name)
        + (ContenderNames.isOneOfSeveral(holder) ? " is held or awaited by " : " is held by ")
        + (description.isEmpty() ? session : description + " (" + session + ")")
        + other.map(kind -> ", which uses the name for " + kind.title()).orElse("")
        + (outlivesItsLease(context, holder) ? NOT_REVOKED : "");
  }

  private static Optional<Holder> oldest(Client client, List<String> names, NameUse use)
      throws InterruptedException, TimeoutException {
    List<CompletableFuture<Optional<Holder>>> reads = new ArrayList<>();
    for (String name : names) {
      for (String part :
          use == NameUse.READ_WRITE_LOCK ? List.of(KeyParts.READ, KeyParts.WRITE) : List.of("")) {
        reads.add(
            Contenders.oldest(client, Bytes.of(name + "/" + part))
                .thenApply(first -> first.map(kv -> new Holder(name, kv))));
      }
    }
    Deadline deadline = Deadline.after(READ_TIMEOUT, client);
    List<Holder> found = new ArrayList<>();
    for (CompletableFuture<Optional<Holder>> read : reads) {
      Blocking.await(read, deadline).ifPresent(found::add);
    }
    return found.stream().min(Comparator.comparingLong(one -> one.kv().createRevision()));
  }

  /**
   * Whether the key of a holder exists although its lease does not. The key is read after the
   * lease, because the cluster may have just deleted both.
   */
  private static boolean outlivesItsLease(Context context, KeyValue holder)
      throws InterruptedException {
    Client client = context.client();
    Deadline deadline = Deadline.after(READ_TIMEOUT, client);
    try {
      return Blocking.await(client.leases().timeToLive(holder.lease()), deadline)
              .remaining()
              .isEmpty()
          && Blocking.await(client.kv().get(holder.key()), deadline)
              .first()
              .filter(kv -> kv.createRevision() == holder.createRevision())
              .isPresent();
    } catch (TimeoutException | CompletionException e) {
      return false;
    }
  }

  /**
   * Reads the note of a holder. The result is empty if there is no note that this user may read.
   */
  private static Optional<Note> note(Context context, String name, KeyValue holder)
      throws InterruptedException {
    String key = holder.key().utf8();
    Bytes note = Note.key(name, key.substring(key.lastIndexOf('/') + 1));
    try {
      return context
          .get(context.client().kv().withTimeout(READ_TIMEOUT).get(note))
          .first()
          .filter(kv -> kv.modRevision() == holder.createRevision())
          .flatMap(kv -> Note.decode(kv.value()));
    } catch (EtcdException e) {
      return Optional.empty();
    }
  }

  /** The instance that leads an election; empty if another kind of recipe holds the name. */
  public static Optional<String> leader(Context context, String name) throws InterruptedException {
    Client client = context.client();
    return context.get(instanceOf(client, context.get(new Election(client, name).leader())));
  }

  /** The instances in an election, oldest first; none if another kind of recipe holds the name. */
  public static List<String> candidates(Context context, String name) throws InterruptedException {
    Client client = context.client();
    List<Leader> all = context.get(new Election(client, name).candidates());
    return context.get(instanceOf(client, all.stream().findFirst())).isEmpty()
        ? List.of()
        : all.stream().map(candidate -> candidate.value().utf8()).toList();
  }

  /**
   * Returns the name of the leading instance. The oldest key may belong to a service or a lock of
   * the same name, so its note is read to tell.
   */
  public static CompletableFuture<Optional<String>> instanceOf(
      Client client, Optional<Leader> oldest) {
    if (oldest.isEmpty()) {
      return ParkingFuture.completedFuture(Optional.empty());
    }
    return client
        .kv()
        .get(Note.keyFor(oldest.get().key()))
        .thenApply(read -> {
          Optional<Note> note = read.first().flatMap(Note::of);
          return note.isPresent() && note.get().kind() != RecipeKind.ELECTION
              ? Optional.empty()
              : Optional.of(oldest.get().value().utf8());
        });
  }
}
