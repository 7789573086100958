package io.cornerstone.recipes.internal.quota;

import io.cornerstone.client.Bytes;
import io.cornerstone.client.Client;
import io.cornerstone.client.kv.GetOptions;
import io.cornerstone.client.maintenance.StatusResult;
import io.cornerstone.internal.environment.ParkingFuture;
import io.cornerstone.internal.environment.Waiting;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/** Warns of a database that nears its quota or is never compacted, and names the remedy. */
public final class QuotaWarning {
  /** etcd before 3.6 does not report its quota. */
  private static final long DEFAULT_QUOTA = 2L << 30;

  /** A store without compaction only grows, so its warning comes early. */
  private static final int UNCOMPACTED_PERCENT = 50;

  /** The deleted keys of this many writes slow down a scan of their range noticeably. */
  private static final long UNCOMPACTED_REVISIONS = 100_000;

  private static final String TURN_ON =
      "Start the members with --auto-compaction-retention=1h, or let the application compact with"
          + " CoordinatorOptions.withHistoryRetention, in Spring cornerstone.history-retention=1h.";

  /** A status does not tell which server answers, so the text covers all. */
  private static final String WHEN_FULL =
      "A full cluster refuses writes, and so locks, until space is freed. A Cornerstone"
          + " server newer than 0.13.0 then compacts old history by itself, unless its retention is"
          + " 0; etcd waits for an operator. ";

  private static final int PERCENT = 75;

  /** The size can pass the quota by the last writes. Beyond this, the quota is not the default. */
  private static final int DEFAULT_PERCENT_MAX = 110;

  private static final Duration TIMEOUT = Duration.ofSeconds(1);

  private QuotaWarning() {}

  /**
   * Asks any member. Empty if all is well, or if the cluster does not tell. Blocks.
   *
   * @param readable a key that the user may read, to ask for its history; it need not exist
   */
  public static Optional<String> read(Client client, Bytes readable) {
    return Waiting.join(
            client
                .maintenance()
                .withTimeout(TIMEOUT)
                .status()
                .handle((status, failure) -> Optional.ofNullable(status)))
        .flatMap(status -> read(client, readable, List.of(status)));
  }

  /** Returns the warning for the fullest of the members. Blocks. */
  public static Optional<String> read(Client client, Bytes readable, List<StatusResult> members) {
    return Waiting.join(ask(client, readable, members));
  }

  /** As {@link #read(Client, Bytes, List)}, without blocking. */
  static CompletableFuture<Optional<String>> ask(
      Client client, Bytes readable, List<StatusResult> members) {
    return members.stream()
        .max(Comparator.comparingLong(status -> percent(status.storage())))
        .filter(status ->
            isLarge(status.storage()) || status.header().revision() >= UNCOMPACTED_REVISIONS)
        .map(status ->
            hasFirstRevision(client, readable)
                .thenApply(hasFirst -> of(status.storage(), status.header().revision(), hasFirst)))
        .orElseGet(() -> ParkingFuture.completedFuture(Optional.empty()));
  }

  /**
   * Tells whether the store was never compacted. Without an answer the result is false, which is
   * harmless: the general warning recommends compaction too.
   */
  private static CompletableFuture<Boolean> hasFirstRevision(Client client, Bytes key) {
    GetOptions first = GetOptions.DEFAULT.withRevision(1).withSerializable().withCountOnly();
    return client
        .kv()
        .withTimeout(TIMEOUT)
        .get(key, first)
        .handle((found, failure) -> failure == null);
  }

  /** Whether a warning for this store is about its size, and not only about its history. */
  static boolean isLarge(StatusResult.Storage storage) {
    return percent(storage) >= UNCOMPACTED_PERCENT;
  }

  private static long percent(StatusResult.Storage storage) {
    long quota = storage.quotaBytes() == 0 ? DEFAULT_QUOTA : storage.quotaBytes();
    return Math.max(0, 100 * storage.sizeBytes() / quota); // A negative quota is none.
  }

  static Optional<String> of(
      StatusResult.Storage storage, long revision, boolean isNeverCompacted) {
    long percent = percent(storage);
    boolean isQuotaUnknown = storage.quotaBytes() == 0 && percent > DEFAULT_PERCENT_MAX;
    if (isNeverCompacted && !isLarge(storage) && revision >= UNCOMPACTED_REVISIONS) {
      return Optional.of(
          "The history of the cluster has never been compacted, and has more than %d revisions. It keeps each old value and deleted key, so it grows until it is full. %s%s"
              .formatted(roundedDown(revision - 1), WHEN_FULL, TURN_ON));
    }
    if (isNeverCompacted ? percent < UNCOMPACTED_PERCENT : percent < PERCENT || isQuotaUnknown) {
      return Optional.empty();
    }
    String state =
        (isQuotaUnknown
                ? "The database has " + (storage.sizeBytes() >> 20) + " MiB"
                : "The database fills "
                    + percent
                    + "% of "
                    + (storage.quotaBytes() > 0 ? "its quota" : "the default quota of 2 GiB"))
            + (storage.quotaBytes() > 0 ? "" : "; this version does not report its own quota")
            + ". "
            + WHEN_FULL;
    String compact =
        "run \"ctl compaction " + roundedDown(revision) + "\" and \"ctl defrag --cluster\"";
    String remedy;
    if (storage.inUseBytes() > 0 && storage.inUseBytes() < storage.sizeBytes() / 2) {
      remedy = "Most of the file is free space: run \"ctl defrag --cluster\".";
    } else if (isNeverCompacted) {
      remedy =
          "Its history has never been compacted, so each write stays. "
              + TURN_ON
              + " To free space now, "
              + compact
              + ".";
    } else {
      remedy =
          "Check that the members have --auto-compaction-retention, or the application a history retention. Delete unused keys, then "
              + compact
              + "; or raise --quota-backend-bytes.";
    }
    return Optional.of(state + remedy);
  }

  /**
   * Rounds down to two significant digits. The suggested command then changes seldom, and leaves
   * some history for watchers.
   */
  private static long roundedDown(long revision) {
    return revision < 100 ? revision : 10 * roundedDown(revision / 10);
  }
}
