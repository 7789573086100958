package io.cornerstone.recipes.coordinator.internal.quota;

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
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Compacts the history of the cluster that is older than a span. Its rounds follow one another, and
 * each stage sees what the last one wrote.
 *
 * <p>In each round, an instance reads the key with the {@link RevisionAges}. If that is unchanged
 * since its last round, it adds the time in between and writes the key. Only the instance whose
 * write succeeds compacts, and the others see a change in their next round. It needs no session, so
 * it also works on a full store: an instance that cannot write keeps the ages in its memory.
 */
public final class Compactor implements Registration {
  private static final Logger LOG = LoggerFactory.getLogger(Compactor.class);

  private static final int ROUNDS_PER_SPAN = 10;
  private static final Duration PERIOD_MAX = Duration.ofMinutes(5);
  private static final int FAILURES_BEFORE_WARNING = 3;
  private static final Duration WARNING_INTERVAL = Duration.ofHours(1);

  private final Client client;
  private final Environment environment;
  private final Duration span;
  private final Duration period;
  private final Bytes key;
  private final Slot timer = new Slot();

  private long seenRevision = -1; // The key's revision in the last round; 0 if it was missing.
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
    var unused =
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
        .thenCompose(
            isPending -> {
              target.ifPresent(old -> ages = ages.from(isPending ? old : old + 1));
              return write(hasNews ? ages.withPresent(span) : ages, read)
                  .thenCompose(
                      turn ->
                          turn.then(
                              isPending ? () -> compact(target.getAsLong()) : Compactor::nothing));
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
        .exceptionallyCompose(
            failure ->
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
        .handle(
            (answer, failure) -> {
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
