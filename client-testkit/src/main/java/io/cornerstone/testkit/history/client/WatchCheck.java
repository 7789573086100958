package io.cornerstone.testkit.history.client;

import io.cornerstone.client.Bytes;
import io.cornerstone.client.kv.DeleteResult;
import io.cornerstone.client.txn.Op;
import io.cornerstone.client.txn.TxnResult;
import io.cornerstone.testkit.history.Call;
import io.cornerstone.testkit.history.Outcome;
import io.cornerstone.testkit.history.client.Change.Place;
import io.cornerstone.testkit.history.client.WatchLog.Received;
import io.cornerstone.testkit.history.client.WatchLog.View;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** Compares what watchers have received with the recorded writes, and with each other. */
final class WatchCheck {
  /**
   * A violated guarantee.
   *
   * @param revision the revision that it is about
   * @param index of the wrong event in the log, or where one is missing
   * @param isMissing whether an event is missing
   * @param isLate whether it may still arrive
   */
  record Violation(
      View log, String text, long revision, int index, boolean isMissing, boolean isLate) {}

  private final NavigableMap<Place, Change> writes = new TreeMap<>();
  private final Set<Bytes> writtenKeys = new HashSet<>();
  private final Set<Bytes> vagueKeys = new HashSet<>(); // Of puts that kept an unknown value.
  private final Map<Map.Entry<Bytes, Bytes>, Integer> pending = new HashMap<>(); // Unknown outcome.
  private long start = Long.MAX_VALUE; // The revision of the store before the first recorded call.

  WatchCheck(List<Call<Op>> calls) {
    for (Call<Op> call : calls) {
      Object result = call.outcome().result();
      if (result != null) {
        long revision = Results.revision(result);
        start = Math.min(start, Results.isChange(result) ? revision - 1 : revision);
        addWrites(call.operation(), result, revision);
      } else if (call.outcome().kind() == Outcome.Kind.UNKNOWN) {
        addPending(call.operation());
      }
    }
  }

  private void addWrites(Op operation, Object result, long revision) {
    switch (operation) {
      case Op.Put put when put.options().ignoreValue() -> vagueKeys.add(put.key());
      case Op.Put put -> add(new Change(revision, put.key(), Optional.of(put.value())));
      case Op.Delete delete when result instanceof DeleteResult done && done.deleted() > 0 -> {
        done.prevKvs().forEach(kv -> add(new Change(revision, kv.key(), Optional.empty())));
        if (delete.range().isSingle()) {
          add(new Change(revision, delete.range().key(), Optional.empty()));
        }
      }
      case Op.Nested txn when result instanceof TxnResult done -> {
        List<Op> branch = done.succeeded() ? txn.then() : txn.otherwise();
        for (int i = 0; i < done.results().size(); i++) {
          addWrites(branch.get(i), Results.of(done.results().get(i)), revision);
        }
      }
      case Op.Get _, Op.Delete _, Op.Nested _ -> {}
    }
  }

  private void add(Change change) {
    writes.put(change.place(), change);
    writtenKeys.add(change.key());
  }

  private void addPending(Op operation) {
    switch (operation) {
      case Op.Put put -> {
        writtenKeys.add(put.key());
        if (put.options().ignoreValue()) {
          vagueKeys.add(put.key());
        }
        pending.merge(Map.entry(put.key(), put.value()), 1, Integer::sum);
      }
      case Op.Nested txn -> {
        txn.then().forEach(this::addPending);
        txn.otherwise().forEach(this::addPending);
      }
      case Op.Get _, Op.Delete _ -> {}
    }
  }

  /**
   * The first violation in any of the logs.
   *
   * @param until later changes may still arrive
   */
  Optional<Violation> first(List<View> logs, long until) {
    NavigableMap<Place, Change> known = new TreeMap<>(writes);
    for (View log : logs) {
      for (Received event : log.received()) {
        known.putIfAbsent(event.change().place(), event.change());
      }
    }
    Set<Place> invented = invented(known.values());
    return logs.stream()
        .flatMap(log -> wrong(log, invented).or(() -> missing(log, known, until)).stream())
        .findFirst();
  }

  /** Puts that no recorded call can have made. Each call of unknown outcome made at most one. */
  private Set<Place> invented(Collection<Change> changes) {
    Map<Map.Entry<Bytes, Bytes>, Integer> left = new HashMap<>(pending);
    Set<Place> invented = new HashSet<>();
    for (Change change : changes) {
      boolean isKnown =
          change.revision() <= start
              || writes.containsKey(change.place())
              || change.value().isEmpty();
      if (!isKnown && writtenKeys.contains(change.key()) && !vagueKeys.contains(change.key())) {
        Bytes value = change.value().orElseThrow();
        if (left.merge(Map.entry(change.key(), value), -1, Integer::sum) < 0) {
          invented.add(change.place());
        }
      }
    }
    return invented;
  }

  private Optional<Violation> wrong(View log, Set<Place> invented) {
    Set<Place> before = new HashSet<>();
    Received last = null;
    for (int i = 0; i < log.received().size(); i++) {
      Received event = log.received().get(i);
      Change change = event.change();
      String problem = before.add(change.place()) ? problem(event, last) : " again";
      if (problem == null && invented.contains(change.place())) {
        problem = ", which no recorded call has written";
      }
      if (problem != null) {
        String text = log.name() + " received " + change + problem + ".";
        return Optional.of(new Violation(log, text, change.revision(), i, false, false));
      }
      last = event;
    }
    return Optional.empty();
  }

  /** The end of a sentence that begins with the event; null if the event is right. */
  private @Nullable String problem(Received event, @Nullable Received last) {
    Change change = event.change();
    if (last != null && change.revision() < last.change().revision()) {
      return " after " + last.change();
    }
    if (change.revision() <= event.progress()) {
      return " after the report that all changes up to revision "
          + event.progress()
          + " had been delivered";
    }
    if (last != null
        && change.revision() == last.change().revision()
        && event.batch() != last.batch()) {
      return " separately from " + last.change() + ", which was written together with it";
    }
    Change written = writes.get(change.place());
    return written == null || written.equals(change)
        ? null
        : ", but the recorded write is " + written;
  }

  private static Optional<Violation> missing(
      View log, NavigableMap<Place, Change> known, long until) {
    Set<Place> received = new HashSet<>();
    log.received().forEach(event -> received.add(event.change().place()));
    int size = log.received().size();
    long reached = size == 0 ? 0 : log.received().get(size - 1).change().revision();
    for (Change change : known.values()) {
      boolean isLate = change.revision() >= reached && change.revision() > log.progress();
      if (log.scope().contains(change)
          && !received.contains(change.place())
          && !(isLate && (log.isClosed() || change.revision() > until))) {
        long revision = change.revision();
        int index =
            (int)
                log.received().stream()
                    .takeWhile(event -> event.change().revision() < revision)
                    .count();
        String text = log.name() + " did not receive " + change + ".";
        return Optional.of(new Violation(log, text, revision, index, true, isLate));
      }
    }
    return Optional.empty();
  }
}
