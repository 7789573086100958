package io.cornerstone.testkit.history.client;

import io.cornerstone.client.Bytes;
import io.cornerstone.client.KeyRange;
import io.cornerstone.client.kv.DeleteResult;
import io.cornerstone.client.kv.GetOptions;
import io.cornerstone.client.kv.GetResult;
import io.cornerstone.client.kv.KeyValue;
import io.cornerstone.client.kv.PutOptions;
import io.cornerstone.client.kv.PutResult;
import io.cornerstone.client.lease.LeaseId;
import io.cornerstone.client.txn.Compare;
import io.cornerstone.client.txn.Op;
import io.cornerstone.client.txn.Relation;
import io.cornerstone.client.txn.TxnResult;
import io.cornerstone.testkit.history.Step;
import io.cornerstone.testkit.history.client.KvState.Slot;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Applies one operation to a {@link KvState}, and compares its result with it. */
final class KvReplay {
  private final KeyMap<Slot> before;
  private final long revision;
  private final List<KeyRange> deletes;
  private KeyMap<Slot> keys;
  private @Nullable String objection; // The first contradiction.

  /**
   * @param revision the revision of the result
   */
  KvReplay(KvState state, long revision) {
    this.before = state.keys();
    this.revision = revision;
    this.deletes = new ArrayList<>(state.deletes());
    this.keys = before;
  }

  /** The step after all operations. */
  Step<KvState> step(long written) {
    return objection == null
        ? Step.to(new KvState(keys, List.copyOf(deletes), written))
        : Step.impossible(objection);
  }

  /** Applies an operation of unknown outcome: it may take effect from now on. */
  void begin(Op operation) {
    switch (operation) {
      case Op.Put put -> {
        Slot slot = slot(put.key());
        List<Op.Put> pending = new ArrayList<>(slot.pending());
        pending.add(put);
        set(put.key(), new Slot(slot.isKnown(), slot.kv(), slot.since(), pending));
      }
      case Op.Delete delete -> deletes.add(delete.range());
      case Op.Nested txn -> {
        txn.then().forEach(this::begin);
        txn.otherwise().forEach(this::begin);
      }
      case Op.Get _ -> {}
    }
  }

  /** Applies an operation with its result. */
  void run(Op operation, @Nullable Object result) {
    switch (operation) {
      case Op.Get get when result instanceof GetResult found -> get(get, found);
      case Op.Put put when result instanceof PutResult done -> put(put, done);
      case Op.Delete delete when result instanceof DeleteResult done ->
          delete(delete.range(), delete.options().prevKv(), done);
      case Op.Nested txn when result instanceof TxnResult done -> txn(txn, done);
      case Op.Get _, Op.Put _, Op.Delete _, Op.Nested _ ->
          throw new IllegalArgumentException("not a result of " + operation + ": " + result);
    }
  }

  private void get(Op.Get get, GetResult found) {
    if (!isWhole(get.options())) {
      return;
    }
    List<KeyValue> kvs = found.kvs();
    Bytes last = found.more() && !kvs.isEmpty() ? kvs.getLast().key() : null;
    show(get.range(), last, kvs);
  }

  /** Whether a get returns the newest versions of all keys, up to a limit. */
  private static boolean isWhole(GetOptions options) {
    return options.revision() == 0
        && !options.keysOnly()
        && !options.countOnly()
        && options.minModRevision() == 0
        && options.maxModRevision() == 0
        && options.minCreateRevision() == 0
        && options.maxCreateRevision() == 0
        && options.sortTarget() == GetOptions.SortTarget.KEY
        && options.sortOrder() != GetOptions.SortOrder.DESCENDING;
  }

  /** A result has shown these keys, and no others in the range up to the last one. */
  private void show(KeyRange range, @Nullable Bytes last, List<KeyValue> kvs) {
    Map<Bytes, KeyValue> found = new LinkedHashMap<>();
    kvs.forEach(kv -> found.put(kv.key(), kv));
    if (range.isSingle()) {
      show(range.key(), found.get(range.key()));
      return;
    }
    keys.forEach((key, slot) -> {
      if (range.contains(key) && (last == null || key.compareTo(last) <= 0)) {
        show(key, found.remove(key));
      }
    });
    found.forEach(this::show);
  }

  /** A result has shown the content of a key. */
  private void show(Bytes key, @Nullable KeyValue found) {
    Slot slot = slot(key);
    KeyValue kv = slot.kv();
    if (!slot.isKnown() || isSame(kv, found) || (found == null && mayVanish(key, slot))) {
      set(key, slot.shown(found, revision));
      return;
    }
    int cause = found == null ? -1 : cause(slot, found);
    if (found == null || cause < 0) {
      object(KvText.content(key, kv));
      return;
    }
    List<Op.Put> pending = new ArrayList<>(slot.pending());
    pending.remove(cause);
    set(key, new Slot(true, found, revision, pending));
  }

  private static boolean isSame(@Nullable KeyValue known, @Nullable KeyValue found) {
    if (known == null || found == null) {
      return known == found;
    }
    return known.modRevision() == found.modRevision()
        && known.value().equals(found.value())
        && (known.version() == 0 || known.version() == found.version())
        && (known.createRevision() == 0 || known.createRevision() == found.createRevision());
  }

