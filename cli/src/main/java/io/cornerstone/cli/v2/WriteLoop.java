package io.cornerstone.cli.v2;

import io.cornerstone.cli.v2.tree.Batch;
import io.cornerstone.cli.v2.tree.Change;
import io.cornerstone.cli.v2.tree.Edit;
import io.cornerstone.cli.v2.tree.V2Exception;
import io.cornerstone.cli.v2.tree.Write;
import io.cornerstone.protocol.EtcdError;
import io.cornerstone.protocol.wire.KVGrpc;
import io.cornerstone.protocol.wire.TxnRequest;
import io.cornerstone.protocol.wire.TxnResponse;
import io.cornerstone.server.apply.CommandKind;
import io.cornerstone.server.auth.Identity;
import io.cornerstone.server.env.Clock;
import io.cornerstone.server.http.HttpExtension;
import io.cornerstone.server.member.MemberApi;
import io.cornerstone.server.member.MemberLimits;
import io.cornerstone.server.raft.RaftStatus;
import io.cornerstone.server.refusal.RefusedException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Executor;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;

/**
 * Executes the writes of this member on one thread. It computes the effect of the waiting writes
 * from the local state, and proposes it as one transaction that requires an unchanged {@link Head}.
 * If another member was faster, it computes the effect again. A transaction of unknown outcome is
 * never repeated.
 */
final class WriteLoop {
  /** Much smaller than the event history, so that watchers can keep up. */
  static final int BATCH_WRITES_MAX = 128;

  /** A member that does not use its turn within this time loses it; it may have stopped. */
  private static final Duration TURN_MAX = Duration.ofMillis(250);

  private static final Duration AFTER_ELECTION_MAX = Duration.ofSeconds(1);

  private final HttpExtension.Host host;
  private final MemberApi member;
  private final Clock clock;
  private final Executor thread;
  private final Duration timeout;
  // Bounded by the admission of requests in V2Api.
  private final Queue<Pending> waiting = new ConcurrentLinkedQueue<>();
  private final Semaphore signal = new Semaphore(0);
  private final AtomicBoolean isScheduled = new AtomicBoolean();

  private record Pending(
      Write write, Caller caller, long sinceNanos, CompletableFuture<Optional<Change>> result) {}

  /**
   * @param accepted the writes whose edits are in the batch
   * @param answers report the results of these writes, and of those that the tree has refused
   */
  private record Plan(Head head, Batch batch, List<Pending> accepted, List<Runnable> answers) {}

  /**
   * @param timeout a write that has waited for this time is not proposed any more
   */
  WriteLoop(HttpExtension.Host host, Clock clock, Executor thread, Duration timeout) {
    this.host = host;
    this.member = host.member();
    this.clock = clock;
    this.thread = thread;
    this.timeout = timeout;
  }

  /** Queues a write. The result is that of {@link Edit#change}. Any thread. */
  CompletableFuture<Optional<Change>> submit(Write write, Caller caller) {
    Pending pending = new Pending(write, caller, clock.monotonicNanos(), new CompletableFuture<>());
    waiting.add(pending);
    if (isScheduled.compareAndSet(false, true)) {
      thread.execute(this::runWaiting);
    }
    return pending.result();
  }

  /** Reports a change of the {@link Head}, or the result of a proposal. Any thread. */
  void wake() {
    if (signal.availablePermits() == 0) {
      signal.release();
    }
  }

  private void runWaiting() {
    isScheduled.set(false);
    for (Pending first = waiting.poll(); first != null; first = waiting.poll()) {
      List<Pending> writes = new ArrayList<>(List.of(first));
      // A transaction has one caller. Concurrent writes may be reordered.
      for (Iterator<Pending> all = waiting.iterator();
          all.hasNext() && writes.size() < BATCH_WRITES_MAX; ) {
        Pending next = all.next();
        if (next.caller().equals(first.caller())) {
          writes.add(next);
          all.remove();
        }
      }
      try {
        run(writes, first.caller());
      } catch (RuntimeException e) {
        writes.forEach(write -> write.result().completeExceptionally(e));
      }
    }
  }

  private void run(List<Pending> writes, Caller caller) {
    // Whether the local state includes all changes that were complete when the writes arrived.
    boolean isCurrent = false;
    while (hasUnanswered(writes)) {
      Plan plan = planInTurn(writes);
      caller.checkWrite(member.access());
      if (!plan.batch().isEmpty() || plan.head().isQueued() || !plan.head().isOwnTurn()) {
        commit(plan, writes, caller);
      } else if (isCurrent) {
        plan.answers().forEach(Runnable::run); // All are refused.
      } else {
        isCurrent = StoreView.await(member.read(true, () -> true));
      }
    }
  }

