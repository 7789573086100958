package io.cornerstone.recipes;

import static com.google.common.base.Preconditions.checkArgument;
import static java.util.Objects.requireNonNull;

import io.cornerstone.recipes.internal.hold.HeldWork;
import io.cornerstone.recipes.internal.plumbing.Arguments;
import io.cornerstone.recipes.internal.shared.ThisProcess;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.ThreadFactory;
import java.util.function.Consumer;

/** Options of a {@link Coordinator}. Immutable; start from {@link #DEFAULT}. */
public final class CoordinatorOptions {
  /** A TTL of 10 seconds, a close timeout of 5 seconds, and process id and host as the name. */
  public static final CoordinatorOptions DEFAULT = new CoordinatorOptions(new Values());

  private final Values values; // Final, and never changed: so other threads see all of it.

  private static final class Values {
    Duration sessionTtl = Duration.ofSeconds(10);
    Optional<Duration> stopMargin = Optional.empty();
    Duration closeTimeout = Duration.ofSeconds(5);
    String instanceName = ThisProcess.name();
    Optional<String> applicationName = Optional.empty();
    boolean hasSelfDescription = true;
    int runningJobsMax = 32;
    WorkInterceptor interceptor = WorkInterceptor.Invocation::proceed;
    Optional<ThreadFactory> threadFactory = Optional.empty();
    Optional<Duration> historyRetention = Optional.empty();
  }

  private CoordinatorOptions(Values values) {
    this.values = values;
  }

  private CoordinatorOptions with(Consumer<Values> change) {
    Values copy = new Values();
    copy.sessionTtl = values.sessionTtl;
    copy.stopMargin = values.stopMargin;
    copy.closeTimeout = values.closeTimeout;
    copy.instanceName = values.instanceName;
    copy.applicationName = values.applicationName;
    copy.hasSelfDescription = values.hasSelfDescription;
    copy.runningJobsMax = values.runningJobsMax;
    copy.interceptor = values.interceptor;
    copy.threadFactory = values.threadFactory;
    copy.historyRetention = values.historyRetention;
    change.accept(copy);
    return new CoordinatorOptions(copy);
  }

  /**
   * Sets the time after which the cluster frees what a dead process has held; positive, and at most
   * about 285 years.
   */
  public CoordinatorOptions withSessionTtl(Duration sessionTtl) {
    Arguments.requireTtl(sessionTtl, "sessionTtl");
    return with(copy -> copy.sessionTtl = sessionTtl);
  }

  /**
   * Sets how much time work gets to stop in an outage. Work under any hold is interrupted, and a
   * listener gets {@code onRevoked}, so long before the session can expire. No work begins in that
   * time. By default it is one second, or less if under four seconds of the session remain when the
   * work begins.
   *
   * <p>With a longer margin, a shorter outage stops the work: one of two thirds of the TTL minus
   * the margin can. So raise the TTL too. The time to stop at a shutdown is the {@linkplain
   * #withCloseTimeout close timeout}.
   *
   * @param margin from one second to a third of the {@linkplain #withSessionTtl TTL}. The TTL is
   *     checked when the coordinator is created.
   */
  public CoordinatorOptions withStopMargin(Duration margin) {
    checkArgument(
        requireNonNull(margin, "margin").compareTo(HeldWork.MARGIN_MAX) >= 0,
        "the stop margin must be at least one second: %s",
        margin);
    return with(copy -> copy.stopMargin = Optional.of(margin));
  }

  /** Sets the bound of {@link Coordinator#close}; positive. Running work may use half of it. */
  public CoordinatorOptions withCloseTimeout(Duration closeTimeout) {
    return with(copy -> copy.closeTimeout = Arguments.requireTimeout(closeTimeout));
  }

  /** Sets the name that others see for this instance as a holder or leader; not empty. */
  public CoordinatorOptions withInstanceName(String instanceName) {
    return with(copy -> copy.instanceName = Arguments.requireName(instanceName));
  }

  /**
   * Names the application for those who look at what it holds. By default they see the name of the
   * main class or jar.
   */
  public CoordinatorOptions withApplicationName(String applicationName) {
    return with(copy -> copy.applicationName = Optional.of(Arguments.requireName(applicationName)));
  }

  /**
   * Whether others can see the application, host, process and start time behind each hold, wait and
   * membership, and when it was requested. True by default. For a recipe {@code a}, this takes a
   * key under {@code a!about/} in the same request.
   */
  public CoordinatorOptions withSelfDescription(boolean hasSelfDescription) {
    return with(copy -> copy.hasSelfDescription = hasSelfDescription);
  }

