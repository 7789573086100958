package io.cornerstone.server.instance;

import io.cornerstone.server.autopilot.cluster.LogEnd;
import io.cornerstone.server.autopilot.cluster.MemberInfo;
import io.cornerstone.server.autopilot.report.Profile;
import io.cornerstone.server.autopilot.report.Report;
import io.cornerstone.server.autopilot.state.BootstrapConfig;
import io.cornerstone.server.env.RefusedStartException;
import io.cornerstone.server.env.SerialExecutor;
import io.cornerstone.server.env.ServerLog;
import io.cornerstone.server.member.MemberEvents;
import io.cornerstone.server.member.RunningMember;
import io.cornerstone.server.peer.PeerIdentity;
import io.cornerstone.server.peer.PeerNetwork;
import io.cornerstone.server.raft.RaftStatus;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Creates, runs and deletes the member of an instance, on a thread of its own, since all of that
 * blocks. A member that stops is started again until it is discarded.
 *
 * <p>After a failure, the member waits until its disk has room, for any length of time. Temporary
 * files are not synced, so they are also checked for writes that have failed unseen. A member on
 * damaged ones could have forgotten votes and entries. It does not start again, and its files stay
 * until it is discarded.
 */
final class MemberKeeper {
  private static final ServerLog log = ServerLog.of(MemberKeeper.class);

  /**
   * One in this many starts does without room: it deletes unfinished files, which may make some.
   */
  private static final int ATTEMPTS_PER_BLIND_START = 30;

  private final Host host;
  private final InstanceFiles files;
  private final Profile self;
  private final SerialExecutor thread;
  private final Duration pause;
  private final Runnable onLeaderChange;
  private final AtomicReference<@Nullable Throwable> brokenBy = new AtomicReference<>();

  /** The steps of a discard that have not succeeded yet. One that has must not run again. */
  private final Queue<StateFile.Write> deletion = new ArrayDeque<>();

  /** The writes of {@link RankFiles} that have not succeeded yet. */
  private final Queue<StateFile.Write> writes = new ArrayDeque<>();

  private volatile Host.@Nullable Hosted hosted;
  private volatile @Nullable Readdressed network;
  private volatile @Nullable Consumer<Host.Hosted> lateEnd; // Set when the instance has ended.
  private volatile @Nullable Throwable lossOfData;
  private volatile LogEnd committed = LogEnd.UNKNOWN;
  private boolean isWanted;
  private boolean isUnused; // The files were created here, and no member has run on them yet.
  private int attemptsSinceStart;
  private String lastFailure = "";

  /**
   * @param pause before a member that has stopped is started again
   * @param onLeaderChange runs on a thread of the member
   */
  MemberKeeper(
      Host host,
      InstanceFiles files,
      Profile self,
      SerialExecutor thread,
      Duration pause,
      Runnable onLeaderChange) {
    this.onLeaderChange = onLeaderChange;
    this.host = host;
    this.files = files;
    this.self = self;
    this.thread = thread;
    this.pause = pause;
  }

  /** Returns the running member. Any thread. */
  Optional<RunningMember> member() {
    return Optional.ofNullable(hosted).map(Host.Hosted::member);
  }

  /** Any thread. */
  Report.Condition condition() {
    final Throwable earlier = brokenBy.get(); // Read first: a later failure must stay.
    final Host.Hosted current = hosted;
    if (current != null && current.isServing()) {
      brokenBy.compareAndSet(earlier, null);
      return Report.Condition.SERVING;
    }
    if (current != null && current.member().raftStatus().leader() != 0) {
      brokenBy.compareAndSet(earlier, null); // It works again, and catches up.
    }
    return brokenBy.get() == null ? Report.Condition.IDLE : Report.Condition.BROKEN;
  }

  /** Returns the failure after which the member must not start again, if any. Any thread. */
  Optional<Throwable> lossOfData() {
    return Optional.ofNullable(lossOfData);
  }

