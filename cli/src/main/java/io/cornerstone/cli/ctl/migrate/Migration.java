package io.cornerstone.cli.ctl.migrate;

import io.cornerstone.cli.ctl.run.Failure;
import io.cornerstone.cli.v2.tree.Layout;
import io.cornerstone.cli.v2.tree.Node;
import io.cornerstone.cli.v2.tree.NodePaths;
import io.cornerstone.client.Bytes;
import io.cornerstone.client.Client;
import io.cornerstone.client.IndeterminateException;
import io.cornerstone.client.kv.KeyValue;
import io.cornerstone.client.kv.PutOptions;
import io.cornerstone.client.lease.GrantResult;
import io.cornerstone.client.lease.LeaseId;
import io.cornerstone.client.txn.Compare;
import io.cornerstone.client.txn.Op;
import io.cornerstone.client.txn.Relation;
import io.cornerstone.client.txn.TxnResult;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.function.Consumer;
import java.util.function.LongSupplier;

/** Copies v2 keys to v3 keys, and compares them. Both can be repeated. Not thread-safe. */
public final class Migration {
  /** etcd's default for {@code --max-txn-ops}. */
  private static final int BATCH_KEYS_MAX = 128;

  /** Leaves room below etcd's default for {@code --max-request-bytes}, 1.5 MB. */
  private static final int BATCH_BYTES_MAX = 1 << 20;

  private static final int ATTEMPTS_MAX = 5;
  private static final int LISTED_MAX = 20;
  private static final int KEYS_PER_LINE = 10_000;

  private final V2Source source;
  private final Client client;
  private final Rules rules;
  private final LongSupplier nowMillis;
  private final Consumer<String> report;
  private long written;
  private long differences;

  /**
   * @param paths the clean paths of the subtrees to copy
   * @param prefix precedes the path in a v3 key
   * @param overwrites whether to replace v3 keys that differ
   */
  public record Rules(List<String> paths, String prefix, boolean overwrites) {}

  /** The expected v3 key. It expires when its v2 node or any parent directory expires. */
  private record ExpectedKey(Bytes key, Bytes value, long expiresMillis) {
    boolean matches(KeyValue found) {
      return found.value().equals(value) && found.lease().isNone() == (expiresMillis == Node.NEVER);
    }
  }

  public Migration(
      V2Source source,
      Client client,
      Rules rules,
      LongSupplier nowMillis,
      Consumer<String> report) {
    this.source = source;
    this.client = client;
    this.rules = rules;
    this.nowMillis = nowMillis;
    this.report = report;
  }

  /** Writes the keys that are missing, and if the rules allow it those that differ. */
  public void copy() {
    rules.paths().forEach(this::top); // A mistyped path ends the command before the first write.
    written = 0;
    long keys = new Walk("copying", this::copy).run();
    report.accept("copied: " + keys + " keys read, " + written + " written");
  }

  /** Reads both sides again, and returns the number of v3 keys that are missing or differ. */
  public long check() {
    differences = 0;
    long keys = new Walk("checking", this::check).run();
    report.accept("checked: " + keys + " keys, " + differences + " differ");
    return differences;
  }

  private Node top(String path) {
    return source
        .find(path)
        .orElseThrow(() ->
            new Failure(Failure.ERROR, "there is no v2 data at " + (path.isEmpty() ? "/" : path)));
  }

  private void copy(List<ExpectedKey> batch) {
    for (int attempt = 1; attempt <= ATTEMPTS_MAX; attempt++) {
      try {
        if (write(batch)) {
          return;
        }
      } catch (CompletionException e) {
        if (!(e.getCause() instanceof IndeterminateException) || attempt == ATTEMPTS_MAX) {
          throw e;
        }
      }
    }
    // Other clients keep changing these keys. The check reports them.
  }

