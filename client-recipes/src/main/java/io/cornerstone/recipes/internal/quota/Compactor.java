package io.cornerstone.recipes.internal.quota;

import io.cornerstone.client.Bytes;
import io.cornerstone.client.Client;
import io.cornerstone.client.Registration;
import io.cornerstone.client.kv.GetOptions;
import io.cornerstone.client.kv.GetResult;
import io.cornerstone.client.kv.KeyValue;
import io.cornerstone.client.txn.Compare;
import io.cornerstone.client.txn.Op;
import io.cornerstone.client.txn.Relation;
import io.cornerstone.internal.environment.Environment;
import io.cornerstone.internal.environment.ParkingFuture;
import io.cornerstone.internal.text.Durations;
import io.cornerstone.internal.text.Log;
import io.cornerstone.protocol.EtcdError;
import io.cornerstone.recipes.internal.plumbing.Failures;
import io.cornerstone.recipes.internal.plumbing.Slot;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Compacts the history of the cluster that is older than a span of time.
 *
 * <p>A revision has no time, and the clocks of the instances may be wrong. So the instances share a
 * key with {@link RevisionAges}, which are sample revisions with the time that has passed since
 * each. In each round, an instance reads that key. If it is unchanged since its last round, the
 * instance adds the time in between to all ages, adds a sample if the store has changed, and writes
 * the key. It then compacts at the newest sample that is as old as the span. Only the instance
 * whose write succeeds compacts, and the others see a change in their next round.
 *
 * <p>For example, with a span of 30 minutes there is a round every 3 minutes. If the key has
 * revision 500 with an age of 28 minutes, the next round makes that 31 minutes, and compacts at
 * 500.
 *
 * <p>The compactor needs no session, so it also works on a full store: an instance that cannot
 * write keeps the ages in its memory, and compacts by them. The fields need no lock, since a round
 * starts only when the last one has ended, and its stages follow one another.
 */
public final class Compactor implements Registration {
  private static final Log LOG = Log.of(Compactor.class);

  /** More rounds would keep the history closer to the span. Each costs every instance a read. */
  private static final int ROUNDS_PER_SPAN = 10;

  /**
   * Bounds the time between two rounds if the span is long. Ages grow only between two rounds of
   * one instance, so a longer period would lose more time at each restart. A shorter one costs
   * reads.
   */
  private static final Duration PERIOD_MAX = Duration.ofMinutes(5);

  /**
   * A round can fail in a short outage, and the next one makes up for it. So only this many
   * failures in a row cause a warning.
   */
  private static final int FAILURES_BEFORE_WARNING = 3;

  /** A lasting cause, such as a missing permission, fails each round. This limits its warnings. */
  private static final Duration WARNING_INTERVAL = Duration.ofHours(1);

  private final Client client;
  private final Environment environment;
  private final Duration span;
  private final Duration period;
  private final Bytes key;
  private final Slot timer = new Slot();

  /**
   * The revision of the key in the last round. It is 0 if the key was missing, and -1 before the
   * first round.
   */
  private long seenRevision = -1;

  /** The time up to which the ages are counted: that of the last read or write of the key. */
  private long seenNanos;

  private RevisionAges ages = RevisionAges.NONE;

  /**
   * The latest revision of the store that the ages account for. A later one shows that others have
   * written.
   */
  private long knownRevision;

  private int failures;
  private long warningNanos;

  private Compactor(Client client, Duration span) {
    this.client = client;
    this.environment = Environment.of(client);
    this.span = span;
    this.period = Collections.min(List.of(PERIOD_MAX, span.dividedBy(ROUNDS_PER_SPAN)));
    this.key = Bytes.of("cornerstone/compaction/" + span);
    this.warningNanos = environment.nanos();
  }

  /** Sends the first request in the background. */
  public static Registration start(Client client, Duration span) {
    Compactor compactor = new Compactor(client, span);
    compactor.timer.put(compactor.environment.after(Duration.ZERO, compactor::round));
    return compactor;
  }

  private void round() {
    var _ =
        ParkingFuture.completedFuture(key)
            .thenCompose(client.kv()::get)
            .thenCompose(this::onRead)
            .whenComplete((done, failure) -> ended(failure));
  }