  /**
   * The index of a pending put that can have written a version; -1 if there is none. Puts that keep
   * the value can explain any later version, so they are used last.
   */
  private static int cause(Slot slot, KeyValue found) {
    int last = -1;
    for (int i = 0; i < slot.pending().size() && found.modRevision() > slot.since(); i++) {
      Op.Put put = slot.pending().get(i);
      PutOptions options = put.options();
      if (!options.ignoreLease() && !options.lease().equals(found.lease())) {
        continue;
      }
      if (options.ignoreValue()) {
        last = i;
      } else if (put.value().equals(found.value())) {
        return i;
      }
    }
    return last;
  }

  /** Whether a key can be deleted without an acknowledged delete. */
  private boolean mayVanish(Bytes key, Slot slot) {
    KeyValue kv = slot.kv();
    return (kv != null && !kv.lease().isNone())
        || slot.pending().stream().anyMatch(put -> !put.options().lease().isNone())
        || deletes.stream().anyMatch(range -> range.contains(key));
  }

  /** Whether the content of a key is certain, although no result shows it. */
  private boolean isCertain(Bytes key, Slot slot) {
    return slot.isKnown() && slot.pending().isEmpty() && !mayVanish(key, slot);
  }

  private void put(Op.Put put, PutResult done) {
    PutOptions options = put.options();
    if (options.prevKv()) {
      show(put.key(), done.prevKv().orElse(null));
    }
    Slot slot = slot(put.key());
    KeyValue old = slot.kv();
    boolean isCertain = options.prevKv() || isCertain(put.key(), slot);
    if (!isCertain && (options.ignoreValue() || options.ignoreLease())) {
      set(put.key(), new Slot(false, null, revision, slot.pending()));
      return;
    }
    Bytes value = options.ignoreValue() && old != null ? old.value() : put.value();
    LeaseId lease = options.ignoreLease() && old != null ? old.lease() : options.lease();
    long created = old == null ? revision : old.createRevision();
    long version = old == null ? 1 : old.version() == 0 ? 0 : old.version() + 1;
    KeyValue kv =
        new KeyValue(
            put.key(), value, isCertain ? created : 0, revision, isCertain ? version : 0, lease);
    set(put.key(), slot.shown(kv, revision));
  }

  private void delete(KeyRange range, boolean isShown, DeleteResult done) {
    if (isShown || done.deleted() == 0) {
      show(range, null, done.prevKvs());
    } else if (range.isSingle()) {
      Slot slot = slot(range.key());
      if (slot.kv() == null && isCertain(range.key(), slot)) {
        object(KvText.content(range.key(), null));
      }
      set(range.key(), slot.shown(null, revision));
    }
    if (done.deleted() > 0) {
      keys.forEach((key, slot) -> {
        if (range.contains(key)) {
          set(key, slot.shown(null, revision));
        }
      });
    }
  }

  private void txn(Op.Nested txn, TxnResult done) {
    boolean isPossible =
        done.succeeded()
            ? txn.compares().stream().allMatch(compare -> mayBe(compare, true))
            : txn.compares().stream().anyMatch(compare -> mayBe(compare, false));
    if (!isPossible) {
      object(done.succeeded() ? "a condition does not hold" : "all conditions hold");
    }
    List<Op> branch = done.succeeded() ? txn.then() : txn.otherwise();
    for (int i = 0; i < done.results().size(); i++) {
      run(branch.get(i), Results.of(done.results().get(i)));
    }
  }

  /** Whether a condition may have had this value before the operation. */
  private boolean mayBe(Compare compare, boolean value) {
    if (!compare.range().isSingle() || compare instanceof Compare.Absolute) {
      return true; // Keys that no call has used may be in the range, or have another prefix.
    }
    Bytes key = compare.range().key();
    Slot slot = before.get(key);
    if (slot == null || !isCertain(key, slot)) {
      return true;
    }
    KeyValue kv = slot.kv();
    return (kv != null && kv.version() == 0) || holds(compare, kv) == value;
  }

  private static boolean holds(Compare compare, @Nullable KeyValue kv) {
    Relation relation = compare.relation();
    return switch (compare) {
      case Compare.Value(_, _, Bytes value) ->
          kv != null && matches(kv.value().compareTo(value), relation);
      case Compare.Version(_, _, long version) ->
          matches(kv == null ? 0 : kv.version(), version, relation);
      case Compare.CreateRevision(_, _, long created) ->
          matches(kv == null ? 0 : kv.createRevision(), created, relation);
      case Compare.ModRevision(_, _, long modified) ->
          matches(kv == null ? 0 : kv.modRevision(), modified, relation);
      case Compare.Lease(_, _, LeaseId lease) ->
          matches(kv == null ? 0 : kv.lease().value(), lease.value(), relation);
      case Compare.Absolute _ ->
          throw new IllegalArgumentException("its key may have another prefix");
    };
  }

  private static boolean matches(long stored, long given, Relation relation) {
    return matches(Long.compare(stored, given), relation);
  }

  private static boolean matches(int order, Relation relation) {
    return switch (relation) {
      case EQUAL -> order == 0;
      case GREATER -> order > 0;
      case LESS -> order < 0;
      case NOT_EQUAL -> order != 0;
    };
  }

  private Slot slot(Bytes key) {
    Slot slot = keys.get(key);
    return slot == null ? Slot.UNKNOWN : slot;
  }

  private void set(Bytes key, Slot slot) {
    keys = keys.with(key, slot);
  }

  private void object(String reason) {
    if (objection == null) {
      objection = reason;
    }
  }
}