  /**
   * Returns how far the log was committed when the member failed; unknown if its data is lost. Any
   * thread.
   */
  LogEnd committedAtFailure() {
    return lossOfData == null ? committed : LogEnd.UNKNOWN;
  }

  /** Passes on where the other members were heard. Any thread. */
  void heard(Map<Long, String> urls) {
    final Readdressed current = network;
    if (current != null && hosted != null) {
      current.heard(urls);
    }
  }

  /** Starts the member on the calling thread, before any other method is called. */
  RunningMember runNow() throws IOException {
    isWanted = true;
    return start();
  }

  void create(
      long memberId,
      BootstrapConfig bootstrap,
      Optional<SnapshotFolder> snapshots,
      StateFile.Write state,
      Consumer<Boolean> then) {
    thread.execute(() -> {
      try {
        finishDeletion();
        files.createMember(memberId, bootstrap, snapshots);
        state.run();
        isUnused = true;
        brokenBy.set(null);
        then.accept(true);
      } catch (IOException | RuntimeException e) {
        report("cannot create the data of a member", e);
        brokenBy.set(e);
        thread.schedule(pause, () -> then.accept(false));
      }
    });
  }

  void run() {
    thread.execute(() -> {
      isWanted = true;
      startIfWanted();
    });
  }

  /** Stops the member without a hand-over, so that no other member is asked to lead. */
  void halt() {
    thread.execute(() -> {
      isWanted = false;
      final Host.Hosted ending = hosted;
      hosted = null;
      try {
        if (ending != null) {
          ending.kill();
        }
      } finally {
        vacate();
      }
    });
  }

  /** Runs a write after all earlier ones, and repeats it until it succeeds. */
  void write(StateFile.Write write) {
    thread.execute(() -> {
      writes.add(write);
      if (writes.size() == 1) {
        keepWriting();
      }
    });
  }

  private void keepWriting() {
    try {
      while (!writes.isEmpty()) {
        writes.element().run();
        writes.remove();
      }
    } catch (IOException | RuntimeException e) {
      report("cannot write to " + files.dataDir(), e);
      thread.schedule(pause, this::keepWriting);
    }
  }

  /**
   * Stops the member, stores the state that no longer has it, and deletes its data or sets it
   * aside. Repeats that until it succeeds.
   */
  void discard(StateFile.Write state, boolean keepsData) {
    thread.execute(() -> {
      isWanted = false;
      committed = LogEnd.UNKNOWN;
      lossOfData = null;
      brokenBy.set(null);
      try {
        stop();
      } catch (RuntimeException e) {
        report("cannot close a removed member", e);
      }
      vacate();
      final boolean isRetrying = !deletion.isEmpty();
      if (keepsData) {
        deletion.add(files::keepMember);
      }
      deletion.add(state);
      deletion.add(files::deleteMember);
      if (!isRetrying) {
        keepDeleting();
      }
    });
  }

  private void keepDeleting() {
    try {
      finishDeletion();
    } catch (IOException | RuntimeException e) {
      report("cannot delete the data of a removed member", e);
      thread.schedule(pause, this::keepDeleting);
    }
  }

  private void finishDeletion() throws IOException {
    while (!deletion.isEmpty()) {
      deletion.element().run();
      deletion.remove();
    }
  }

  /**
   * Stops the member, and makes it the only one at this revision or above. {@link #run} must
   * follow.
   */
  void recover(long memberId, long revision, Consumer<Boolean> then) {
    final MemberInfo survivor =
        new MemberInfo(memberId, self.name(), List.of(self.url()), List.of(), false);
    thread.execute(() -> {
      boolean isDone = false;
      try {
        stop();
        vacate();
        files.checkWrites();
        files.recoverMember(survivor, revision);
        committed = LogEnd.UNKNOWN;
        isDone = true;
      } catch (IOException | RuntimeException e) {
        report("cannot recover the data of the member", e);
      }
      then.accept(isDone);
    });
  }

