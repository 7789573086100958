package io.cornerstone.server.instance;

import com.google.common.base.Throwables;
import io.cornerstone.server.autopilot.Autopilot;
import io.cornerstone.server.autopilot.cluster.Timing;
import io.cornerstone.server.autopilot.discovery.Seeds;
import io.cornerstone.server.autopilot.local.Effects;
import io.cornerstone.server.autopilot.local.InstanceStatus;
import io.cornerstone.server.autopilot.local.RecoveryResult;
import io.cornerstone.server.autopilot.recovery.RecoveryRequest;
import io.cornerstone.server.autopilot.report.Profile;
import io.cornerstone.server.autopilot.report.Report;
import io.cornerstone.server.autopilot.state.BootstrapConfig;
import io.cornerstone.server.autopilot.state.InstanceState;
import io.cornerstone.server.autopilot.state.Lineage;
import io.cornerstone.server.autopilot.state.Origin;
import io.cornerstone.server.autopilot.voters.Change;
import io.cornerstone.server.env.Clock;
import io.cornerstone.server.env.Scheduler;
import io.cornerstone.server.env.SerialExecutor;
import io.cornerstone.server.env.ServerLog;
import io.cornerstone.server.member.Leadership;
import io.cornerstone.server.member.RunningMember;
import io.cornerstone.server.raft.Role;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/**
 * Runs the {@link Autopilot} of an instance on one thread: gives it ticks, reports and the state of
 * the member, and carries out its decisions. The public methods may be called on any thread.
 */
public final class AutopilotLoop {
  private static final ServerLog log = ServerLog.of(AutopilotLoop.class);

  /** A member's requests time out after this and two election timeouts. */
  private static final Duration REQUEST_TIMEOUT_BASE = Duration.ofSeconds(5);

  /** Access of an instance to time, threads and randomness. */
  public record Seams(Clock clock, Scheduler scheduler, RandomGenerator random) {}

  /**
   * @param isForced whether this start asks for a recovery from a lost majority
   * @param needsLeader false if the instance stays ready without a leader
   */
  public record Settings(
      Timing timing, boolean isForced, boolean needsLeader, Optional<SnapshotFolder> snapshots) {}

  private final Profile self;
  private final Settings settings;
  private final Timing timing;
  private final InstanceFiles files;
  private final StateFile stateFile;
  private final RankFiles ranks;
  private final AwaitedCalls calls;
  private final Host host;
  private final Clock clock;
  private final SerialExecutor thread;
  private final Lookups lookups;
  private final MemberKeeper keeper;
  private final MemberWatch watch;
  private final OriginSearch origins;
  private final Autopilot autopilot;
  private final RecoveryCallers recoveries = new RecoveryCallers();
  private final WaitingCalls waiting;
  private final CompletableFuture<Void> left = new CompletableFuture<>();

  private @Nullable CompletableFuture<?> leaderWork; // A view or a change in progress.
  private long leaderWorkTerm;
  private InstanceStatus status = InstanceStatus.STARTING;
  private SerialExecutor.@Nullable Cancellable rest; // The next tick, if it is far away.
  private boolean isForcing; // The request of a forced start is open; a stop leaves it unused.
  private boolean canSave = true;

  /**
   * Reads the state. Nothing runs until {@link #start}, except a member whose data has no instance
   * file yet: the instance takes over its ids.
   *
   * @throws IOException with a message of one line, if the directory cannot be used
   */
  public AutopilotLoop(Profile self, Settings settings, InstanceFiles files, Host host, Seams seams)
      throws IOException {
    this.self = self;
    this.settings = settings;
    this.timing = settings.timing();
    this.files = files;
    this.stateFile = new StateFile(files);
    this.ranks = new RankFiles(files);
    this.host = host;
    this.clock = seams.clock();
    this.thread = seams.scheduler().serial("autopilot-" + self.name());
    this.calls = new AwaitedCalls(clock, thread);
    final SerialExecutor reader = seams.scheduler().serial("lookup-" + self.name());
    this.lookups = new Lookups(host, reader, seeds -> thread.execute(() -> resolved(seeds)));
    this.keeper =
        new MemberKeeper(
            host,
            files,
            self,
            seams.scheduler().serial("keeper-" + self.name()),
            Duration.ofNanos(timing.answer()),
            () -> thread.execute(this::leaderChanged));
    this.waiting = new WaitingCalls(thread, Duration.ofNanos(timing.pulse()));
    this.watch = new MemberWatch(keeper);
    this.origins = new OriginSearch(settings.snapshots(), clock, reader);
    final InstanceState state = new StateAtStart(self.name(), files, keeper).read(seams.random());
    final boolean isNewlyForced = settings.isForced() && !files.isForceUsed();
    this.isForcing = isNewlyForced && state.isMember();
    files.setForceUsed(settings.isForced() && !isForcing);
    this.autopilot =
        new Autopilot(self, ranks.read(state), timing, seams.random(), new Shell(), now());
    if (!state.isMember()) {
      keeper.discard(() -> {}, false);
    }
    if (isForcing) {
      autopilot.recover(RecoveryRequest.FORCED_START, now());
    } else if (settings.isForced()) {
      log.warn(
          "force-new-cluster has no effect, since {}: name={}",
          isNewlyForced ? "this instance has no data" : "the last start had it too",
          self.name());
    }
  }

