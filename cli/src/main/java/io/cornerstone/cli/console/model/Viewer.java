package io.cornerstone.cli.console.model;

import io.cornerstone.cli.inspect.QueueRates;
import io.cornerstone.cli.inspect.RecipeId;
import io.cornerstone.cli.inspect.Timeline;
import io.cornerstone.client.Bytes;
import io.cornerstone.client.Client;
import io.cornerstone.client.EtcdException;
import io.cornerstone.client.auth.Permission;
import io.cornerstone.client.observe.CallObserver;
import io.cornerstone.client.observe.CallOutcome;
import io.cornerstone.client.observe.ClientObserver;
import io.cornerstone.client.txn.Op;
import io.cornerstone.client.watch.WatchEvent;
import io.cornerstone.protocol.EtcdError;
import io.cornerstone.protocol.StatusCode;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletionException;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The cluster as one user sees it. All pages of that user share the client, the watches and the
 * probe, so more pages cost the cluster only their reads.
 *
 * <p>The viewer has no thread. The requests of pages run the probe once a second; it measures the
 * latency, verifies the permissions and keeps the watches running. Without pages, {@link
 * #releaseIfIdle} ends the watches.
 */
public final class Viewer implements AutoCloseable {
  /** The problem of a cluster that is reachable, but cannot answer. */
  public static final String NO_LEADER =
      "The member that answers has no leader: the cluster has lost its majority or is in an election,"
          + " or this member is cut off. Reads and writes need more than half of the members.";

  private static final Duration STATUS_TIMEOUT = Duration.ofSeconds(1);
  private static final Duration PROBE_TIMEOUT = Duration.ofSeconds(3);
  private static final long PROBE_MILLIS = 1000;
  private static final long PERMISSIONS_MILLIS = 30_000;
  private static final long IDLE_MILLIS = 90_000; // Hidden tabs get one timer a minute.
  private static final int SAMPLES_MAX = 120;

  /**
   * The result of a probe.
   *
   * @param changes the number of changed keys that the watches have reported so far
   */
  public record Sample(long time, long revision, long changes, double readMillis) {}

  /**
   * The answer to a waiting page.
   *
   * @param problem why the page's data may be old; null if it is live
   * @param hasNoLeader whether the problem is that
   * @param isPartial whether some readable ranges have no watch
   */
  public record Update(
      ChangeLog.Changes log,
      @Nullable String problem,
      boolean hasNoLeader,
      boolean isPartial,
      long time) {}

  private final Client client;
  private final String user;
  private final InstantSource clock;
  private final ChangeLog log;
  private final QueueRates rates;
  private final Timelines timelines = new Timelines();
  private final AtomicBoolean isWithoutToken = new AtomicBoolean();
  private final Deque<Sample> samples = new ArrayDeque<>(); // Guarded by itself.
  private final ReentrantLock probing = new ReentrantLock(); // Guards all writes below.
  private volatile @Nullable List<Span> spans;
  private volatile @Nullable Watches watches;
  private volatile @Nullable String problem;
  private long probedAt;
  private long permissionsAt;

  /** Takes over the client. */
  public Viewer(Client client, InstantSource clock) {
    this.client = client;
    this.user = UserName.of(client.config());
    this.clock = clock;
    this.log = new ChangeLog(clock.millis() * 1000);
    this.rates = new QueueRates(clock.instant());
    var _ =
        client.observe(
            new ClientObserver() {
              @Override
              public CallObserver callStarted(String method) {
                return method.endsWith("/Authenticate") ? Viewer.this::loggedIn : CallObserver.NONE;
              }
            });
  }

  private void loggedIn(CallOutcome outcome) {
    if (outcome.failure().filter(e -> Failures.is(e, EtcdError.AUTH_NOT_ENABLED)).isPresent()) {
      isWithoutToken.set(true);
    }
  }

  /**
   * Returns whether the client has logged in while access control was off. It then sends no token.
   * Once access control is on again, the cluster takes it for the user of its certificate, if any.
   */
  public boolean isWithoutToken() {
    return isWithoutToken.get();
  }

  /** Returns the client, which acts as the user. */
  public Client client() {
    return client;
  }

  InstantSource clock() {
    return clock;
  }

  /** Returns the name of the user; empty without one. */
  public String user() {
    return user;
  }

  /** Returns the parts of a span that the user may read, in order. */
  List<Span> readable(Span within) {
    List<Span> known = spans;
    return (known == null ? readPermissions() : known)
        .stream().flatMap(span -> span.intersect(within).stream()).toList();
  }

  /** Returns a key that the user may read, as far as the last probe knows. */
  public Bytes readableKey() {
    List<Span> known = spans;
    return (known == null || known.isEmpty() ? Span.ALL : known.get(0)).from();
  }

  List<Sample> samples() {
    synchronized (samples) {
      return List.copyOf(samples);
    }
  }

  /** Returns the changes of the wanted keys since a position, and waits for one for some time. */
  public Update changes(long position, Predicate<Bytes> isWanted, Duration timeout) {
    probeIfDue();
    log.await(position, timeout);
    List<Span> watched = spans; // Before the log, which is emptied before the spans change.
    ChangeLog.Changes found = log.read(position, isWanted);
    if (!found.changes().isEmpty() && !mayStillRead(watched)) {
      found = new ChangeLog.Changes(found.position(), true, List.of());
    }
    boolean isPartial = watched != null && watched.size() > Watches.WATCHES_MAX;
    String outage = outage();
    return new Update(found, outage, NO_LEADER.equals(outage), isPartial, clock.millis());
  }

  /** Returns why events may not arrive; null if they do. */
  private @Nullable String outage() {
    Watches running = watches;
    String known = problem;
    return known == null && running != null && !running.isConnected()
        ? "the watch has lost its connection"
        : known;
  }

  /** Returns a recipe with its hand-overs, which are known only if one watch has all its keys. */
  Timelines.State follow(RecipeId id, Supplier<Timeline> read) {
    probeIfDue();
    if (!isWatched(id) || !mayStillRead(spans)) {
      return Timelines.State.of(read.get());
    }
    String outage = outage();
    if (outage != null) { // The timeline stands still, and a new page would take it for current.
      throw new EtcdException(StatusCode.UNAVAILABLE, null, outage);
    }
    return timelines.follow(id, read, clock::instant);
  }

  private boolean isWatched(RecipeId id) {
    Watches running = watches;
    return running != null
        && !running.isOver()
        && readable(Span.ALL).size() <= Watches.WATCHES_MAX
        && readable(Span.of(id.range())).size() == 1;
  }

  /** Returns the rates of a queue that the user has just read; empty unless it is watched. */
  public Optional<QueueRates.Rates> rates(RecipeId queue) {
    return isWatched(queue) ? rates.of(queue.name(), clock.instant()) : Optional.empty();
  }

  /** Returns when the watches have seen keys of a recipe go, by revision. */
  Map<Long, Instant> deletions(RecipeId id) {
    return log.deletions(id.range());
  }

  /** The cluster checks a watch only when it is created, so each delivery is checked here. */
  private boolean mayStillRead(@Nullable List<Span> watched) {
    try {
      return user().isEmpty() || (watched != null && verify(watched) > 0);
    } catch (CompletionException e) {
      return false; // The next probe handles the cause.
    }
  }

  /**
   * Returns the current revision. Fails unless the user may read the watched spans: a transaction
   * needs the permissions of both branches, but does not run the second.
   */
  private long verify(List<Span> readable) {
    List<Op> reads =
        readable.stream().limit(Watches.WATCHES_MAX).map(span -> Op.get(span.range())).toList();
    if (reads.isEmpty()) {
      client.cluster().withTimeout(PROBE_TIMEOUT).memberList().join();
      return 0;
    }
    return client.txn().otherwise(reads).withTimeout(PROBE_TIMEOUT).commit().join().revision();
  }

  private void probeIfDue() {
    if (!probing.tryLock()) {
      return;
    }
    try {
      Watches running = watches;
      if (Math.abs(clock.millis() - probedAt) >= PROBE_MILLIS
          || running == null
          || running.isOver()) {
        probedAt = clock.millis();
        probe();
        problem = null;
      }
    } catch (CompletionException e) {
      if (Failures.needsLogin(e)) {
        stopWatches();
        throw e;
      }
      problem = findsNoLeader(e) ? NO_LEADER : Failures.text(e);
    } finally {
      probing.unlock();
    }
  }

  /** Returns whether a call has failed for want of a leader, and not of a connection. */
  public boolean findsNoLeader(Throwable failure) {
    return Failures.is(failure, EtcdError.NO_LEADER)
        || client
            .maintenance()
            .withTimeout(STATUS_TIMEOUT)
            .status()
            .handle((status, unreachable) -> status != null && status.leaderId() == 0)
            .join();
  }

  private void probe() {
    List<Span> known = spans;
    if (known == null || Math.abs(clock.millis() - permissionsAt) >= PERMISSIONS_MILLIS) {
      known = refreshPermissions();
    }
    Duration start = sinceEpoch();
    long revision;
    try {
      revision = verify(known);
    } catch (CompletionException e) {
      if (!Failures.is(e, EtcdError.PERMISSION_DENIED)) {
        throw e;
      }
      known = refreshPermissions();
      revision = verify(known);
    }
    double readMillis = Math.max(0, sinceEpoch().minus(start).toNanos() / 1e6);
    addSample(new Sample(clock.millis(), revision, log.total(), readMillis));
    Watches running = watches;
    if (running == null || running.isOver()) {
      stopWatches();
      forgetEvents();
      watches = Watches.start(client, known, revision, this::onEvents);
    }
  }

  private void onEvents(List<WatchEvent> events) {
    timelines.apply(events, clock.instant()); // First, since pages read them after a change.
    rates.add(events, clock.instant());
    log.add(events, clock.millis());
  }

  private void forgetEvents() {
    timelines.reset();
    rates.reset(clock.instant());
    log.reset();
  }

  private Duration sinceEpoch() {
    return Duration.between(Instant.EPOCH, clock.instant());
  }

  private void addSample(Sample sample) {
    synchronized (samples) {
      samples.add(sample);
      if (samples.size() > SAMPLES_MAX) {
        samples.remove();
      }
    }
  }

  private List<Span> refreshPermissions() {
    List<Span> now = readPermissions();
    if (!now.equals(spans)) {
      stopWatches();
      spans = now;
    }
    permissionsAt = clock.millis();
    return now;
  }

  private List<Span> readPermissions() {
    try {
      verify(List.of(Span.ALL));
      return List.of(Span.ALL);
    } catch (CompletionException e) {
      if (user().isEmpty() || !Failures.is(e, EtcdError.PERMISSION_DENIED)) {
        throw e;
      }
    }
    List<Span> granted = new ArrayList<>();
    for (String role : client.auth().userRoles(user()).join().names()) {
      for (Permission permission : client.auth().rolePermissions(role).join().permissions()) {
        if (permission.access() != Permission.Access.WRITE) {
          Span.of(permission.range())
              .relativeTo(Bytes.of(client.config().keyPrefix()))
              .ifPresent(granted::add);
        }
      }
    }
    return Span.merge(granted);
  }

  private void stopWatches() {
    Watches running = watches;
    watches = null;
    if (running != null) {
      running.close();
      forgetEvents();
    }
  }

  /** Ends the watches if no page has asked for changes for some time. */
  public void releaseIfIdle() {
    if (probing.tryLock()) {
      try {
        if (clock.millis() - probedAt >= IDLE_MILLIS) {
          stopWatches();
          spans = null;
        }
      } finally {
        probing.unlock();
      }
    }
  }

  @Override
  public void close() {
    client.close();
  }
}