  private CompletableFuture<?> onRead(GetResult read) {
    long revision = read.first().map(KeyValue::modRevision).orElse(0L);
    long nowNanos = environment.nanos();
    Duration waited = Duration.ofNanos(nowNanos - seenNanos);
    seenNanos = nowNanos;
    if (revision != seenRevision || read.revision() < knownRevision) {
      seenRevision = revision; // Another instance has had this round, or the store was restored.
      knownRevision = revision;
      ages =
          read.first()
              .map(stored -> RevisionAges.decode(stored, read.header().clusterId()))
              .orElse(RevisionAges.NONE);
      return ParkingFuture.completedFuture(null);
    }
    boolean hasNews = read.revision() > knownRevision;
    if (!hasNews && ages.samples().isEmpty()) {
      return ParkingFuture.completedFuture(null); // An idle store gets no write.
    }
    ages = ages.after(waited);
    OptionalLong target = ages.olderThan(span);
    return isPending(target)
        .thenCompose(isPending -> {
          // The sample of the target stays until a later round has seen it compacted, so that a
          // failed compaction is repeated.
          target.ifPresent(old -> ages = ages.from(isPending ? old : old + 1));
          return write(hasNews ? ages.withPresent(span) : ages, read)
              .thenCompose(turn ->
                  turn.then(isPending ? () -> compact(target.getAsLong()) : Compactor::nothing));
        });
  }

  /**
   * Tells whether the history before this revision still exists. A server would log an error if we
   * asked for a compaction that it has already made.
   */
  private CompletableFuture<Boolean> isPending(OptionalLong target) {
    if (target.orElse(0) <= 1) {
      return ParkingFuture.completedFuture(false);
    }
    GetOptions before = GetOptions.DEFAULT.withRevision(target.getAsLong() - 1).withCountOnly();
    return unlessCompacted(client.kv().get(key, before));
  }

  private CompletableFuture<?> compact(long revision) {
    return unlessCompacted(client.kv().compact(revision))
        .thenRun(() -> LOG.debug("the history before revision {} is compacted", revision));
  }

  private static CompletableFuture<?> nothing() {
    return ParkingFuture.completedFuture(null);
  }

  /** Completes with false if the revision of the request is compacted. */
  private static CompletableFuture<Boolean> unlessCompacted(CompletableFuture<?> request) {
    return request
        .thenApply(answer -> true)
        .exceptionallyCompose(failure ->
            Failures.is(failure, EtcdError.COMPACTED)
                ? ParkingFuture.completedFuture(false)
                : ParkingFuture.failedFuture(failure));
  }

  /**
   * The outcome of the write of a round.
   *
   * @param failure of a write that was refused or not answered; the round goes on without it
   */
  private record Turn(boolean isOwn, @Nullable Throwable failure) {
    CompletableFuture<?> then(Supplier<CompletableFuture<?>> work) {
      CompletableFuture<?> done = isOwn ? work.get() : nothing();
      return failure == null
          ? done
          : done.thenCompose(ended -> ParkingFuture.failedFuture(failure));
    }
  }

  /**
   * Stores the ages. The newest sample gets the revision of this write, because old servers must
   * not be compacted at the revision of a deletion.
   */
  private CompletableFuture<Turn> write(RevisionAges next, GetResult read) {
    long readRevision = read.revision();
    return client
        .txn()
        .when(Compare.modRevision(key, Relation.EQUAL, seenRevision))
        .then(Op.put(key, next.encode(read.header().clusterId())))
        .commit()
        .handle((answer, failure) -> {
          boolean isStored = failure == null && answer.succeeded();
          boolean isLast = isStored && answer.revision() == readRevision + 1;
          ages = next.writtenAt(isStored ? answer.revision() : readRevision);
          knownRevision = isLast ? answer.revision() : readRevision;
          seenRevision = isStored ? answer.revision() : seenRevision;
          seenNanos = environment.nanos();
          return new Turn(isStored || failure != null, failure);
        });
  }

  private void ended(@Nullable Throwable failure) {
    if (failure != null && Failures.isClientClosed(failure)) {
      return;
    }
    failures = failure == null ? 0 : failures + 1;
    if (failure != null
        && failures >= FAILURES_BEFORE_WARNING
        && environment.nanos() - warningNanos >= 0) {
      warningNanos = environment.nanos() + WARNING_INTERVAL.toNanos();
      LOG.warn(
          "the history retention of {} does not work: {}. {}",
          Durations.text(span),
          Failures.summarize(Failures.unwrap(failure)),
          remedy(failure));
    }
    timer.put(environment.after(period, this::round));
  }

  private String remedy(Throwable failure) {
    if (Failures.is(failure, EtcdError.NO_SPACE)) {
      return "The store is full. This instance still compacts what is older than the span. After that,"
          + " or after \"ctl compaction\", run \"ctl defrag --cluster\" and \"ctl alarm disarm\"";
    } else if (Failures.isDenied(failure)) {
      return "With access control, only the role root may compact. Give this user that role, or"
          + " remove the option and start the members with --auto-compaction-retention";
    }
    return "This instance keeps trying";
  }

  @Override
  public void close() {
    timer.close();
  }
}
