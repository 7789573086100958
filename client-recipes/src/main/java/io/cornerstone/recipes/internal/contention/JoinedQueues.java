package io.cornerstone.recipes.internal.contention;

import io.cornerstone.client.Registration;
import io.cornerstone.client.kv.KeyValue;
import io.cornerstone.client.txn.Compare;
import io.cornerstone.client.txn.Op;
import io.cornerstone.client.txn.Relation;
import io.cornerstone.recipes.internal.contention.JointAcquirer.Part;
import io.cornerstone.recipes.internal.ephemeral.QueueRule;
import io.cornerstone.recipes.internal.plumbing.SerialExecutor;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * The queues that the keys of one {@link Contender} join, each with its rule and its {@link
 * QueuePosition}. Runs on the steps of that contender.
 *
 * <p>Only the rule of a semaphore can change, and a request for permits has one queue. So the
 * methods for such changes look at the first queue alone.
 */
final class JoinedQueues {
  private final List<Part> queues = new ArrayList<>(); // The first part in each queue.
  private List<QueuePosition> positions = List.of(); // In the order of the queues.

  JoinedQueues(List<Part> parts) {
    for (Part part : parts) {
      if (!hasQueue(part.rule())) {
        queues.add(part);
      }
    }
  }

  private boolean hasQueue(QueueRule rule) {
    for (Part queue : queues) {
      if (queue.rule().equals(rule)) {
        return true;
      }
    }
    return false;
  }

  int size() {
    return queues.size();
  }

  boolean hasSeveralPermits() {
    return queues.stream().anyMatch(queue -> queue.rule().permits() > 1);
  }

  /** See {@link QueueRule#current}. */
  QueueRule currentRule() {
    return queues.get(0).rule().current();
  }

  boolean hasRuleChanged() {
    return currentRule().permits() != queues.get(0).rule().permits();
  }

  /** See {@link QueueRule#onChange}. */
  Registration onRuleChange(Runnable action) {
    return queues.get(0).rule().onChange(action);
  }

  /** Uses a result of {@link #currentRule} for later positions. Returns whether it is a change. */
  boolean adopt(QueueRule rule) {
    Part queue = queues.get(0);
    if (rule.permits() == queue.rule().permits()) {
      return false;
    }
    queues.set(0, new Part(rule, queue.key()));
    return true;
  }

  /** Reads the newest keys of each queue, before those of the contender exist. */
  List<Op> firstPages() {
    List<Op> pages = new ArrayList<>();
    for (Part queue : queues) {
      pages.add(PredecessorScan.newest(queue.rule()));
    }
    return pages;
  }

  /** The conditions that no queue has a key that is newer than the last read of its position. */
  List<Compare> noneHasJoined() {
    List<Compare> conditions = new ArrayList<>();
    for (Part queue : queues) {
      long readAt = positions.isEmpty() ? 0 : positions.get(conditions.size()).readAt();
      conditions.add(new Compare.CreateRevision(queue.rule().rivals(), Relation.LESS, readAt + 1));
    }
    return conditions;
  }

  /** Makes a new position for each queue. The earlier ones must be closed. */
  void follow(SerialExecutor steps, long createRevision, QueuePosition.Owner owner) {
    positions = new ArrayList<>();
    for (Part queue : queues) {
      positions.add(new QueuePosition(steps, queue.rule(), queue.key(), createRevision, owner));
    }
  }

  /** Empty before the first call of {@link #follow}. */
  List<QueuePosition> positions() {
    return positions;
  }

  boolean isEverywhere(Predicate<QueuePosition> condition) {
    for (QueuePosition position : positions) {
      if (!condition.test(position)) {
        return false;
      }
    }
    return true;
  }

  /** The name of each queue, with its first session where that is known without a request. */
  String describe() {
    List<String> names = new ArrayList<>();
    for (Part queue : queues) {
      String prefix = queue.rule().ownPrefix().utf8();
      Optional<KeyValue> holder =
          positions.isEmpty() ? Optional.empty() : positions.get(names.size()).holder();
      names.add(
          prefix.substring(0, prefix.length() - 1)
              + holder.map(kv -> " (behind session " + kv.lease().hex() + ")").orElse(""));
    }
    return String.join(", ", names);
  }
}
