package io.cornerstone.client.view;

import static java.util.Objects.requireNonNull;

import io.cornerstone.client.Bytes;
import io.cornerstone.client.Keyspace;
import io.cornerstone.client.kv.Kv;
import io.cornerstone.client.lease.Leases;
import io.cornerstone.client.txn.Txn;
import io.cornerstone.client.watch.Watch;
import java.util.concurrent.Executor;

/**
 * The keys that begin with a prefix, as a key space of their own. The prefix is added to all keys
 * in requests, and removed from all keys in results and events.
 *
 * <pre>{@code
 * Keyspace tenant = Namespace.of(client, "tenants/7/");
 * tenant.watch().prefix("").listen(event -> print(event.key())).created().join();
 * tenant.kv().put("color", "blue"); // Writes tenants/7/color. The watcher prints color.
 * }</pre>
 *
 * <p>Keys outside the prefix cannot be read, written, compared or watched, except by the
 * {@linkplain io.cornerstone.client.txn.Guard guard} of a transaction. A range without end ends
 * with the prefix. Revisions and leases are those of the whole cluster; {@code timeToLive} returns
 * only keys of the namespace. A compaction drops the history of all keys in the store.
 *
 * <p>One rule is stricter than for the whole store: a transaction that deletes a range without end
 * and puts a key in that range is refused with {@code DUPLICATE_KEY}. Servers do not detect this
 * for ranges without end, and a namespace has none.
 *
 * <p>Namespaces can be nested; their prefixes are concatenated. Thread-safe.
 */
public final class Namespace implements Keyspace {
  private final Keyspace keyspace;
  private final Prefix prefix;

  private Namespace(Keyspace keyspace, Prefix prefix) {
    this.keyspace = keyspace;
    this.prefix = prefix;
  }

  /** The keys that begin with a prefix. An empty prefix stands for all keys. */
  public static Namespace of(Keyspace keyspace, String prefix) {
    return of(keyspace, Bytes.of(requireNonNull(prefix, "prefix")));
  }

  /** The keys that begin with a prefix. An empty prefix stands for all keys. */
  public static Namespace of(Keyspace keyspace, Bytes prefix) {
    return new Namespace(
        requireNonNull(keyspace, "keyspace"), new Prefix(requireNonNull(prefix, "prefix")));
  }

  /** The prefix. */
  public Bytes prefix() {
    return prefix.prefix();
  }

  @Override
  public Kv kv() {
    return new PrefixedKv(keyspace.kv(), prefix);
  }

  @Override
  public Txn txn() {
    return new PrefixedTxn(keyspace.txn(), prefix);
  }

  @Override
  public Watch watch() {
    return PrefixedWatch.all(keyspace.watch(), prefix);
  }

  @Override
  public Leases leases() {
    return new PrefixedLeases(keyspace.leases(), prefix);
  }

  @Override
  public Executor callbackExecutor() {
    return keyspace.callbackExecutor();
  }
}