  /** Starts to look for the other instances. */
  public void start() {
    thread.execute(this::tick);
  }

  /** Returns the member, if the instance runs one now. */
  public Optional<RunningMember> member() {
    return keeper.member();
  }

  /** Answers the call of another instance. Until then, it may send pulses to the caller. */
  public CompletableFuture<Report> called(Report caller, Runnable pulse) {
    return CompletableFuture.supplyAsync(() -> answer(caller, pulse), thread)
        .thenCompose(answer -> answer);
  }

  private CompletableFuture<Report> answer(Report caller, Runnable pulse) {
    final Report answer = autopilot.called(caller, now());
    wake();
    return answer.isNoNewsTo(caller)
        ? waiting.add(caller, pulse)
        : CompletableFuture.completedFuture(answer);
  }

  /**
   * Recovers from a lost majority, if this instance is the one to do it. May be cancelled.
   *
   * @param commandId the same in all calls of one command
   * @param lockTtl the longest TTL of a lock; zero to take it from the leases
   */
  public CompletableFuture<RecoveryResult> recover(String commandId, Duration lockTtl) {
    final CompletableFuture<RecoveryResult> result = new CompletableFuture<>();
    thread.execute(() -> {
      if (recoveries.add(commandId, result)) {
        autopilot.recover(RecoveryRequest.ofCommand(lockTtl.toNanos()), now());
        wake();
      }
    });
    var _ = result.whenComplete((done, cancelled) -> thread.execute(() -> withdraw(result)));
    return result;
  }

  private void withdraw(CompletableFuture<RecoveryResult> request) {
    if (recoveries.remove(request)) {
      autopilot.withdrawRecovery();
    }
  }

  /** Passes on leadership and vote, if possible. Completes when the instance may stop. */
  public CompletableFuture<Void> leave() {
    thread.execute(() -> {
      isForcing = false;
      step(() -> autopilot.leave(now()));
    });
    return left.thenCompose(done -> keeper.idle());
  }

  /** Stops the instance, and its member in order. Blocks. */
  public void close() {
    thread.close();
    keeper.end(Host.Hosted::close);
  }

  /** Stops the instance and its member like a crash. Blocks. */
  public void kill() {
    thread.close();
    keeper.end(Host.Hosted::kill);
  }

  private void resolved(Seeds seeds) {
    autopilot.resolved(seeds, now());
  }

  private void tick() {
    endRest();
    try {
      decide();
    } finally {
      scheduleTick();
    }
  }

  private void scheduleTick() {
    final long pause = autopilot.pause(now());
    final SerialExecutor.Cancellable next = thread.schedule(Duration.ofNanos(pause), this::tick);
    rest = pause > timing.tick() ? next : null;
  }

  private void endRest() {
    if (rest != null) {
      rest.cancel();
      rest = null;
    }
  }

  /** Ends a long pause between two ticks if something has happened. */
  private void wake() {
    if (rest != null && !autopilot.isResting(now())) {
      endRest();
      thread.execute(this::tick);
    }
  }

  private void pulsed(String url) {
    autopilot.pulsed(url, now());
    if (rest != null) {
      endRest();
      scheduleTick();
    }
  }

  private void leaderChanged() {
    if (rest != null) {
      autopilot.leaderChanged();
      wake();
    }
  }

  private void decide() {
    calls.failLost();
    keeper.lossOfData().ifPresent(this::dataLost);
    lookups.refresh(autopilot.isResting(now()) ? timing.lookup() : timing.election(), now());
    final Optional<RunningMember> leader =
        keeper.member().filter(own -> own.raftStatus().role() == Role.LEADER);
    autopilot.memberIs(watch.status(autopilot.isFollowing(now())), now());
    step(() -> autopilot.tick(now()));
    waiting.release(autopilot.news(), caller -> autopilot.answer(caller, now()));
    keeper.heard(autopilot.addresses(now()));
    final CompletableFuture<?> work = leaderWork;
    if (work == null) {
      leader.ifPresent(this::lead);
    } else if (leader.filter(own -> own.raftStatus().term() == leaderWorkTerm).isEmpty()) {
      work.cancel(false); // The next leader may have decided otherwise.
    }
  }

  private void dataLost(Throwable cause) {
    if (autopilot.isOnlyVoter()) {
      host.lostOnlyCopy(cause);
    } else {
      watch.forget();
      autopilot.dataLost();
    }
  }

  private void lead(RunningMember member) {
    leaderWorkTerm = member.raftStatus().term();
    await(
        Leadership.of(member),
        leadership -> {
          if (leadership.status().role() == Role.LEADER
              && member.raftStatus().term() == leaderWorkTerm) {
            autopilot
                .leads(MembershipAdapter.view(leadership), member.currentRevision(), now())
                .ifPresent(next -> make(next, member));
            wake();
          }
        });
  }

