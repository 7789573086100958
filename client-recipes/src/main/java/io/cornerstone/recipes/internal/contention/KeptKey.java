package io.cornerstone.recipes.internal.contention;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import io.cornerstone.client.Bytes;
import io.cornerstone.client.Client;
import io.cornerstone.recipes.HoldLostException;
import io.cornerstone.recipes.internal.Blocking;
import io.cornerstone.recipes.internal.Delays;
import io.cornerstone.recipes.internal.Retry;
import io.cornerstone.recipes.internal.Slot;
import io.cornerstone.recipes.session.Session;
import io.cornerstone.recipes.session.SessionKeeper;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps a key in the cluster until it is closed: creates it in each session of a {@link
 * SessionKeeper}, and again if it is deleted. Its value can change.
 */
public final class KeptKey implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(KeptKey.class);

  /** Between two attempts that the cluster refuses. */
  private static final Duration REFUSAL_PAUSE = Duration.ofSeconds(5);

  private final Client client;
  private final Bytes prefix;
  private final Slot sessions = new Slot();
  private final CompletableFuture<Void> created = new CompletableFuture<>();

  /** Updates that are not written yet. */
  private final Queue<CompletableFuture<Void>> updates = new ConcurrentLinkedQueue<>();

  private volatile Bytes value;
  private volatile @Nullable OwnedKey last; // The current or the last key.

  /** The last attempt to create the key; empty if it failed and left nothing. */
  private volatile CompletableFuture<Optional<OwnedKey>> lastCreation =
      CompletableFuture.completedFuture(Optional.empty());

  private volatile boolean isClosed;

  private KeptKey(Client client, Bytes prefix, Bytes value) {
    this.client = client;
    this.prefix = prefix;
    this.value = value;
  }

  /** Creates the key, with a name of its own under the prefix, and keeps it until it is closed. */
  public static KeptKey start(SessionKeeper sessions, Bytes prefix, Bytes value) {
    KeptKey kept = new KeptKey(sessions.client(), prefix, value);
    kept.sessions.put(sessions.onSession(kept::create));
    return kept;
  }

  /** Completes when the key exists for the first time; is cancelled if it is closed before. */
  public CompletableFuture<Void> created() {
    return created.copy();
  }

  private void create(Session session) {
    if (session.state().isFinal()) {
      return; // Continues with the next session of the keeper.
    }
    CompletableFuture<Optional<OwnedKey>> creation = new CompletableFuture<>();
    lastCreation = creation; // Before the check: a close that is not seen here waits for it.
    if (isClosed) {
      creation.complete(Optional.empty());
      return;
    }
    ContenderKey place = new ContenderKey(session, prefix, value);
    var unused =
        place
            .enter(List.of(), failure -> isOver(session))
            .whenComplete(
                (entered, failure) -> {
                  if (failure == null) {
                    OwnedKey owned = new OwnedKey(place, ContenderKey.createRevision(entered));
                    creation.complete(Optional.of(owned));
                    created(session, owned);
                  } else {
                    var unusedEnd =
                        place.abandon().thenRun(() -> creation.complete(Optional.empty()));
                    failed(session, failure);
                  }
                });
  }

  private boolean isOver(Session session) {
    return isClosed || session.state().isFinal();
  }

  private void created(Session session, OwnedKey owned) {
    last = owned;
    if (isClosed) {
      return; // The close releases the key.
    }
    var unused = owned.over().thenRun(() -> create(session));
    write(owned); // The value may have changed meanwhile.
    created.complete(null);
  }

  private void failed(Session session, Throwable failure) {
    if (isOver(session)) {
      return;
    }
    LOG.warn("the cluster refuses to create a key; trying again", failure);
    Delays.after(REFUSAL_PAUSE, session.client().callbackExecutor()).execute(() -> create(session));
  }

  /**
   * Changes the value. Completes when the cluster has stored it or a later one; fails if the
   * cluster refuses it, or the key is closed before.
   */
  @CanIgnoreReturnValue
  public CompletableFuture<Void> update(Bytes newValue) {
    CompletableFuture<Void> stored = new CompletableFuture<>();
    value = newValue;
    updates.add(stored);
    OwnedKey owned = last;
    if (isClosed) {
      cancelUpdates();
    } else if (owned != null) {
      write(owned);
    }
    return stored;
  }

  private void cancelUpdates() {
    for (var update = updates.poll(); update != null; update = updates.poll()) {
      update.cancel(false);
    }
  }

  private void write(OwnedKey owned) {
    List<CompletableFuture<Void>> covered = new ArrayList<>();
    for (var next = updates.poll(); next != null; next = updates.poll()) {
      covered.add(next);
    }
    if (covered.isEmpty()) {
      return;
    }
    var unused =
        owned
            .write(value)
            .whenComplete(
                (written, failure) -> {
                  if (failure == null) {
                    covered.forEach(update -> update.complete(null));
                  } else if (Retry.unwrap(failure) instanceof HoldLostException) {
                    updates.addAll(covered); // The next key takes the value over.
                    rewrite(owned);
                  } else {
                    covered.forEach(update -> update.completeExceptionally(failure));
                  }
                });
  }

  /** Writes to the next key if it exists already. */
  private void rewrite(OwnedKey lost) {
    OwnedKey owned = last;
    if (isClosed) {
      cancelUpdates();
    } else if (owned != null && owned != lost) {
      write(owned);
    }
  }

  /** Deletes the key permanently. Completes when the cluster has done so. */
  @CanIgnoreReturnValue
  public CompletableFuture<Void> closeAsync() {
    isClosed = true;
    sessions.close();
    created.cancel(false);
    cancelUpdates();
    return lastCreation.thenCompose(
        owned ->
            owned
                .map(key -> key.release().<Void>thenApply(outcome -> null))
                .orElse(CompletableFuture.completedFuture(null)));
  }

  /** As {@link #closeAsync}, and waits for it, at most as long as the client's call timeout. */
  @Override
  public void close() {
    Blocking.awaitEnd(client, closeAsync());
  }
}
