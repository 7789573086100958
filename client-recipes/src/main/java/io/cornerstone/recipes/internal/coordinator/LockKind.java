package io.cornerstone.recipes.internal.coordinator;

import io.cornerstone.client.Bytes;
import io.cornerstone.client.EtcdException;
import io.cornerstone.client.KeyRange;
import io.cornerstone.client.kv.GetOptions;
import io.cornerstone.client.kv.KeyValue;
import io.cornerstone.client.txn.Op;
import io.cornerstone.client.txn.TxnResult;
import io.cornerstone.recipes.Hold;
import io.cornerstone.recipes.internal.Note;
import io.cornerstone.recipes.internal.contention.ContenderNames;
import io.cornerstone.recipes.lock.Mutex;
import io.cornerstone.recipes.lock.ReadWriteLock;
import io.cornerstone.recipes.lock.Semaphore;
import io.cornerstone.recipes.session.Session;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeoutException;
import java.util.function.Function;

/**
 * How a kind of lock is acquired in the cluster.
 *
 * @param title names the lock in errors
 * @param name of the recipe
 * @param prefixes where the keys of its contenders are
 * @param hasDescriptions whether the value of such a key describes its process
 */
public record LockKind(
    String title,
    String name,
    List<String> prefixes,
    boolean hasDescriptions,
    Function<Session, CompletableFuture<? extends Hold>> acquire,
    Function<Session, CompletableFuture<? extends Optional<? extends Hold>>> tryAcquire) {
  private static final Duration READ_TIMEOUT = Duration.ofSeconds(1);
  private static final GetOptions OLDEST =
      GetOptions.DEFAULT
          .withSort(GetOptions.SortTarget.CREATE_REVISION, GetOptions.SortOrder.ASCENDING)
          .withLimit(32);

  static LockKind mutex(String name, String instanceName) {
    return new LockKind(
        "lock " + name,
        name,
        List.of(name + "/"),
        true,
        session -> new Mutex(session, name, instanceName).acquire(),
        session -> new Mutex(session, name, instanceName).tryAcquire());
  }

  static LockKind read(String name) {
    return new LockKind(
        "read lock " + name,
        name,
        List.of(name + "/read/", name + "/write/"),
        false,
        session -> new ReadWriteLock(session, name).acquireRead(),
        session -> new ReadWriteLock(session, name).tryAcquireRead());
  }

  static LockKind write(String name) {
    return new LockKind(
        "write lock " + name,
        name,
        List.of(name + "/read/", name + "/write/"),
        false,
        session -> new ReadWriteLock(session, name).acquireWrite(),
        session -> new ReadWriteLock(session, name).tryAcquireWrite());
  }

  /** Takes {@code count} permits of a semaphore that has {@code permits}. */
  public static LockKind semaphore(String name, int permits, int count) {
    return new LockKind(
        "semaphore " + name,
        name,
        List.of(name + "/"),
        false,
        session -> new Semaphore(session, name, permits).acquire(count),
        session -> new Semaphore(session, name, permits).tryAcquire(count, Duration.ZERO));
  }

  /** The error for a wait that has timed out. Reads the holder if the cluster answers. */
  public TimeoutException late(Scope scope, Deadline deadline) throws InterruptedException {
    return new TimeoutException(
        title + " was not acquired within " + deadline.timeout() + ": " + obstacle(scope));
  }

  private String obstacle(Scope scope) throws InterruptedException {
    if (scope.sessions().current().isEmpty()) {
      return "there is no session with the cluster";
    }
    List<Op> reads =
        prefixes.stream().map(prefix -> Op.get(KeyRange.prefix(Bytes.of(prefix)), OLDEST)).toList();
    TxnResult found;
    try {
      found = Futures.get(scope.client().txn().then(reads).withTimeout(READ_TIMEOUT).commit());
    } catch (EtcdException e) {
      return "its holder cannot be read: " + e.getMessage();
    }
    KeyValue oldest = null;
    for (int i = 0; i < prefixes.size(); i++) {
      for (KeyValue kv : found.get(i).kvs()) {
        if (ContenderNames.isContender(Bytes.of(prefixes.get(i)), kv)
            && (oldest == null || kv.createRevision() < oldest.createRevision())) {
          oldest = kv;
        }
      }
    }
    if (oldest == null) {
      return "no holder was found afterwards";
    }
    String session = "session " + oldest.lease().hex();
    String description = hasDescriptions ? oldest.value().utf8() : "";
    if (description.isEmpty()) {
      description = instance(scope, oldest);
    }
    return "it is held by "
        + (description.isEmpty() ? session : description + " (" + session + ")");
  }

  /** What the note of a holder calls it; empty if there is none that this user may read. */
  private String instance(Scope scope, KeyValue holder) throws InterruptedException {
    String key = holder.key().utf8();
    Bytes note = Note.key(name, key.substring(key.lastIndexOf('/') + 1));
    try {
      return Futures.get(scope.client().kv().withTimeout(READ_TIMEOUT).get(note))
          .first()
          .filter(kv -> kv.modRevision() == holder.createRevision())
          .flatMap(kv -> Note.decode(kv.value()))
          .map(found -> found.identity().instance())
          .orElse("");
    } catch (EtcdException e) {
      return "";
    }
  }
}
