package io.cornerstone.client.stm;

import io.cornerstone.client.KeyRange;
import io.cornerstone.client.Keyspace;
import io.cornerstone.client.internal.prefix.KvView;
import io.cornerstone.client.kv.Kv;
import io.cornerstone.client.txn.Compare;
import io.cornerstone.client.txn.Guard;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Executor;

/** What a transaction works on and promises. Decides whether another call can join it. */
record Terms(Keyspace keyspace, Isolation isolation, List<Guard> guards) {
  /** The callback executor identifies a client in every view and wrapper. */
  Executor client() {
    return keyspace.callbackExecutor();
  }

  /** Returns why a call of the same client cannot join this transaction, and the remedy. */
  Optional<String> obstacleFor(Terms inner) {
    if (!hasNamespaceOf(inner.keyspace)) {
      return Optional.of(
          "it has another namespace, or another wrapper of the client. Give both the same"
              + " Keyspace");
    }
    if (!inner.guards.stream().allMatch(this::checks)) {
      return Optional.of(
          "it has a guard that the outer call lacks. Take the lock around the outermost call, and"
              + " pass the hold to its guardedBy");
    }
    if (!isolation.gives(inner.isolation)) {
      return Optional.of(
          "it needs the isolation %s, and the outer call has %s. Give both the same isolation"
              .formatted(inner.isolation, isolation));
    }
    return Optional.empty();
  }

  /** A wrapper of the user may change keys or values, so it matches only itself. */
  @SuppressWarnings("ReferenceEquality")
  private boolean hasNamespaceOf(Keyspace other) {
    if (keyspace == other) {
      return true;
    }
    Kv ours = keyspace.kv();
    Kv theirs = other.kv();
    return KvView.base(ours) == KvView.base(theirs)
        && KvView.inStore(ours, KeyRange.all()).equals(KvView.inStore(theirs, KeyRange.all()));
  }

  /** A lock that is entered again has another hold with the same conditions. */
  private boolean checks(Guard guard) {
    if (guards.contains(guard)) {
      return true;
    }
    List<Compare> needed = guard.compares();
    return !needed.isEmpty()
        && guards.stream().flatMap(own -> own.compares().stream()).toList().containsAll(needed);
  }
}
