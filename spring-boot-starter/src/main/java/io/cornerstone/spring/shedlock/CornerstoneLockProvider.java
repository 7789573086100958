package io.cornerstone.spring.shedlock;

import static java.util.Objects.requireNonNull;

import io.cornerstone.client.Bytes;
import io.cornerstone.client.Client;
import io.cornerstone.client.EtcdException;
import io.cornerstone.client.IndeterminateException;
import io.cornerstone.client.kv.KeyValue;
import io.cornerstone.client.kv.PutOptions;
import io.cornerstone.client.lease.LeaseId;
import io.cornerstone.client.txn.Compare;
import io.cornerstone.client.txn.Op;
import io.cornerstone.client.txn.Relation;
import io.cornerstone.client.txn.Txn;
import io.cornerstone.client.txn.TxnResult;
import io.cornerstone.internal.text.Log;
import io.cornerstone.internal.text.Printable;
import io.cornerstone.spring.internal.Calls;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.LongSupplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import net.javacrumbs.shedlock.core.AbstractSimpleLock;
import net.javacrumbs.shedlock.core.ExtensibleLockProvider;
import net.javacrumbs.shedlock.core.LockConfiguration;
import net.javacrumbs.shedlock.core.SimpleLock;
import net.javacrumbs.shedlock.support.LockException;
import net.javacrumbs.shedlock.support.Utils;

/**
 * Keeps ShedLock's locks in the cluster. The starter provides one; create it yourself to wrap it,
 * for example in a {@code KeepAliveLockProvider}. Thread-safe.
 *
 * <p>A lock is a key whose value says how many milliseconds it lasts from its write. Each process
 * that writes or reads the key measures that time on its monotonic clock and then deletes the key,
 * so wall clocks have no effect. If no such process is left, the key ends with its lease, whose
 * time is rounded up to whole seconds. A lock does not depend on a session: as ShedLock specifies,
 * that of a dead process lasts for {@code lockAtMostFor}.
 */
public final class CornerstoneLockProvider implements ExtensibleLockProvider {
  private static final Log LOG = Log.of(CornerstoneLockProvider.class);

  private static final Pattern VALUE = Pattern.compile("(\\d{1,13})ms .*");

  /** A hundred years, which fit a lease and a count of nanoseconds. */
  private static final Duration TIME_MAX = Duration.ofDays(36_500);

  private final Client client;
  private final String prefix;
  private final LongSupplier nanos;
  private final Expiries expiries;

  /**
   * Creates a provider. Sends no request.
   *
   * @param prefix precedes the name of a lock in its key; the starter uses {@code shedlock/}
   */
  public CornerstoneLockProvider(Client client, String prefix) {
    this(client, prefix, System::nanoTime);
  }

  CornerstoneLockProvider(Client client, String prefix, LongSupplier nanos) {
    this.client = requireNonNull(client, "client");
    this.prefix = requireNonNull(prefix, "prefix");
    this.nanos = nanos;
    this.expiries = new Expiries(client, nanos);
  }

  /**
   * {@inheritDoc}
   *
   * @throws LockException if the cluster refuses, or does not answer within the call timeout
   */
  @Override
  public Optional<SimpleLock> lock(LockConfiguration configuration) {
    Bytes key = Bytes.of(prefix + configuration.getName());
    try {
      Optional<KeyValue> present = Calls.join(client.kv().get(key)).first();
      if (present.isPresent() && !deleteIfOverdue(present.get())) {
        return Optional.empty();
      }
      return acquire(key, Compare.missing(key), configuration, expiries::revokeEventually);
    } catch (EtcdException e) {
      throw new LockException(
          "cannot acquire the lock " + Printable.of(configuration.getName()), e);
    }
  }

  /** A key that no provider has written blocks the lock until its author deletes it. */
  private boolean deleteIfOverdue(KeyValue present) {
    Matcher value = VALUE.matcher(present.value().utf8());
    if (present.lease().isNone() || !value.matches()) {
      return false;
    }
    Duration time = bounded(Duration.ofMillis(Long.parseLong(value.group(1))));
    if (!expiries.isOverdue(expiries.observe(present, time))) {
      return false;
    }
    Calls.join(expiries.delete(present.key(), Expiries.unchanged(present)));
    return true;
  }

  private Optional<SimpleLock> acquire(
      Bytes key, Compare condition, LockConfiguration configuration, Consumer<LeaseId> inDoubt) {
    Duration time = bounded(configuration.getLockAtMostFor());
    return write(key, condition, time, inDoubt)
        .map(written -> new Held(configuration, written, expiries.observe(written, time)));
  }

