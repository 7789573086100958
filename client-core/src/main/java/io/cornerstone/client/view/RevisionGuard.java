package io.cornerstone.client.view;

import static java.util.Objects.requireNonNull;

import io.cornerstone.client.KeyRange;
import io.cornerstone.client.Keyspace;
import io.cornerstone.client.internal.callback.Redirect;
import io.cornerstone.client.kv.GetOptions;
import io.cornerstone.client.kv.Kv;
import io.cornerstone.client.kv.PutAllException;
import io.cornerstone.client.lease.Leases;
import io.cornerstone.client.txn.Op;
import io.cornerstone.client.txn.Txn;
import io.cornerstone.client.watch.Watch;
import io.cornerstone.internal.text.Durations;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * A key space with monotonic serializable reads: no read returns an older state than a previous
 * one, whichever member answers.
 *
 * <p>Serializable reads are cheap for the cluster, but a member that lags behind may answer them.
 * The guard stores the highest revision that it has seen. It discards results with a lower revision
 * and sends the read again, which goes to the next endpoint. When all attempts are used, the read
 * fails with {@link StaleReadException}. A timeout applies to each attempt, not to their sum.
 * Linearizable reads need no guard.
 *
 * <pre>{@code
 * Keyspace ordered = RevisionGuard.ordered(client);
 * GetOptions cheap = GetOptions.DEFAULT.withSerializable();
 * ordered.kv().get(key, cheap).join();
 * ordered.kv().get(key, cheap).join(); // Not older than the previous result.
 * }</pre>
 *
 * <p>Writes, and reads at a given revision, are not affected. A write of unknown outcome has no
 * revision, so later reads may or may not see it. Watches and leases are those of the underlying
 * key space. Thread-safe.
 *
 * <p>If the cluster was restored from a backup, no member reaches the seen revision. So a read that
 * has used all attempts asks the cluster once with a linearizable request. If the cluster is behind
 * a revision that it has reported to this guard, the guard starts again from there.
 */
public final class RevisionGuard implements Keyspace {
  private static final int ATTEMPTS_DEFAULT = 8;
  private static final Duration PAUSE_DEFAULT = Duration.ofMillis(20);

  private static final Duration CONFIRMATION_TIMEOUT = Duration.ofSeconds(2);

  private final Keyspace keyspace;
  private final boolean learnsFromReads;
  private final int attemptsMax;
  private final Duration pause;
  private final SeenRevision seen;

  private RevisionGuard(
      Keyspace keyspace,
      boolean learnsFromReads,
      int attemptsMax,
      Duration pause,
      SeenRevision seen) {
    this.keyspace = keyspace;
    this.learnsFromReads = learnsFromReads;
    this.attemptsMax = attemptsMax;
    this.pause = pause;
    this.seen = seen;
  }

  /** Each read sees at least the state of all earlier reads and writes: monotonic reads. */
  public static RevisionGuard ordered(Keyspace keyspace) {
    return new RevisionGuard(
        requireNonNull(keyspace, "keyspace"),
        true,
        ATTEMPTS_DEFAULT,
        PAUSE_DEFAULT,
        new SeenRevision());
  }

  /** Each read sees at least all earlier writes. A read may return less than an earlier read. */
  public static RevisionGuard readYourWrites(Keyspace keyspace) {
    return new RevisionGuard(
        requireNonNull(keyspace, "keyspace"),
        false,
        ATTEMPTS_DEFAULT,
        PAUSE_DEFAULT,
        new SeenRevision());
  }

  /**
   * Changes how reads are repeated. The new guard shares the seen revision with this one.
   *
   * @param attemptsMax how often a read is sent; default 8
   * @param pause the pause between two attempts; default 20 ms
   * @throws IllegalArgumentException if there is no attempt or the pause is negative
   */
  public RevisionGuard withRetries(int attemptsMax, Duration pause) {
    if (requireNonNull(pause, "pause").isNegative() || attemptsMax < 1) {
      throw new IllegalArgumentException(
          "attemptsMax must be positive and pause not negative: "
              + attemptsMax
              + ", "
              + Durations.text(pause));
    }
    return new RevisionGuard(keyspace, learnsFromReads, attemptsMax, pause, seen);
  }

  /** The highest revision that was seen; 0 if there is none. */
  public long seenRevision() {
    return seen.highest();
  }

  /** Adds a revision from another source, for example from another process. */
  public void sawRevision(long revision) {
    seen.add(revision);
  }

  @Override
  public Kv kv() {
    return new GuardedKv(keyspace.kv(), this);
  }

  @Override
  public Txn txn() {
    return new GuardedTxn(keyspace.txn(), this, true, null);
  }

  @Override
  public Watch watch() {
    return keyspace.watch();
  }

  @Override
  public Leases leases() {
    return keyspace.leases();
  }

  @Override
  public Executor callbackExecutor() {
    return keyspace.callbackExecutor();
  }

  <T> CompletableFuture<T> write(Supplier<CompletableFuture<T>> call, Revisioned<T> revision) {
    long floor = seen.received();
    return MappedFuture.of(
        call.get(),
        answer -> {
          seen.addCurrent(revision.of(answer), floor);
          return answer;
        },
        failure -> {
          if (failure instanceof PutAllException partial) {
            seen.addCurrent(partial.revision(), floor);
          }
        });
  }

  /**
   * Sends a read until its revision is high enough.
   *
   * @param range keys that it reads; null if there are none
   */
  <T> CompletableFuture<T> read(Read<T> read, Revisioned<T> revision, @Nullable KeyRange range) {
    return new GuardedRead<>(this, read, revision, range).start();
  }

  /** The highest revision in a response. */
  long receivedRevision() {
    return seen.received();
  }

  /** Whether the cluster is behind a revision that it has reported. If so, drops that revision. */
  CompletableFuture<Boolean> isRestored(KeyRange readable, long received) {
    return keyspace
        .txn()
        .withTimeout(CONFIRMATION_TIMEOUT)
        .then(Op.get(readable, GetOptions.DEFAULT.withCountOnly()))
        .commit()
        .handle((current, failure) -> {
          boolean isBehind = failure == null && current.revision() < received;
          if (isBehind) {
            seen.addCurrent(current.revision(), received);
          }
          return isBehind;
        });
  }

  int attemptsMax() {
    return attemptsMax;
  }

  Executor pausing() {
    return Redirect.delayed(pause, callbackExecutor());
  }

  void sawRead(long revision) {
    if (learnsFromReads) {
      seen.addReceived(revision);
    }
  }

  /** Sends a read; called once per attempt. */
  @FunctionalInterface
  interface Read<T> {
    CompletableFuture<T> send();
  }

  /** Returns the revision of a result. */
  @FunctionalInterface
  interface Revisioned<T> {
    long of(T answer);
  }
}
