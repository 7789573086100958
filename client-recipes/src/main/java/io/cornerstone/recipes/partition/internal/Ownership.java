package io.cornerstone.recipes.partition.internal;

import io.cornerstone.client.txn.Txn;
import io.cornerstone.client.txn.TxnResult;
import io.cornerstone.internal.text.Log;
import io.cornerstone.protocol.EtcdError;
import io.cornerstone.recipes.LossCause;
import io.cornerstone.recipes.internal.layout.PartitionKeys.Member;
import io.cornerstone.recipes.internal.layout.PartitionKeys.Owner;
import io.cornerstone.recipes.internal.plumbing.Backoff;
import io.cornerstone.recipes.internal.plumbing.Failures;
import io.cornerstone.recipes.internal.plumbing.Retry;
import io.cornerstone.recipes.internal.plumbing.SerialExecutor;
import io.cornerstone.recipes.internal.plumbing.Slot;
import io.cornerstone.recipes.partition.internal.Assignment.Share;
import io.cornerstone.recipes.session.Session;
import io.cornerstone.recipes.session.internal.SessionAccess;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * The partitions of one session. It gives up those beyond its share, and claims those that are due,
 * in batches and with one request at a time. All methods run in the steps of its {@link
 * PartitionMember}.
 *
 * <p>A key is deleted only when its work has stopped, and claimed only when it is missing. Safety
 * needs nothing else, so a wrong or outdated plan can only cause further moves.
 */
final class Ownership {
  private static final Log LOG = Log.of(Ownership.class);

  private static final Duration REFUSAL_PAUSE = Duration.ofSeconds(5);

  private final Session session;
  private final PartitionStore store;
  private final SerialExecutor steps;
  private final Parent parent;

  /** A partition stays in this map until its key is gone, also while its work stops. */
  private final Map<Integer, OwnedPartition> owned = new TreeMap<>();

  private final FailureReport failures;
  private final CountChange countChange;
  private final Slot pause = new Slot();

  /** This is true during a request, and during the pause after a refusal. */
  private boolean isBusy;

  /** This is the revision of the last release. Older knowledge may still show the released keys. */
  private long releasedRevision;

  /** The member that the session belongs to. */
  interface Parent {
    /** Returns the latest knowledge of members and owners. */
    Assignment assignment();

    void onClaimed(OwnedPartition partition);

    /** Reports that something has changed, so there may be more to do. */
    void replan();
  }

  Ownership(Session session, PartitionStore store, SerialExecutor steps, Parent parent) {
    this.session = session;
    this.store = store;
    this.steps = steps;
    this.parent = parent;
    this.countChange = new CountChange(store);
    this.failures = new FailureReport(session, store, steps);
  }

  Session session() {
    return session;
  }

  /** Whether the cluster has no key of this session, as far as the latest knowledge shows. */
  boolean isEmpty() {
    return !isBusy && owned.isEmpty() && strays().findAny().isEmpty();
  }

  /**
   * Ends each partition that new knowledge shows as lost. A partition that was claimed after the
   * revision of that knowledge is added to it instead.
   */
  void compareWith(Assignment next) {
    for (OwnedPartition partition : List.copyOf(owned.values())) {
      if (partition.fencingToken() > next.revision()) {
        next.put(partition.owner());
      } else if (!partition.stopped().isDone()
          && !next.owner(partition.partition()).equals(Optional.of(partition.owner()))) {
        owned.remove(partition.partition());
        partition.end(Optional.of(LossCause.KEY_DELETED));
      }
    }
  }

  /**
   * Begins the hand-over of all partitions beyond a number. The partitions that were claimed first
   * stay.
   */
  void keepAtMost(int share) {
    owned.values().stream()
        .filter(partition -> !partition.isEnding())
        .sorted(Comparator.comparingLong(OwnedPartition::fencingToken))
        .skip(share)
        .toList()
        .forEach(OwnedPartition::giveUp);
  }

