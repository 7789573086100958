package io.cornerstone.recipes.internal.contention;

import io.cornerstone.client.Bytes;
import io.cornerstone.client.KeyRange;
import io.cornerstone.client.Registration;
import io.cornerstone.client.txn.Op;
import io.cornerstone.internal.environment.ParkingFuture;
import io.cornerstone.recipes.internal.ephemeral.ContenderKey;
import io.cornerstone.recipes.internal.ephemeral.JointDeletion;
import io.cornerstone.recipes.internal.layout.RecipeKind;
import io.cornerstone.recipes.internal.layout.WaitNote;
import io.cornerstone.recipes.internal.plumbing.Failures;
import io.cornerstone.recipes.internal.shared.Describer;
import io.cornerstone.recipes.session.Session;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.stream.Stream;

/**
 * Writes and reads {@link WaitNote}s. They only speed up a {@link DeadlockCheck}, so a refusal is
 * no failure.
 */
public final class WaitNotes {
  private WaitNotes() {}

  /** Keeps a note beside each of the awaited locks until the result is closed. Does not block. */
  public static Registration write(Session session, List<String> awaited, WaitNote note) {
    Describer describer = Describer.of(session);
    var description = describer.note(session, RecipeKind.LOCK);
    Bytes value = note.encode(description);
    List<ContenderKey> keys =
        awaited.stream()
            .filter(describer::mayDescribe)
            .map(name -> new ContenderKey(session, WaitNote.prefix(name), value))
            .toList();
    if (keys.isEmpty()) {
      return () -> {};
    }
    CompletableFuture<Void> closed = new ParkingFuture<>();
    Executor answers = session.client().callbackExecutor();
    var _ =
        ContenderKey.enter(keys, List.of(), failure -> closed.isDone(), answers)
            .exceptionally(failure -> {
              // An ordinary note knows better, since it can tell a denial of the lock itself.
              if (description.isEmpty() && Failures.isDenied(failure)) {
                awaited.forEach(describer::refused);
              }
              return null;
            })
            .runAfterBoth(closed, () -> JointDeletion.abandon(keys));
    return () -> closed.complete(null);
  }

  /** Deletes the notes of a resumed session, which its previous process may have left. */
  public static void deleteAll(Session session, String awaited) {
    var own = KeyRange.prefix(WaitNote.prefix(awaited).utf8() + session.leaseId().hex() + "-");
    var _ = session.client().kv().delete(own);
  }

  /** Reads the notes of some locks, of the locks that their waiters hold, and so on. */
  static CompletableFuture<Map<String, List<WaitNote>>> read(Session session, List<String> names) {
    return read(session, names.stream(), new LinkedHashMap<>());
  }

  private static CompletableFuture<Map<String, List<WaitNote>>> read(
      Session session, Stream<String> names, Map<String, List<WaitNote>> known) {
    List<String> unread =
        names
            .distinct()
            .filter(name -> !known.containsKey(name) && Describer.of(session).mayDescribe(name))
            .limit(ContenderKey.OPERATIONS_MAX - known.size())
            .toList();
    if (unread.isEmpty()) {
      return ParkingFuture.completedFuture(known);
    }
    List<Op> reads =
        unread.stream().<Op>map(name -> Op.get(KeyRange.prefix(WaitNote.prefix(name)))).toList();
    var response = session.client().txn().then(reads).commit();
    return response
        .thenCompose(seen -> {
          for (int i = 0; i < unread.size(); i++) {
            var notes = seen.get(i).kvs().stream().map(kv -> WaitNote.decode(kv.value()));
            known.put(unread.get(i), notes.flatMap(Optional::stream).toList());
          }
          Stream<WaitNote> all = known.values().stream().flatMap(List::stream);
          return read(session, all.flatMap(note -> note.held().stream()), known);
        })
        .exceptionally(failure -> known);
  }
}