  private boolean write(List<ExpectedKey> batch) {
    TxnResult existing = read(batch);
    List<Compare> unchanged = new ArrayList<>();
    List<ExpectedKey> needed = new ArrayList<>();
    for (int i = 0; i < batch.size(); i++) {
      ExpectedKey wanted = batch.get(i);
      Optional<KeyValue> found = existing.get(i).first();
      if (found.isEmpty() || (rules.overwrites() && !wanted.matches(found.get()))) {
        unchanged.add(
            Compare.modRevision(
                wanted.key(), Relation.EQUAL, found.map(KeyValue::modRevision).orElse(0L)));
        needed.add(wanted);
      }
    }
    boolean isDone =
        needed.isEmpty()
            || client.txn().when(unchanged).then(puts(needed)).commit().join().succeeded();
    written += isDone ? needed.size() : 0;
    return isDone;
  }

  /** Each key with a TTL gets a lease of its own, so that its owner can renew it alone. */
  private List<Op> puts(List<ExpectedKey> keys) {
    List<CompletableFuture<Op>> puts =
        keys.stream()
            .map(key ->
                lease(key)
                    .thenApply(lease ->
                        Op.put(key.key(), key.value(), PutOptions.DEFAULT.withLease(lease))))
            .toList();
    return puts.stream().map(CompletableFuture::join).toList();
  }

  private CompletableFuture<LeaseId> lease(ExpectedKey key) {
    if (key.expiresMillis() == Node.NEVER) {
      return CompletableFuture.completedFuture(LeaseId.NONE);
    }
    long seconds = Math.max(1, (key.expiresMillis() - nowMillis.getAsLong() + 999) / 1000);
    return client.leases().grant(Duration.ofSeconds(seconds)).thenApply(GrantResult::id);
  }

  private void check(List<ExpectedKey> batch) {
    TxnResult existing = read(batch);
    for (int i = 0; i < batch.size(); i++) {
      ExpectedKey wanted = batch.get(i);
      Optional<KeyValue> found = existing.get(i).first();
      boolean differs =
          found.filter(wanted::matches).isEmpty() && wanted.expiresMillis() > nowMillis.getAsLong();
      if (differs && ++differences <= LISTED_MAX) {
        report.accept((found.isEmpty() ? "missing: " : "different: ") + wanted.key().utf8());
      }
    }
  }

  private TxnResult read(List<ExpectedKey> batch) {
    return client
        .txn()
        .then(batch.stream().map(wanted -> Op.get(wanted.key())).toList())
        .commit()
        .join();
  }

  /** Passes all keys of the source to an action, in batches that fit into a transaction. */
  private final class Walk {
    private final String activity;
    private final Consumer<List<ExpectedKey>> action;
    private final List<ExpectedKey> batch = new ArrayList<>();
    private long batchBytes;
    private long keys;

    Walk(String activity, Consumer<List<ExpectedKey>> action) {
      this.activity = activity;
      this.action = action;
    }

    long run() {
      for (String path : rules.paths()) {
        visit(
            top(path),
            NodePaths.ancestors(path).stream()
                .flatMap(above -> source.find(above).stream())
                .mapToLong(Node::expiresMillis)
                .min()
                .orElse(Node.NEVER));
        flush(); // Paths may overlap, and a transaction must not put a key twice.
      }
      return keys;
    }

    private void visit(Node node, long inheritedMillis) {
      long expiresMillis = Math.min(inheritedMillis, node.expiresMillis());
      String value = node.value();
      String key = rules.prefix() + node.path();
      if (value == null) {
        source.forEachChild(node.path(), child -> visit(child, expiresMillis));
      } else if (key.startsWith(Layout.ROOT)) {
        throw new Failure(
            Failure.ERROR, "the key " + key + " is reserved for the v2 API; use another --prefix");
      } else if (expiresMillis > nowMillis.getAsLong()) {
        add(new ExpectedKey(Bytes.of(key), Bytes.of(value), expiresMillis));
      }
    }

    private void add(ExpectedKey wanted) {
      long bytes = 2L * wanted.key().size() + wanted.value().size();
      if (batch.size() == BATCH_KEYS_MAX || batchBytes + bytes > BATCH_BYTES_MAX) {
        flush();
      }
      batch.add(wanted);
      batchBytes += bytes;
      if (++keys % KEYS_PER_LINE == 0) {
        report.accept(activity + ": " + keys + " keys");
      }
    }

    private void flush() {
      if (!batch.isEmpty()) {
        action.accept(batch);
        batch.clear();
        batchBytes = 0;
      }
    }
  }
}
