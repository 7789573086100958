package io.cornerstone.recipes.lock;

import io.cornerstone.client.Bytes;
import io.cornerstone.client.kv.KeyValue;
import io.cornerstone.recipes.ContenderStatus;
import io.cornerstone.recipes.Hold;
import io.cornerstone.recipes.internal.contention.Acquirer;
import io.cornerstone.recipes.internal.ephemeral.ContenderList;
import io.cornerstone.recipes.internal.ephemeral.QueueRule;
import io.cornerstone.recipes.internal.hold.OwnedKey;
import io.cornerstone.recipes.internal.hold.ScopedCall;
import io.cornerstone.recipes.internal.layout.KeyParts;
import io.cornerstone.recipes.internal.layout.RecipeKind;
import io.cornerstone.recipes.internal.layout.Subject;
import io.cornerstone.recipes.internal.plumbing.Arguments;
import io.cornerstone.recipes.session.Session;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * A fair lock for any number of processes. Either several readers or one writer hold it.
 *
 * <pre>{@code
 * ReadWriteLock lock = new ReadWriteLock(session, "locks/catalog");
 * try (Hold reading = lock.acquireRead().join()) {
 *   ...
 * }
 * }</pre>
 *
 * <p>A reader waits for all earlier writers. A writer waits for all earlier readers and writers.
 * Neither can starve the other. A writer can {@linkplain WriteHold#downgrade become a reader}. A
 * reader cannot become a writer, because two readers that tried this would wait for each other
 * forever. It must release the lock and then acquire it for writing.
 *
 * <p>Only the {@linkplain Hold#fencingToken token} of a writer is a fencing token. That of a reader
 * is its position in the queue: readers with different tokens hold the lock at the same time.
 *
 * <p>The lock is not reentrant. The contenders of lock {@code a} are keys under {@code a/read/} and
 * {@code a/write/}; the lock does not exclude holders of a {@link Mutex} named {@code a}. For
 * threads, failures and cancelling see {@link Mutex}.
 */
public final class ReadWriteLock {
  private final Session session;
  private final String name;
  private final Acquirer<Hold> readers;
  private final Acquirer<WriteHold> writers;

  /**
   * Creates a lock object for a session. Sends no request.
   *
   * @param name what contenders agree on; not empty
   */
  public ReadWriteLock(Session session, String name) {
    this.session = Objects.requireNonNull(session, "session");
    this.name = Arguments.requireName(name);
    Bytes prefix = Bytes.of(name + "/");
    Bytes reads = prefix.concat(Bytes.of(KeyParts.READ));
    Bytes writes = prefix.concat(Bytes.of(KeyParts.WRITE));
    Optional<Subject> subject = Optional.of(new Subject(RecipeKind.READ_WRITE_LOCK, name));
    this.readers =
        new Acquirer<>(session, new ReaderRule(reads, List.of(writes), subject), OwnedKey::new);
    this.writers =
        new Acquirer<>(
            session, new WriterRule(List.of(reads, writes), writes, subject), DowngradableKey::new);
  }

  /** Waits for all earlier writers to release the lock; see {@link Mutex#acquire()}. */
  public CompletableFuture<Hold> acquireRead() {
    return readers.acquire();
  }

  /** Waits for a limited time; see {@link Mutex#acquire(Duration)}. */
  public CompletableFuture<Hold> acquireRead(Duration timeout) {
    return readers.acquire(timeout);
  }

  /**
   * Runs asynchronous work under the read lock, and then releases it; see {@link Mutex#callAsync}.
   */
  public <T extends @Nullable Object> CompletableFuture<T> callReadAsync(
      Duration wait, Function<? super Hold, ? extends CompletionStage<T>> work) {
    return ScopedCall.start(() -> acquireRead(wait), work);
  }

  /**
   * Acquires the lock for reading if no writer holds it or waits for it; see {@link
   * Mutex#tryAcquire}.
   */
  public CompletableFuture<Optional<Hold>> tryAcquireRead() {
    return readers.tryAcquire();
  }

  /** Waits for all earlier readers and writers to release the lock; see {@link Mutex#acquire()}. */
  public CompletableFuture<WriteHold> acquireWrite() {
    return writers.acquire();
  }

  /** Waits for a limited time; see {@link Mutex#acquire(Duration)}. */
  public CompletableFuture<WriteHold> acquireWrite(Duration timeout) {
    return writers.acquire(timeout);
  }

  /**
   * Runs asynchronous work under the write lock, and then releases it; see {@link Mutex#callAsync}.
   * To downgrade the lock, use {@link #acquireWrite(Duration)} instead.
   */
  public <T extends @Nullable Object> CompletableFuture<T> callWriteAsync(
      Duration wait, Function<? super Hold, ? extends CompletionStage<T>> work) {
    return ScopedCall.start(() -> acquireWrite(wait), work);
  }

  /**
   * Acquires the lock for writing if no other contender holds it or waits for it; see {@link
   * Mutex#tryAcquire}.
   */
  public CompletableFuture<Optional<WriteHold>> tryAcquireWrite() {
    return writers.tryAcquire();
  }

  /** Reads the holders and the waiters of both sides, oldest first. Writes nothing. */
  public CompletableFuture<List<ContenderStatus>> contenders() {
    return ContenderList.read(session.client(), RecipeKind.READ_WRITE_LOCK, name);
  }

  /** A reader waits for older writers, except those that have become readers. */
  private record ReaderRule(Bytes ownPrefix, List<Bytes> rivalPrefixes, Optional<Subject> subject)
      implements QueueRule {
    @Override
    public boolean isRival(KeyValue kv) {
      return QueueRule.super.isRival(kv) && !kv.value().equals(DowngradableKey.DOWNGRADED);
    }

    @Override
    public boolean readsValues() {
      return true;
    }
  }

  /** A writer waits for all older contenders. */
  private record WriterRule(List<Bytes> rivalPrefixes, Bytes ownPrefix, Optional<Subject> subject)
      implements QueueRule {}
}
