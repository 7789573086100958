package io.cornerstone.client.internal.history;

import com.google.protobuf.ByteString;
import io.cornerstone.client.internal.env.Loop;
import io.cornerstone.internal.text.Log;
import io.cornerstone.protocol.wire.ResponseHeader;
import io.cornerstone.protocol.wire.StatusResponse;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Detects that the cluster was restored from a backup, has lost its data, or was replaced.
 *
 * <p><b>Suspicion and proof.</b> Headers of ordinary responses only raise a suspicion, because
 * members lag and proxies cache. Headers without a cluster id are made up by a proxy and are
 * ignored. Proof comes from requests of this class:
 *
 * <ul>
 *   <li>A linearizable read has another cluster id, or a lower revision than one that was seen
 *       before the read was sent. If another endpoint still serves the known history, the first one
 *       belongs to another cluster and is excluded instead.
 *   <li>The revision has grown by more than the Raft log has entries. An entry creates at most one
 *       revision, and a restore begins a new log.
 * </ul>
 *
 * <p>{@link #current}, {@link #accepts} and {@link #mayRead} are thread-safe; a response without a
 * suspicion costs a few atomic operations. All else runs on the client loop.
 */
public final class HistoryTracker {
  private static final Log LOG = Log.of(HistoryTracker.class);
  private static final long RETRY_NANOS = TimeUnit.SECONDS.toNanos(1);
  private static final long EXCLUSION_NANOS = TimeUnit.SECONDS.toNanos(10);

  private final Loop loop;
  private final Members members;
  private volatile History current = new History();
  private volatile ByteString readableKey = ByteString.copyFrom(new byte[] {0});
  private volatile Set<String> excluded = Set.of();

  private final List<Consumer<HistoryChange>> listeners = new ArrayList<>();
  private final Map<String, Verification> verifications = new HashMap<>();
  private @Nullable HistoryChange lastChange;

  /** The result of a verification. */
  public enum Verdict {
    /** The endpoint serves the current history, which may have just begun. */
    CURRENT,
    /** The endpoint belongs to another cluster. */
    FOREIGN,
    /** The endpoint has not answered. */
    UNKNOWN
  }

  public HistoryTracker(Loop loop, Members members) {
    this.loop = loop;
    this.members = members;
  }

  /** The current history. */
  public History current() {
    return current;
  }

  /** Sets the cluster of the first history, before the first request. */
  public void choose(long clusterId) {
    current.choose(clusterId);
  }

  /** Excludes an endpoint that has named another cluster than that of the current history. */
  public void excludeIfForeign(String endpoint, long clusterId) {
    if (clusterId != current.clusterId()) {
      exclude(endpoint, otherId(clusterId, current));
    }
  }

  /** Notes a key that the user can probably read, for the requests of this class. */
  public void mayRead(ByteString key) {
    if (!key.isEmpty()) {
      readableKey = key;
    }
  }

  /** Takes note of a request that was applied, and whose response was dropped. */
  public void applied(Object request) {
    mayRead(Evidence.readKey(request));
  }

  /**
   * Takes note of a response. Returns false if it must not be used before a {@link #check}.
   *
   * @param sentIn the current history when the request was sent
   * @param floor its revision at that time
   */
  public boolean accepts(History sentIn, long floor, Object request, Object response) {
    ResponseHeader header = Evidence.header(response);
    if (header.getClusterId() == 0) {
      return true;
    }
    History known = current;
    if (!known.isOfCluster(header)) {
      return false;
    }
    mayRead(Evidence.readKey(request));
    if (known != sentIn || !Evidence.isLinearizable(request)) {
      return true; // Its revision may belong to an earlier history.
    }
    known.saw(header.getRevision());
    return header.getRevision() >= floor;
  }

  /**
   * Decides on a response that was not accepted. If the history has changed, the listeners run
   * first, so that what the caller starts with the response belongs to the new history.
   *
   * @param then told whether the response is from this client's cluster
   */
  public void check(String endpoint, Object response, Consumer<Boolean> then) {
    ResponseHeader header = Evidence.header(response);
    verify(
        endpoint,
        verdict -> then.accept(verdict != Verdict.FOREIGN && current.isOfCluster(header)));
  }

  /**
   * Reports a revision that an earlier history has reached and the current one has not. A watcher
   * that continues after such a revision would skip events.
   *
   * @param isWanted whether the caller still needs the result
   */
  public void checkAbandoned(
      long revision, BooleanSupplier isWanted, Consumer<HistoryChange> whenAbandoned) {
    History known = current;
    HistoryChange change = lastChange;
    if (change == null
        || revision <= known.revision()
        || revision > known.abandonedRevision()
        || !isWanted.getAsBoolean()) {
      return;
    }
    members.read(
        null,
        readableKey,
        header -> {
          if (header == null || !known.isOfCluster(header)) {
            loop.schedule(RETRY_NANOS, () -> checkAbandoned(revision, isWanted, whenAbandoned));
          } else if (header.getRevision() < revision) {
            whenAbandoned.accept(change);
          }
        });
  }

  /**
   * Finds out whether the cluster continues a history, and changes nothing. Asks the endpoints in
   * turn until one responds.
   *
   * @param since a revision of that history; the Raft log must be long enough for all later ones
   * @param isWanted whether the caller still needs the result
   */
  public void checkContinues(
      History known, long since, BooleanSupplier isWanted, Consumer<Boolean> then) {
    new ContinuityCheck(known, since, isWanted, then).read();
  }

  /** Adds a listener, before the first request. Listeners run in this order. */
  void onChange(Consumer<HistoryChange> listener) {
    listeners.add(listener);
  }

  /** Finds out which history an endpoint serves. Concurrent callers share the requests. */
  public void verify(String endpoint, Consumer<Verdict> then) {
    if (excluded.contains(endpoint) && !others(endpoint).isEmpty()) {
      then.accept(Verdict.FOREIGN);
      return;
    }
    Verification running = verifications.get(endpoint);
    if (running != null) {
      running.waiting.add(then);
      return;
    }
    Verification fresh = new Verification(endpoint);
    fresh.waiting.add(then);
    verifications.put(endpoint, fresh);
    fresh.start();
  }

  /** Checks that the Raft log of a member can contain all revisions after {@code since}. */
  void verifyLog(String endpoint, long since, Consumer<Verdict> then) {
    verifyLog(endpoint, current, since, 2, then);
  }

  /**
   * A member does not read its revision and its indexes at the same instant. So the log must be too
   * short by half, and in more than one response.
   */
  private void verifyLog(
      String endpoint, History known, long since, int responses, Consumer<Verdict> then) {
    members.status(
        endpoint,
        status -> {
          if (status == null) {
            then.accept(Verdict.UNKNOWN);
          } else if (known != current || !isLogTooShort(known, status, since)) {
            then.accept(Verdict.CURRENT);
          } else if (responses > 1) {
            verifyLog(endpoint, known, since, responses - 1, then);
          } else {
            ResponseHeader header = status.getHeader();
            String evidence =
                "its revision went from %s to %s, but its log has only %s entries"
                    .formatted(since, header.getRevision(), entries(status));
            change(new HistoryChange(evidence, header.getRevision(), true), header, endpoint);
            then.accept(Verdict.CURRENT);
          }
        });
  }

  private static boolean isLogTooShort(History known, StatusResponse status, long since) {
    return entries(status) > 0
        && status.getHeader().getClusterId() == known.clusterId()
        && (status.getHeader().getRevision() - since) / 2 > entries(status);
  }

  private static long entries(StatusResponse status) {
    return Math.max(status.getRaftIndex(), status.getRaftAppliedIndex());
  }

  private List<String> others(String endpoint) {
    return members.endpoints().stream()
        .filter(other -> !other.equals(endpoint) && !excluded.contains(other))
        .toList();
  }

  private void change(HistoryChange change, ResponseHeader first, String endpoint) {
    History over = current;
    current = over.next(first);
    over.endWith(change);
    lastChange = change;
    setExcluded(Set.of());
    LOG.warn(
        "{}; it was probably restored from a backup or has lost its data. Leases and locks are"
            + " lost, watchers end, and caches list their keys again: endpoint={}",
        change.reason(),
        endpoint);
    listeners.forEach(listener -> listener.accept(change));
  }

  private void exclude(String endpoint, String evidence) {
    Set<String> more = new HashSet<>(excluded);
    if (more.add(endpoint)) {
      setExcluded(more);
      LOG.warn(
          "{} belongs to another cluster than the other endpoints and is not used: {}",
          endpoint,
          evidence);
      reviewLater(endpoint, current);
    }
  }

  /** Uses an excluded endpoint again once it serves the known history. */
  private void reviewLater(String endpoint, History known) {
    loop.schedule(EXCLUSION_NANOS, () -> review(endpoint, known));
  }

  private void review(String endpoint, History known) {
    if (known != current) {
      return;
    }
    if (!members.endpoints().contains(endpoint)) {
      include(endpoint);
      return;
    }
    long floor = known.revision();
    members.read(
        endpoint,
        readableKey,
        header -> {
          if (known == current && header != null && continues(known, floor, header)) {
            LOG.info("{} belongs to the cluster again", endpoint);
            include(endpoint);
          } else {
            reviewLater(endpoint, known);
          }
        });
  }

  private void include(String endpoint) {
    Set<String> fewer = new HashSet<>(excluded);
    fewer.remove(endpoint);
    setExcluded(fewer);
  }

  private void setExcluded(Set<String> endpoints) {
    excluded = Set.copyOf(endpoints);
    members.exclude(excluded);
  }

  private static String otherId(long clusterId, History known) {
    return "its cluster id is %x instead of %x".formatted(clusterId, known.clusterId());
  }

  private static boolean continues(History known, long floor, ResponseHeader header) {
    return known.isOfCluster(header) && header.getRevision() >= floor;
  }

  /** A linearizable read shows a lower revision, and a status shows a raised one. */
  private final class ContinuityCheck {
    private final History known;
    private final long since;
    private final BooleanSupplier isWanted;
    private final Consumer<Boolean> then;
    private int attempts;

    ContinuityCheck(History known, long since, BooleanSupplier isWanted, Consumer<Boolean> then) {
      this.known = known;
      this.since = since;
      this.isWanted = isWanted;
      this.then = then;
    }

    void read() {
      if (!isWanted.getAsBoolean()) {
        return;
      }
      List<String> endpoints = others("");
      if (endpoints.isEmpty()) {
        loop.schedule(RETRY_NANOS, this::read);
        return;
      }
      String endpoint = endpoints.get(Math.floorMod(attempts++, endpoints.size()));
      long floor = known.revision();
      members.read(
          endpoint,
          readableKey,
          header -> {
            if (header == null) {
              read(); // The read has taken its whole timeout.
            } else if (continues(known, floor, header)) {
              members.status(endpoint, this::answered);
            } else {
              then.accept(false);
            }
          });
    }

    private void answered(@Nullable StatusResponse status) {
      if (status == null) {
        read();
      } else {
        then.accept(known == current && !isLogTooShort(known, status, since));
      }
    }
  }

  /** Reads at one endpoint, and at the others if the result contradicts the known history. */
  private final class Verification {
    final List<Consumer<Verdict>> waiting = new ArrayList<>();
    private final String endpoint;
    private final History known = current;
    private final long floor = known.revision(); // From before all reads.
    private int unanswered; // Of the other endpoints.
    private boolean isKnownServed; // By another endpoint.

    Verification(String endpoint) {
      this.endpoint = endpoint;
    }

    void start() {
      read(this::askOthers);
    }

    /** Ends the verification, unless the endpoint contradicts the known history. */
    private void read(Consumer<ResponseHeader> whenContradicted) {
      members.read(
          endpoint,
          readableKey,
          header -> {
            if (header == null) {
              end(Verdict.UNKNOWN);
            } else if (known != current
                || header.getClusterId() == 0
                || continues(known, floor, header)) {
              end(Verdict.CURRENT);
            } else {
              whenContradicted.accept(header);
            }
          });
    }

    private void askOthers(ResponseHeader contradiction) {
      List<String> others = others(endpoint);
      unanswered = others.size();
      if (others.isEmpty()) {
        changed(contradiction);
      }
      for (String other : others) {
        members.read(other, readableKey, header -> otherAnswered(header, contradiction));
      }
    }

    private void otherAnswered(@Nullable ResponseHeader header, ResponseHeader contradiction) {
      if (isKnownServed) {
        return;
      }
      if (header != null && continues(known, floor, header)) {
        isKnownServed = true;
        // Two clusters can have the same id. Only a later read with a lower revision shows that.
        read(again -> {
          exclude(endpoint, evidence(again));
          end(Verdict.FOREIGN);
        });
      } else if (--unanswered == 0) {
        changed(contradiction);
      }
    }

    private void changed(ResponseHeader header) {
      if (known == current) {
        change(new HistoryChange(evidence(header), header.getRevision(), false), header, endpoint);
      }
      end(Verdict.CURRENT);
    }

    private String evidence(ResponseHeader header) {
      return header.getClusterId() == known.clusterId()
          ? "its revision is %s, but %s was seen before".formatted(header.getRevision(), floor)
          : otherId(header.getClusterId(), known);
    }

    private void end(Verdict verdict) {
      verifications.remove(endpoint);
      waiting.forEach(then -> then.accept(verdict));
    }
  }
}