  /** Fails the writes that have waited too long, and removes all that have their result. */
  private boolean hasUnanswered(List<Pending> writes) {
    long nowNanos = clock.monotonicNanos();
    for (Pending write : writes) {
      if (nowNanos - write.sinceNanos() > timeout.toNanos()) {
        write.result().completeExceptionally(new RefusedException(EtcdError.TIMEOUT));
      }
    }
    writes.removeIf(write -> write.result().isDone());
    return !writes.isEmpty();
  }

  /** Waits for the members ahead in the queue, for at most {@link #TURN_MAX}. */
  private Plan planInTurn(List<Pending> writes) {
    long sinceNanos = clock.monotonicNanos();
    while (true) {
      signal.drainPermits();
      long remainingNanos = TURN_MAX.toNanos() - (clock.monotonicNanos() - sinceNanos);
      Optional<Plan> plan =
          StoreView.read(
              member,
              view -> {
                Head head = Head.read(view, member.raftStatus().memberId());
                return head.isOwnTurn() || remainingNanos <= 0
                    ? Optional.of(plan(view, head, writes))
                    : Optional.empty();
              });
      if (plan.isPresent()) {
        return plan.get();
      }
      awaitSignal(remainingNanos);
    }
  }

  private Plan plan(StoreView view, Head head, List<Pending> writes) {
    MemberLimits limits = member.limits();
    Batch batch =
        new Batch(
            view,
            Head.operationsMax(limits.txnOpsMax()) - Head.OWN_OPERATIONS,
            limits.requestBytesMax() - Head.OWN_BYTES);
    List<Pending> accepted = new ArrayList<>();
    List<Runnable> answers = new ArrayList<>();
    for (Pending pending : writes) {
      try {
        Edit edit = Edit.of(batch, pending.write(), clock.wallMillis());
        if (!batch.add(edit)) {
          break;
        }
        accepted.add(pending);
        answers.add(() -> pending.result().complete(edit.change()));
      } catch (V2Exception e) {
        answers.add(() -> pending.result().completeExceptionally(e));
      }
    }
    return new Plan(head, batch, accepted, answers);
  }

  private void commit(Plan plan, List<Pending> writes, Caller caller) {
    try {
      if (propose(plan.head().transaction(plan.batch(), member.limits().txnOpsMax()), caller)) {
        plan.answers().forEach(Runnable::run);
      }
    } catch (RefusedException e) {
      // The other writes are not part of the transaction, and are planned again.
      List<Pending> failed = plan.accepted().isEmpty() ? writes : plan.accepted();
      failed.forEach(write -> write.result().completeExceptionally(e));
    }
  }

  /**
   * Returns whether the index was unchanged. A proposal that was lost with its leader would block
   * all writes until its timeout, so this gives up soon after an election. If the proposal is still
   * applied later, its condition keeps the tree consistent.
   */
  private boolean propose(TxnRequest txn, Caller caller) {
    RaftStatus before = member.raftStatus();
    CompletableFuture<Boolean> result = send(txn, caller);
    var _ = result.whenComplete((done, failure) -> wake());
    long sinceNanos = clock.monotonicNanos();
    while (!result.isDone()) {
      RaftStatus now = member.raftStatus();
      if (before.leader() == 0 || now.leader() == 0 || now.term() == before.term()) {
        sinceNanos = clock.monotonicNanos();
      } else if (clock.monotonicNanos() - sinceNanos > AFTER_ELECTION_MAX.toNanos()) {
        throw new RefusedException(EtcdError.TIMEOUT_DUE_TO_LEADER_FAIL);
      }
      awaitSignal(TURN_MAX.toNanos());
    }
    return StoreView.await(result);
  }

  private CompletableFuture<Boolean> send(TxnRequest txn, Caller caller) {
    return caller.equals(Caller.SERVER)
        ? member
            .propose(CommandKind.TXN, txn, Identity.SERVER)
            .thenApply(outcome ->
                outcome.response() instanceof TxnResponse response && response.getSucceeded())
        : LocalCall.run(host, KVGrpc.getTxnMethod(), txn, caller.token())
            .thenApply(TxnResponse::getSucceeded);
  }

  private void awaitSignal(long nanosMax) {
    try {
      var _ = signal.tryAcquire(nanosMax, TimeUnit.NANOSECONDS);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new RefusedException(EtcdError.STOPPED);
    }
  }
}
