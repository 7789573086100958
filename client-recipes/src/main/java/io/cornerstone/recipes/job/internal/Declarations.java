package io.cornerstone.recipes.job.internal;

import io.cornerstone.client.Bytes;
import io.cornerstone.client.kv.PutOptions;
import io.cornerstone.client.txn.Op;
import io.cornerstone.client.txn.Txn;
import io.cornerstone.internal.environment.Environment;
import io.cornerstone.internal.environment.JobClock;
import io.cornerstone.internal.environment.ParkingFuture;
import io.cornerstone.protocol.EtcdError;
import io.cornerstone.recipes.internal.layout.JobKeys;
import io.cornerstone.recipes.internal.plumbing.Backoff;
import io.cornerstone.recipes.internal.plumbing.Failures;
import io.cornerstone.recipes.internal.plumbing.Retry;
import io.cornerstone.recipes.internal.plumbing.SerialExecutor;
import io.cornerstone.recipes.job.internal.layout.Declaration;
import io.cornerstone.recipes.session.Session;
import io.cornerstone.recipes.session.internal.SessionAccess;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Keeps the {@link Declaration}s of one instance in the cluster. It writes them in batches, one
 * request at a time, and again for each session. Only the steps of the scheduler may call it.
 */
final class Declarations {
  /** A batch has half of the operations that a server allows in a transaction by default. */
  private static final int BATCH_MAX = 64;

  private final SerialExecutor steps;
  private final Consumer<Throwable> onRefused;
  private final Backoff refusals;
  private final Map<String, Declaration> wanted = new LinkedHashMap<>();
  private final Map<String, Long> firstRevisions = new HashMap<>();

  /** The keys of these jobs must still be put or deleted. */
  private final Set<String> unwritten = new LinkedHashSet<>();

  private final List<CompletableFuture<Void>> waiting = new ArrayList<>();
  private @Nullable Session session;

  /** This is true during a request, and during the pause after a refusal. */
  private boolean isWriting;

  Declarations(Environment environment, SerialExecutor steps, Consumer<Throwable> onRefused) {
    this.steps = steps;
    this.onRefused = onRefused;
    this.refusals = new Backoff(environment, Duration.ofSeconds(1), Duration.ofSeconds(30));
  }

  void add(String name, Declaration declaration) {
    wanted.put(name, declaration);
    write(name);
  }

  /** Changes the {@link Declaration#awaitedRun} of a job, if it is still declared. */
  void setAwaitedRun(String name, long run) {
    Declaration own = wanted.get(name);
    if (own != null && own.awaitedRun() != run) {
      add(name, own.awaiting(run));
    }
  }

  /**
   * Removes a declaration. The result completes when the key is gone, or as soon as the deletion
   * cannot be sent, because there is no session or the cluster refuses it.
   */
  CompletableFuture<Void> remove(String name) {
    CompletableFuture<Void> removed = new ParkingFuture<>();
    if (wanted.remove(name) != null) {
      unwritten.add(name);
    }
    firstRevisions.remove(name);
    waiting.add(removed);
    flush();
    return removed;
  }

  /** Removes all declarations, so that other instances do not wait for this one to run a job. */
  void removeAll() {
    unwritten.addAll(wanted.keySet());
    wanted.clear();
    flush();
  }

  void onSession(Session next) {
    if (next.equals(session)) {
      return;
    }
    session = next;
    Instant now = JobClock.now(next.client());
    wanted.replaceAll((name, own) ->
        new Declaration(
            own.application(),
            own.instance(),
            own.schedule(),
            now,
            firstRevisions.getOrDefault(name, 0L),
            own.awaitedRun(),
            false));
    unwritten.clear();
    unwritten.addAll(wanted.keySet());
    flush();
  }

  /** Corrects a key that was deleted by hand, or changed by a delayed request. */
  void onChanged(String name, Bytes key, Optional<Bytes> value) {
    if (session != null
        && key.equals(JobKeys.named(name).instance(session.leaseId()))
        && !value.equals(valueOf(name))) {
      write(name);
    }
  }

  private Optional<Bytes> valueOf(String name) {
    return Optional.ofNullable(wanted.get(name)).map(Declaration::encode);
  }

  private void write(String name) {
    unwritten.add(name);
    flush();
  }

  private void flush() {
    Session current = session;
    if (isWriting) {
      return;
    }
    if (current == null || current.state().isFinal() || unwritten.isEmpty()) {
      releaseWaiting();
      return;
    }
    List<String> names = unwritten.stream().limit(BATCH_MAX).toList();
    names.forEach(unwritten::remove);
    Txn txn = current.client().txn().then(names.stream().map(name -> op(name, current)).toList());
    isWriting = true;
    steps.whenDone(
        Retry.untilAnswered(current.client(), txn::commit, failure -> current.state().isFinal()),
        written -> {
          names.stream()
              .filter(wanted::containsKey)
              .forEach(name -> firstRevisions.putIfAbsent(name, written.revision()));
          refusals.reset();
          resume();
        },
        failure -> failed(current, names, failure));
  }

  private Op op(String name, Session current) {
    Bytes key = JobKeys.named(name).instance(current.leaseId());
    return valueOf(name)
        .<Op>map(value -> Op.put(key, value, PutOptions.DEFAULT.withLease(current.leaseId())))
        .orElseGet(() -> Op.delete(key));
  }

  private void failed(Session used, List<String> names, Throwable failure) {
    if (Failures.is(failure, EtcdError.LEASE_NOT_FOUND)) {
      SessionAccess.get().leaseIsGone(used);
    }
    if (used.state().isFinal() || Failures.isClientClosed(failure)) {
      resume(); // The next session writes all keys.
      return;
    }
    onRefused.accept(failure);
    unwritten.addAll(names);
    releaseWaiting();
    steps.schedule(refusals.next(), this::resume);
  }

  private void resume() {
    isWriting = false;
    flush();
  }

  private void releaseWaiting() {
    waiting.forEach(removed -> steps.deliver(() -> removed.complete(null)));
    waiting.clear();
  }
}