  /**
   * Sets how many {@linkplain Coordinator#schedule scheduled jobs} this instance runs at a time,
   * each on a thread; positive, and 32 by default. Further jobs wait, or run on other instances.
   */
  public CoordinatorOptions withRunningJobsMax(int runningJobsMax) {
    Arguments.requirePositive(runningJobsMax, "runningJobsMax");
    return with(copy -> copy.runningJobsMax = runningJobsMax);
  }

  /**
   * Sets what wraps each run of a job, each item of a queue, each task of a leader or a partition,
   * and the work of {@link Coordinator#once}. It replaces an earlier one; {@link
   * WorkInterceptor#around} combines two.
   */
  public CoordinatorOptions withInterceptor(WorkInterceptor interceptor) {
    return with(copy -> copy.interceptor = requireNonNull(interceptor, "interceptor"));
  }

  /**
   * Sets where the threads for jobs, handlers and tasks come from, such as {@code
   * Thread.ofVirtual().factory()}. Each piece of work gets a new thread, which the coordinator
   * names after it. By default, the coordinator reuses daemon threads of its own.
   *
   * <p>If the threads are virtual, the listeners of leaders and partitions still run on those
   * daemon threads, so that {@code onRevoked} never waits for a carrier.
   *
   * <p>Work has the context class loader of the thread that called {@code onItem}, {@code lead},
   * {@code runEvery} or {@code partitions}. A scheduled job has that of the thread that created the
   * coordinator.
   */
  public CoordinatorOptions withThreadFactory(ThreadFactory threadFactory) {
    requireNonNull(threadFactory, "threadFactory");
    return with(copy -> copy.threadFactory = Optional.of(threadFactory));
  }

  /**
   * Sets how much of the cluster's history to keep, such as one hour; the coordinator compacts the
   * rest. Use it for a cluster that does not compact by itself, which etcd does not by default.
   * Such a cluster keeps every old value, until it is full.
   *
   * <p>It is off by default, because it affects all users of the cluster: nobody can read or watch
   * from an older revision afterwards. Of the instances with one key prefix and span, one compacts
   * at a time. Beside other compactors, the shortest span is in effect.
   *
   * <p>The cluster keeps at least the span, and usually up to a third more. The instances measure
   * the span by the time that they have been running, so the first compaction comes one span after
   * you have turned the option on. With access control, their user needs the role {@code root}.
   *
   * <p>Compaction makes room inside the file of the database. A store that is full already accepts
   * writes again after {@code ctl defrag --cluster} and {@code ctl alarm disarm}.
   *
   * @param span from one second to one year
   */
  public CoordinatorOptions withHistoryRetention(Duration span) {
    checkArgument(
        requireNonNull(span, "span").compareTo(Duration.ofSeconds(1)) >= 0
            && span.compareTo(Duration.ofDays(366)) <= 0,
        "the history retention must be from one second to one year: %s",
        span);
    return with(copy -> copy.historyRetention = Optional.of(span));
  }

  /** See {@link #withHistoryRetention}; empty if the coordinator does not compact. */
  public Optional<Duration> historyRetention() {
    return values.historyRetention;
  }

  /** See {@link #withInterceptor}. The default only runs the work. */
  public WorkInterceptor interceptor() {
    return values.interceptor;
  }

  /** See {@link #withThreadFactory}; empty for the default. */
  public Optional<ThreadFactory> threadFactory() {
    return values.threadFactory;
  }

  /** See {@link #withRunningJobsMax}. */
  public int runningJobsMax() {
    return values.runningJobsMax;
  }

  /** See {@link #withSessionTtl}. */
  public Duration sessionTtl() {
    return values.sessionTtl;
  }

  /** See {@link #withStopMargin}; empty for the default. */
  public Optional<Duration> stopMargin() {
    return values.stopMargin;
  }

  /** See {@link #withCloseTimeout}. */
  public Duration closeTimeout() {
    return values.closeTimeout;
  }

  /** See {@link #withInstanceName}. */
  public String instanceName() {
    return values.instanceName;
  }

  /** See {@link #withApplicationName}; empty for the default. */
  public Optional<String> applicationName() {
    return values.applicationName;
  }

  /** See {@link #withSelfDescription}. */
  public boolean hasSelfDescription() {
    return values.hasSelfDescription;
  }
}