  /**
   * Deletes the keys that no work runs under, unless a request is in progress. After the end of the
   * session, a partition counts as stopped even if its work still runs.
   */
  void releaseStopped() {
    if (isBusy) {
      return;
    }
    Stream<Owner> stopped =
        owned.values().stream().filter(one -> one.stopped().isDone()).map(OwnedPartition::owner);
    List<Owner> batch = Stream.concat(stopped, strays()).limit(PartitionStore.BATCH_MAX).toList();
    if (!batch.isEmpty() && !session.state().isFinal()) {
      send(store.release(batch), result -> released(batch, result));
    }
  }

  /** Claims the partitions that are due, unless a request is in progress. */
  void claim(Share share) {
    if (isBusy) {
      return;
    }
    List<Integer> batch =
        share.due().stream()
            .filter(partition -> !owned.containsKey(partition))
            .limit(PartitionStore.BATCH_MAX)
            .toList();
    if (!batch.isEmpty()) {
      Assignment basis = parent.assignment();
      send(
          store.claim(share.member(), batch),
          result -> {
            if (result.succeeded()) {
              claimed(share.member(), batch, result);
            } else {
              basis.markOutdated();
            }
          });
    }
  }

  /**
   * Ends all partitions without a request. Either the session has ended, and its lease takes the
   * keys with it, or all keys have been released already.
   */
  void end() {
    pause.close();
    failures.close();
    owned.values().forEach(partition -> partition.end(Optional.of(LossCause.SESSION_ENDED)));
    owned.clear();
  }

  /** Returns the keys of this session that a delayed duplicate of a claim has created. */
  private Stream<Owner> strays() {
    Assignment known = parent.assignment();
    return known.revision() < releasedRevision
        ? Stream.empty()
        : known.ownedBy(session.leaseId()).stream()
            .filter(owner -> !owned.containsKey(owner.partition()));
  }

  private void claimed(Member member, List<Integer> batch, TxnResult result) {
    Assignment known = parent.assignment();
    for (PartitionStore.Claimed claimed : store.claimed(member, batch, result)) {
      Owner owner = claimed.owner();
      boolean isNews = owner.fencingToken() > known.revision();
      if (isNews) {
        known.put(owner);
      }
      // The watcher may be ahead of the response, and know that the key is gone again.
      if (owner.lease().equals(session.leaseId())
          && known.owner(owner.partition()).equals(Optional.of(owner))) {
        OwnedPartition partition =
            new OwnedPartition(session, store, claimed, failures, countChange);
        owned.put(owner.partition(), partition);
        steps.whenDone(partition.stopped(), parent::replan);
        parent.onClaimed(partition);
      }
    }
  }

  private void released(List<Owner> batch, TxnResult result) {
    for (int index = 0; index < batch.size(); index++) {
      Owner owner = batch.get(index);
      if (result.nested(index).succeeded()) {
        releasedRevision = result.revision();
      }
      parent.assignment().remove(owner);
      OwnedPartition partition = owned.remove(owner.partition());
      if (partition != null) {
        partition.end(Optional.empty());
      }
    }
  }

  private void send(Txn txn, Consumer<TxnResult> onResult) {
    isBusy = true;
    steps.whenDone(
        Retry.untilAnswered(store.client(), txn::commit, failure -> session.state().isFinal()),
        result -> {
          if (!session.state().isFinal()) {
            onResult.accept(result);
            resume();
          }
        },
        this::refused);
  }

  private void refused(Throwable failure) {
    if (Failures.is(failure, EtcdError.LEASE_NOT_FOUND)) {
      SessionAccess.get().leaseIsGone(session);
    } else if (!session.state().isFinal() && !Failures.isClientClosed(failure)) {
      LOG.warn(
          "the cluster refuses to move the partitions of {}: {}; trying again",
          store.name(),
          failure.getMessage());
      pause.put(steps.schedule(Backoff.about(REFUSAL_PAUSE, store.client()), this::resume));
    }
  }

  private void resume() {
    isBusy = false;
    parent.replan();
  }
}
