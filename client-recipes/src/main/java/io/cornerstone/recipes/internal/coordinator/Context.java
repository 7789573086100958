package io.cornerstone.recipes.internal.coordinator;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import io.cornerstone.client.Bytes;
import io.cornerstone.client.Client;
import io.cornerstone.client.Registration;
import io.cornerstone.internal.text.Durations;
import io.cornerstone.recipes.CoordinatorOptions;
import io.cornerstone.recipes.WorkInterceptor;
import io.cornerstone.recipes.internal.commit.CallerTransactions;
import io.cornerstone.recipes.internal.commit.CommitSender;
import io.cornerstone.recipes.internal.commit.DeferredWrite;
import io.cornerstone.recipes.internal.contention.PermitLimits;
import io.cornerstone.recipes.internal.hold.StopMargin;
import io.cornerstone.recipes.internal.layout.Identity;
import io.cornerstone.recipes.internal.layout.JobKeys;
import io.cornerstone.recipes.internal.plumbing.Arguments;
import io.cornerstone.recipes.internal.plumbing.CallerLines;
import io.cornerstone.recipes.internal.plumbing.Deadline;
import io.cornerstone.recipes.internal.quota.Compactor;
import io.cornerstone.recipes.internal.quota.QuotaCheck;
import io.cornerstone.recipes.internal.shared.Describer;
import io.cornerstone.recipes.internal.shared.SharedStates;
import io.cornerstone.recipes.internal.shared.ThisProcess;
import io.cornerstone.recipes.internal.work.PutTracer;
import io.cornerstone.recipes.internal.work.Runner;
import io.cornerstone.recipes.internal.work.RunningWork;
import io.cornerstone.recipes.lock.internal.thread.ThreadHabits;
import io.cornerstone.recipes.session.SessionKeeper;
import io.cornerstone.recipes.session.internal.SessionAccess;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** The parts of one coordinator, which all its recipes use. */
public record Context(
    SessionKeeper sessions,
    String instanceName,
    Runner runner,
    Lifecycle lifecycle,
    Waits waits,
    NameClaims names) {
  public static Context of(Client client, CoordinatorOptions options) {
    requireConsistent(options);
    SessionKeeper sessions = startSessions(client, options);
    PutTracer.attach(sessions, options.interceptor());
    RunningWork work = workOf(sessions);
    Lifecycle lifecycle =
        SessionAccess.get()
            .attachment(
                sessions,
                Lifecycle.class,
                () -> new Lifecycle(sessions, work, options.closeTimeout()));
    CommitSender sender = senderOf(sessions);
    lifecycle.add(Lifecycle.Phase.FLUSH, sender::drained);
    lifecycle.add(Lifecycle.Phase.RELEASE, sender::close);
    QuotaCheck quota =
        new QuotaCheck(sessions.client(), Bytes.of(JobKeys.ROOT), options.historyRetention());
    if (options.historyRetention().isPresent()) {
      Registration compactor = Compactor.start(sessions.client(), options.historyRetention().get());
      sessions.onEnded(compactor::close);
    }
    WorkInterceptor interceptor = options.interceptor();
    Runner runner =
        new Runner(
            work,
            lifecycle::hasBegunClosing,
            piece -> {
              quota.onUse();
              interceptor.intercept(piece);
            },
            options.threadFactory(),
            options.closeTimeout());
    return new Context(
        sessions,
        ThisProcess.instanceName(client, options.instanceName()),
        runner,
        lifecycle,
        new Waits(sessions, lifecycle, quota),
        new NameClaims(sessions.client()));
  }

  /**
   * Refuses a stop margin that the TTL cannot support. A session is renewed after a third of its
   * TTL, and the answer may take another third.
   */
  @CanIgnoreReturnValue
  public static CoordinatorOptions requireConsistent(CoordinatorOptions options) {
    Duration margin = options.stopMargin().orElse(Duration.ZERO);
    if (margin.compareTo(options.sessionTtl().dividedBy(3)) > 0) {
      throw new IllegalArgumentException(
          "a stop margin of %s needs a session TTL of at least three times as much, but the TTL is %s"
              .formatted(Durations.text(margin), Durations.text(options.sessionTtl())));
    }
    return options;
  }

  private static SessionKeeper startSessions(Client client, CoordinatorOptions options) {
    SessionKeeper sessions = SessionKeeper.start(client, options.sessionTtl());
    String name = ThisProcess.instanceName(client, options.instanceName());
    Optional<Identity> identity =
        options.hasSelfDescription()
            ? Optional.of(ThisProcess.identity(client, options.applicationName().orElse(""), name))
            : Optional.empty();
    var _ =
        SessionAccess.get()
            .attachment(sessions, Describer.class, () -> new Describer(name, identity));
    var _ = PermitLimits.of(sessions);
    if (options.stopMargin().isPresent()) {
      SessionAccess.get()
          .attachment(sessions, StopMargin.class, () -> new StopMargin(options.stopMargin().get()));
    }
    return sessions;
  }

  public static RunningWork workOf(SessionKeeper sessions) {
    return SessionAccess.get()
        .attachment(sessions, RunningWork.class, () -> new RunningWork(sessions.client()));
  }

  private static CommitSender senderOf(SessionKeeper sessions) {
    return SessionAccess.get()
        .attachment(sessions, CommitSender.class, () -> new CommitSender(sessions.client()));
  }

  public RunningWork work() {
    return runner.work();
  }

  public Client client() {
    return sessions.client();
  }

  public SharedStates states() {
    return SharedStates.of(sessions);
  }

  public PermitLimits permitLimits() {
    return PermitLimits.of(sessions);
  }

  public CallerTransactions transactions() {
    return SessionAccess.get()
        .attachment(sessions, CallerTransactions.class, CallerTransactions::new);
  }

  public CallerLines lines() {
    return SessionAccess.get().attachment(sessions, CallerLines.class, CallerLines::new);
  }

  public ThreadHabits habits() {
    return SessionAccess.get().attachment(sessions, ThreadHabits.class, ThreadHabits::new);
  }

  /** Sends a write after the commit of the caller's transaction; see {@link DeferredWrite}. */
  public void afterCommit(String target, Supplier<? extends CompletableFuture<?>> request) {
    afterCommit(target, request, null);
  }

  /** As {@link #afterCommit(String, Supplier)}, for a write that may be a put. */
  public void afterCommit(
      String target,
      Supplier<? extends CompletableFuture<?>> request,
      DeferredWrite.@Nullable Item item) {
    lifecycle.requireAdmitted();
    waits.noteUse();
    transactions().sendAfterCommit(new DeferredWrite(senderOf(sessions), target, request, item));
  }

  /** See {@link Waits#get}. */
  @CanIgnoreReturnValue
  public <T> T get(CompletableFuture<T> call) throws InterruptedException {
    return waits.get(call);
  }

  /** The deadline of a wait with a timeout of the user, which must not be negative. */
  public Deadline deadline(Duration timeout) {
    return Deadline.after(Arguments.requireWait(timeout), client());
  }
}