  private void make(Change change, RunningMember member) {
    log.info("{}: name={}", change.description(), self.name());
    await(
        MembershipAdapter.make(change, member, self.voters()),
        done -> {
          if (change.kind() == Change.Kind.REMOVE) {
            await(MembershipAdapter.syncCommit(member), synced -> {});
          }
        });
  }

  /** After a failure, the next tick begins again with a new view. */
  private <T> void await(CompletableFuture<T> work, Consumer<T> then) {
    leaderWork = work;
    calls.await(
        work,
        REQUEST_TIMEOUT_BASE.plusNanos(timing.lost()),
        (value, failure) -> {
          leaderWork = null;
          if (failure == null) {
            then.accept(value);
          }
        });
  }

  /** Runs a step of the autopilot, which ends early if the state cannot be saved. */
  private void step(Runnable step) {
    try {
      step.run();
    } catch (UncheckedIOException e) {
      log.debug("step abandoned: name={}", self.name(), e);
    }
    final InstanceStatus found = autopilot.status(settings.needsLeader(), now());
    if (!found.equals(status)) {
      status = found;
      host.changed(found);
    }
    wake();
    if (autopilot.hasLeft()) {
      left.complete(null);
    }
  }

  private long now() {
    return clock.monotonicNanos();
  }

  private final class Shell implements Effects {
    private final ProxyHint proxy = new ProxyHint();

    @Override
    public void save(InstanceState state) {
      try {
        stateFile.prepare(state).run();
        canSave = true;
      } catch (IOException e) {
        if (canSave) {
          log.error(
              "cannot write to {}: name={} reason={}", files.dataDir(), self.name(), e.toString());
        }
        canSave = false;
        throw new UncheckedIOException(e);
      }
    }

    @Override
    public void ask(String url, Report report) {
      final long timeout = timing.answer() + (report.awaitsNews() ? timing.rest() : 0);
      final Duration limit = Duration.ofNanos(timeout);
      calls.await(
          host.ask(url, report, limit, () -> thread.execute(() -> pulsed(url))),
          limit.plusNanos(timing.lost()),
          (answer, failure) -> answered(url, report, answer, failure));
    }

    private void answered(
        String url, Report question, @Nullable Report answer, @Nullable Throwable failure) {
      final Throwable cause = failure == null ? null : Throwables.getRootCause(failure);
      if (cause instanceof Host.OtherSecretException) {
        autopilot.refused(url, now());
      } else if (cause instanceof Host.PortRefusedException) {
        autopilot.portRefused(url, now());
      }
      proxy.callEnded(url, cause);
      step(() -> autopilot.answered(url, question, answer, now()));
      if (question.awaitsNews() && rest != null) {
        tick(); // At rest, the leader's answers take the place of the timer.
      }
    }

    @Override
    public Optional<Origin> origin() {
      return origins.poll();
    }

    @Override
    public void create(InstanceState member, BootstrapConfig bootstrap) {
      final long memberId = member.id();
      keeper.create(
          memberId,
          bootstrap,
          settings.snapshots(),
          stateFile.prepare(member),
          isDone ->
              thread.execute(() -> {
                if (isDone) {
                  origins.announce(bootstrap.origin());
                }
                step(() -> autopilot.created(memberId, isDone));
              }));
    }

    @Override
    public void recover(long memberId) {
      log.warn("this member becomes the only voter of its cluster: name={}", self.name());
      useUpForce(); // The instance may stop before the request ends.
      recoveries.recoveryBegan();
      keeper.recover(
          memberId,
          origins.revision(),
          isDone ->
              thread.execute(() -> {
                autopilot.recovered(isDone);
                keeper.run(); // This comes after the write of the new lineage.
              }));
    }

    @Override
    public void recoveryEnded(RecoveryResult result) {
      log.warn("the request to recover has ended: {}: name={}", result.text(), self.name());
      useUpForce();
      recoveries.requestEnded(result);
    }

    private void useUpForce() {
      if (isForcing) {
        isForcing = false;
        try {
          files.setForceUsed(true);
        } catch (IOException e) {
          log.error(
              "force-new-cluster will act again at the next start: name={} reason={}",
              self.name(),
              e.toString());
        }
      }
    }

    @Override
    public void run() {
      keeper.write(ranks::deleteStop);
      keeper.run();
    }

    @Override
    public void stop(InstanceState state, String reason) {
      keeper.halt();
      if (state.isMember()) {
        keeper.write(() -> ranks.saveStop(state.id(), reason));
      }
    }

    @Override
    public void saveLineage(long clusterId, Lineage lineage) {
      keeper.write(() -> ranks.saveLineage(clusterId, lineage));
    }

    @Override
    public boolean isDataTemporary() {
      return files.temporary() != null;
    }

    @Override
    public long wallMillis() {
      return clock.wallMillis();
    }

    @Override
    public void discard(InstanceState next, boolean keepsData) {
      watch.forget();
      keeper.discard(stateFile.prepare(next), keepsData);
    }

    @Override
    public void inform(String line) {
      log.info("{}: name={}", line, self.name());
    }

    @Override
    public void warn(String line) {
      log.warn("{}: name={}", line, self.name());
    }

    @Override
    public String silenceHint() {
      return proxy.text();
    }
  }
}