  private void stop() {
    final Host.Hosted ending = hosted;
    hosted = null;
    if (ending != null) {
      ending.close();
    }
  }

  /** Completes when the work that was requested before is done. */
  CompletableFuture<Void> idle() {
    return CompletableFuture.runAsync(() -> {}, thread);
  }

  /** Ends the thread, and then the member. Blocks. May be repeated after an error. */
  void end(Consumer<Host.Hosted> how) {
    thread.close(); // Gives up on a slow start, which then ends its member itself.
    lateEnd = how;
    final Host.Hosted ending = hosted;
    if (ending != null) {
      how.accept(ending);
    }
    hosted = null;
  }

  private void startIfWanted() {
    if (isWanted && hosted == null) {
      try {
        checkRoom();
        checkFiles();
        start();
        forgetFailureLater();
      } catch (IOException | RuntimeException e) {
        report("cannot start the member", e);
        retry(e);
      }
    }
  }

  /** A member that fails again and again would fill the log, and look too alive to be replaced. */
  private void checkRoom() throws IOException {
    if (brokenBy.get() != null && ++attemptsSinceStart < ATTEMPTS_PER_BLIND_START) {
      try {
        files.checkRoom();
      } catch (IOException e) {
        throw new IOException(
            "it keeps its data, and waits until the disk has room: " + e.getMessage(), e);
      }
    }
    attemptsSinceStart = 0;
  }

  /** A member that keeps running works even if it finds no leader. A recovery may need it. */
  private void forgetFailureLater() {
    final Host.Hosted started = hosted;
    if (started != null && brokenBy.get() != null) {
      thread.schedule(
          pause,
          () -> {
            if (started.equals(hosted)) {
              brokenBy.set(null);
              lastFailure = "";
            }
          });
    }
  }

  private void checkFiles() throws IOException {
    if (!isUnused) {
      files.checkWrites();
    }
    isUnused = false;
  }

  private RunningMember start() throws IOException {
    final Host.Hosted started = host.start(this::readdressed);
    hosted = started;
    final Consumer<Host.Hosted> how = lateEnd;
    if (how != null) {
      hosted = null;
      how.accept(started);
      throw new IOException("the instance has stopped");
    }
    started.member().failOverQuickly();
    MemberEvents.onLeaderChange(started.member(), onLeaderChange);
    var _ =
        started
            .stopped()
            .whenCompleteAsync(
                (done, failure) -> {
                  if (started.equals(hosted)) {
                    hosted = null;
                    noteCommitted(started.member().raftStatus());
                    retry(failure);
                  }
                },
                thread);
    return started.member();
  }

  /** An index of 1 would pass for a blank log, although entries may follow it. */
  private void noteCommitted(RaftStatus last) {
    if (last.commitIndex() > Math.max(1, committed.index())) {
      committed = new LogEnd(last.term(), last.commitIndex());
    }
  }

  private PeerNetwork readdressed(PeerIdentity identity, PeerNetwork plain) {
    final Readdressed created = new Readdressed(identity, plain, self.url());
    network = created;
    return created;
  }

  private void retry(@Nullable Throwable failure) {
    brokenBy.set(failure);
    if (lateEnd != null) {
      return; // The instance has ended a start that was in progress.
    }
    final TemporaryFiles temporary = files.temporary();
    if (failure != null && temporary != null && temporary.memberFailed(failure)) {
      isWanted = false;
      lossOfData = failure;
    } else {
      thread.schedule(pause, this::startIfWanted);
    }
    vacate();
  }

  private void vacate() {
    if (lateEnd == null) {
      host.vacated();
    }
  }

  private void report(String what, Exception cause) {
    final String reason =
        cause instanceof RefusedStartException refusal
            ? refusal.message(host.settingNames())
            : cause.getMessage();
    final String line = what + ": " + reason;
    if (!line.equals(lastFailure)) {
      lastFailure = line;
      log.error("{}: name={}", line, self.name());
    }
  }
}