  /**
   * Writes the key with a new lease; empty if the condition does not hold.
   *
   * @param inDoubt gets the lease if the write fails, since the key may have it then or later
   */
  private Optional<KeyValue> write(
      Bytes key, Compare condition, Duration time, Consumer<LeaseId> inDoubt) {
    long millis = Math.max(1, time.plusNanos(999_999).toMillis());
    LeaseId lease = Calls.join(client.leases().grant(Duration.ofMillis(millis))).id();
    Bytes value = Bytes.of(millis + "ms " + Utils.getHostname());
    Txn txn =
        client
            .txn()
            .when(condition)
            .then(Op.put(key, value, PutOptions.DEFAULT.withLease(lease)), Op.get(key))
            .otherwise(Op.get(key));
    TxnResult result;
    try {
      result = commit(txn);
    } catch (EtcdException e) {
      inDoubt.accept(lease);
      throw e;
    }
    Optional<KeyValue> written =
        result.get(result.succeeded() ? 1 : 0).first().filter(kv -> kv.lease().equals(lease));
    if (written.isEmpty()) {
      expiries.revokeEventually(lease);
    }
    return written;
  }

  /** After an unknown outcome, the lease of the key shows whether the first attempt was applied. */
  private static TxnResult commit(Txn txn) {
    try {
      return Calls.join(txn.commit());
    } catch (IndeterminateException e) {
      return Calls.join(txn.commit());
    }
  }

  private static Duration bounded(Duration time) {
    return time.compareTo(TIME_MAX) > 0 ? TIME_MAX : time;
  }

  /** A lock from its acquisition or extension on. */
  private final class Held extends AbstractSimpleLock {
    private final KeyValue written;
    private final Expiries.Expiry expiry;
    private final long sinceNanos = nanos.getAsLong();

    /**
     * The key is this lock's while it has one of these leases: that of the write, or of a later one
     * with an unknown outcome. Such a write moves the key only down the list. A create revision
     * would also fit an operator's value, and a successor's key in a restored cluster.
     */
    private final List<LeaseId> leases = new CopyOnWriteArrayList<>();

    Held(LockConfiguration configuration, KeyValue written, Expiries.Expiry expiry) {
      super(configuration);
      this.written = written;
      this.expiry = expiry;
      leases.add(written.lease());
    }

    private Stream<Compare> signsOfOwnership() {
      return leases.stream().map(lease -> Compare.lease(written.key(), Relation.EQUAL, lease));
    }

    /** Repeats a write under each sign of ownership, until one holds. */
    private <T> Optional<T> rewrite(Function<Compare, Optional<T>> write) {
      return signsOfOwnership().map(write).flatMap(Optional::stream).findFirst();
    }

    /** Deletes the key if it is still this lock's, and stops the writes that are on their way. */
    private void end() {
      expiries.forget(written);
      leases.forEach(expiries::revokeEventually);
    }

    @Override
    protected Optional<SimpleLock> doExtend(LockConfiguration next) {
      if (expiries.isOverdue(expiry)) {
        return Optional.empty();
      }
      try {
        Optional<SimpleLock> extended =
            rewrite(isOwn -> acquire(written.key(), isOwn, next, leases::add));
        end();
        return extended;
      } catch (EtcdException e) {
        throw new LockException("cannot extend the lock " + Printable.of(next.getName()), e);
      }
    }

    @Override
    protected void doUnlock() {
      Duration rest =
          bounded(lockConfiguration.getLockAtLeastFor()).minusNanos(nanos.getAsLong() - sinceNanos);
      long endNanos = nanos.getAsLong() + rest.toNanos();
      try {
        if (rest.isNegative() || rest.isZero()) {
          signsOfOwnership().forEach(isOwn -> Calls.join(expiries.delete(written.key(), isOwn)));
        } else {
          rewrite(isOwn -> write(written.key(), isOwn, rest, leases::add))
              .ifPresent(shortened -> expiries.observe(shortened, until(endNanos)));
        }
        end();
      } catch (EtcdException e) {
        LOG.warn(
            "the release of the lock {} continues in the background: {}",
            lockConfiguration.getName(),
            e.toString());
        Calls.after(until(endNanos), this::end);
      }
    }

    private Duration until(long endNanos) {
      return Duration.ofNanos(endNanos - nanos.getAsLong());
    }
  }
}
