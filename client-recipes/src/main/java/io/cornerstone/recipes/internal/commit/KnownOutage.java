package io.cornerstone.recipes.internal.commit;

import io.cornerstone.client.Client;
import io.cornerstone.client.EtcdException;
import io.cornerstone.client.observe.CallObserver;
import io.cornerstone.client.observe.ClientObserver;
import io.cornerstone.client.txn.Compare;
import io.cornerstone.client.txn.Op;
import io.cornerstone.client.txn.Relation;
import io.cornerstone.internal.environment.Environment;
import io.cornerstone.internal.text.Log;
import io.cornerstone.recipes.internal.plumbing.Deadline;
import io.cornerstone.recipes.internal.plumbing.Failures;
import io.cornerstone.recipes.internal.plumbing.Slot;
import io.cornerstone.recipes.internal.plumbing.Timeouts;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Tells an outage of the cluster from an election or a full queue, which also hold up a write.
 *
 * <p>A write that is slow starts a probe, which is repeated until the cluster answers. An outage is
 * known when that write's call timeout has passed without such an answer. The probe is a write that
 * changes nothing, because a cluster whose disks hang can still answer reads. Thread-safe.
 */
final class KnownOutage {
  private static final Log LOG = Log.of(KnownOutage.class);

  /** A healthy cluster answers a write within this time. */
  private static final Duration SLOW = Duration.ofMillis(500);

  private static final Duration PROBE_PAUSE = Duration.ofMillis(200);

  /** The probe never touches it, and a denial is an answer too. */
  private static final String PROBED_KEY = "probe";

  private static final Set<String> WRITES =
      Set.of(
          "etcdserverpb.KV/Put",
          "etcdserverpb.KV/Txn",
          "etcdserverpb.KV/DeleteRange",
          "etcdserverpb.Lease/LeaseGrant");

  private final Client client;
  private final BooleanSupplier isClosed;
  private final Duration patience;
  private final AtomicReference<@Nullable Suspicion> current = new AtomicReference<>();

  KnownOutage(Client client, BooleanSupplier isClosed) {
    this.client = client;
    this.isClosed = isClosed;
    this.patience = Collections.min(List.of(SLOW, client.config().callTimeout().dividedBy(4)));
  }

  /**
   * Watches a write that has just begun.
   *
   * @param timeout one call timeout from before its begin
   */
  void watch(CompletableFuture<?> write, Deadline timeout) {
    Timeouts.limit(
        client,
        write,
        patience,
        () -> {
          Suspicion suspicion = new Suspicion(timeout);
          if (current.compareAndSet(null, suspicion)) {
            suspicion.begin();
          }
        });
  }

  /** Whether the cluster is slow to answer, as it also is during an election. */
  boolean isSuspected() {
    Suspicion suspicion = current.get();
    return suspicion != null && suspicion.isProbeLate();
  }

  boolean isKnown() {
    Suspicion suspicion = current.get();
    return suspicion != null && suspicion.isConfirmed();
  }

  /** Lasts from a slow write until the next answer to the probe, or to any other write. */
  private final class Suspicion implements ClientObserver {
    private final Deadline writeTimeout;
    private final Deadline probeAnswer = Deadline.after(patience, client);
    private final AtomicBoolean isLogged = new AtomicBoolean();
    private final Slot observation = new Slot();

    Suspicion(Deadline writeTimeout) {
      this.writeTimeout = writeTimeout;
    }

    void begin() {
      observation.put(client.observe(this));
      probe();
    }

    boolean isProbeLate() {
      return probeAnswer.leftNanos() == 0;
    }

    boolean isConfirmed() {
      boolean isConfirmed = isProbeLate() && writeTimeout.leftNanos() == 0;
      if (isConfirmed && !isLogged.getAndSet(true)) {
        LOG.warn("the cluster takes no writes; until it does, no commit waits for it");
      }
      return isConfirmed;
    }

    @Override
    public CallObserver callStarted(String method) {
      return outcome -> {
        if (outcome.failure().isEmpty() && WRITES.contains(method)) {
          end();
        }
      };
    }

    private void probe() {
      var _ =
          client
              .txn()
              .when(Compare.version(PROBED_KEY, Relation.LESS, 0))
              .then(Op.delete(PROBED_KEY))
              .commit()
              .whenComplete((answer, failure) -> probed(failure));
    }

    private void probed(@Nullable Throwable failure) {
      boolean isUnanswered =
          failure != null && Failures.unwrap(failure) instanceof EtcdException e && e.isTransient();
      if (isClosed.getAsBoolean()) {
        observation.close();
      } else if (!isUnanswered) {
        end();
      } else if (current.get() == this) {
        Environment.of(client).after(PROBE_PAUSE, this::probe);
      }
    }

    private void end() {
      observation.close();
      if (current.compareAndSet(this, null) && isLogged.get()) {
        LOG.info("the cluster takes writes again");
      }
    }
  }
}
