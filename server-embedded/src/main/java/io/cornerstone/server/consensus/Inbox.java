package io.cornerstone.server.consensus;

import io.cornerstone.protocol.batch.Wakeups;
import io.cornerstone.server.env.MemoryBudget;
import io.cornerstone.server.env.SerialExecutor;
import io.cornerstone.server.peer.MessageSize;
import io.cornerstone.server.raft.Message;
import io.cornerstone.server.request.OpenCalls;
import io.cornerstone.server.request.PendingCommands;
import io.cornerstone.server.request.PendingRead;
import io.cornerstone.server.request.Proposal;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;

/**
 * Input of the raft thread. At most one turn is scheduled at a time, and it takes everything that
 * waits. Any thread adds; only the raft thread takes.
 *
 * <p>A turn never blocks. So if the raft thread sleeps, the turn runs in its place on the thread
 * that brings the input, once that has nothing else to do: an event loop after a read from a
 * socket, or the disk thread after a sync.
 *
 * <p>{@link PendingCommands} limits the proposals and {@link OpenCalls} the reads. Messages of
 * peers beyond the limits below are dropped; the sender of commands is told.
 */
final class Inbox {
  static final int MESSAGES_MAX = 4096;

  /** Votes, heartbeats and single small commands are limited by their number alone. */
  private static final int SMALL_BYTES_MAX = 1024;

  /** A message and the member that sent it. */
  record Received(long from, Message message) {}

  private final Queue<Proposal> proposals = new ConcurrentLinkedQueue<>();
  private final Queue<Received> messages = new ConcurrentLinkedQueue<>();
  private final Queue<PendingRead<?>> reads = new ConcurrentLinkedQueue<>();
  private final Queue<Runnable> tasks = new ConcurrentLinkedQueue<>();
  private final AtomicInteger messageCount = new AtomicInteger();
  private final AtomicLong messageBytes = new AtomicLong();
  private final AtomicBoolean isScheduled = new AtomicBoolean();
  private final SerialExecutor executor;
  private final Runnable turn;
  private final Runnable turnHere = this::turnHere;
  private volatile boolean hasInput;

  private final MemoryBudget memory;
  private final Refusals refusals;

  Inbox(SerialExecutor executor, Runnable turn, MemoryBudget memory, Refusals refusals) {
    this.refusals = refusals;
    this.memory = memory;
    this.executor = executor;
    this.turn = turn;
  }

  void propose(Proposal proposal) {
    proposals.add(proposal);
    wake();
  }

  void read(PendingRead<?> read) {
    reads.add(read);
    wake();
  }

  void received(long from, List<Message> batch) {
    for (Message message : batch) {
      final long bytes = MessageSize.of(message);
      final boolean tooMany = messageCount.incrementAndGet() > MESSAGES_MAX;
      final long total = messageBytes.addAndGet(bytes);
      if ((bytes > SMALL_BYTES_MAX && total > bytes && total > memory.queueBytes()) || tooMany) {
        messageCount.decrementAndGet();
        messageBytes.addAndGet(-bytes);
        if (message instanceof Message.ForwardedProposals forwarded) {
          refusals.refuse(from, forwarded.commands(), memory.queueBytes());
        }
        continue;
      }
      messages.add(new Received(from, message));
    }
    wake();
  }

  /** Runs a task in the next turn, before anything else. */
  void task(Runnable task) {
    tasks.add(task);
    wake();
  }

  /** Like {@link #task}, for a caller that holds no lock and has the time to run the turn. */
  void taskHere(Runnable task) {
    tasks.add(task);
    hasInput = true;
    turnHere();
  }

  /** Must be called first in a turn: later input schedules the next turn. */
  void turnBegins() {
    isScheduled.set(false);
    hasInput = false;
  }

  void runTasks() {
    for (Runnable task = tasks.poll(); task != null; task = tasks.poll()) {
      task.run();
    }
  }

  List<Received> takeMessages() {
    final List<Received> taken = takeAll(messages);
    for (Received one : taken) {
      messageCount.decrementAndGet();
      messageBytes.addAndGet(-MessageSize.of(one.message()));
    }
    return taken;
  }

  List<Proposal> takeProposals() {
    return takeAll(proposals);
  }

  List<PendingRead<?>> takeReads() {
    return takeAll(reads);
  }

  private static <T> List<T> takeAll(Queue<T> queue) {
    final List<T> taken = new ArrayList<>();
    for (T item = queue.poll(); item != null; item = queue.poll()) {
      taken.add(item);
    }
    return taken;
  }

  private void wake() {
    hasInput = true;
    if (!Wakeups.isInBatch()) {
      schedule();
    } else if (!isScheduled.get()) {
      Wakeups.defer(turnHere);
    }
  }

  private void turnHere() {
    if (hasInput && !isScheduled.get() && !executor.tryRun(turn)) {
      schedule();
    }
  }

  private void schedule() {
    if (isScheduled.compareAndSet(false, true)) {
      executor.execute(turn);
    }
  }
}
