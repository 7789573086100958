package io.cornerstone.client.kv;

import static java.util.Objects.requireNonNull;

import java.util.List;
import org.jspecify.annotations.Nullable;

/** Options of a get. Immutable; start from {@link #DEFAULT}. */
public final class GetOptions {
  /** The newest revision, linearizable, all keys with values, in ascending order of keys. */
  public static final GetOptions DEFAULT =
      new GetOptions(0, 0, Sort.DEFAULT, Bounds.NONE, Bounds.NONE, false, false, false);

  private final long revision;
  private final long limit;
  private final Sort sort;
  private final Bounds modRevision;
  private final Bounds createRevision;
  private final boolean serializable;
  private final boolean keysOnly;
  private final boolean countOnly;

  /** The field that keys are sorted by. */
  public enum SortTarget {
    KEY,
    VERSION,
    CREATE_REVISION,
    MOD_REVISION,
    VALUE
  }

  /** The direction of the order. {@code NONE} is ascending. */
  public enum SortOrder {
    NONE,
    ASCENDING,
    DESCENDING
  }

  private record Sort(SortTarget target, SortOrder order) {
    /** Ascending by key. */
    static final Sort DEFAULT = new Sort(SortTarget.KEY, SortOrder.NONE);

    Sort {
      requireNonNull(target, "target");
      requireNonNull(order, "order");
    }
  }

  /** Inclusive bounds; 0 stands for no bound. */
  private record Bounds(long min, long max) {
    static final Bounds NONE = new Bounds(0, 0);
  }

  private GetOptions(
      long revision,
      long limit,
      Sort sort,
      Bounds modRevision,
      Bounds createRevision,
      boolean serializable,
      boolean keysOnly,
      boolean countOnly) {
    this.revision = revision;
    this.limit = limit;
    this.sort = sort;
    this.modRevision = modRevision;
    this.createRevision = createRevision;
    this.serializable = serializable;
    this.keysOnly = keysOnly;
    this.countOnly = countOnly;
  }

  /** Reads at this revision; 0, the default, for the newest. */
  public GetOptions withRevision(long revision) {
    return new GetOptions(
        revision, limit, sort, modRevision, createRevision, serializable, keysOnly, countOnly);
  }

  /** Returns at most this many keys; 0, the default, for all. */
  public GetOptions withLimit(long limit) {
    return new GetOptions(
        revision, limit, sort, modRevision, createRevision, serializable, keysOnly, countOnly);
  }

  /**
   * Sorts at the server, before the limit applies. Any order but the default one makes the server
   * read the whole range. The order of equal elements is undefined.
   */
  public GetOptions withSort(SortTarget target, SortOrder order) {
    Sort sort = new Sort(target, order);
    return new GetOptions(
        revision, limit, sort, modRevision, createRevision, serializable, keysOnly, countOnly);
  }

  /** Returns only keys last written at a revision in {@code [min, max]}; 0 for no bound. */
  public GetOptions withModRevision(long min, long max) {
    Bounds bounds = new Bounds(min, max);
    return new GetOptions(
        revision, limit, sort, bounds, createRevision, serializable, keysOnly, countOnly);
  }

  /** Returns only keys created at a revision in {@code [min, max]}; 0 for no bound. */
  public GetOptions withCreateRevision(long min, long max) {
    Bounds bounds = new Bounds(min, max);
    return new GetOptions(
        revision, limit, sort, modRevision, bounds, serializable, keysOnly, countOnly);
  }

  /**
   * Reads the local state of the member that answers, which may be stale. Cheaper than a
   * linearizable read, and works while the cluster has no leader.
   */
  public GetOptions withSerializable() {
    return new GetOptions(
        revision, limit, sort, modRevision, createRevision, true, keysOnly, countOnly);
  }

  /** Returns keys without values. etcd 3.7 omits their leases too. */
  public GetOptions withKeysOnly() {
    return new GetOptions(
        revision, limit, sort, modRevision, createRevision, serializable, true, countOnly);
  }

  /** Returns the number of keys only. */
  public GetOptions withCountOnly() {
    return new GetOptions(
        revision, limit, sort, modRevision, createRevision, serializable, keysOnly, true);
  }

  /** The revision to read at; 0 for the newest. */
  public long revision() {
    return revision;
  }

  /** The greatest number of keys to return; 0 for all. */
  public long limit() {
    return limit;
  }

  /** The field that keys are sorted by. */
  public SortTarget sortTarget() {
    return sort.target;
  }

  /** The direction of the order. */
  public SortOrder sortOrder() {
    return sort.order;
  }

  /** The lowest modRevision to return; 0 for no bound. */
  public long minModRevision() {
    return modRevision.min;
  }

  /** The highest modRevision to return; 0 for no bound. */
  public long maxModRevision() {
    return modRevision.max;
  }

  /** The lowest createRevision to return; 0 for no bound. */
  public long minCreateRevision() {
    return createRevision.min;
  }

  /** The highest createRevision to return; 0 for no bound. */
  public long maxCreateRevision() {
    return createRevision.max;
  }

  /** Whether a member may answer from its local state. */
  public boolean serializable() {
    return serializable;
  }

  /** Whether values are left out. */
  public boolean keysOnly() {
    return keysOnly;
  }

  /** Whether keys are only counted. */
  public boolean countOnly() {
    return countOnly;
  }

  private List<Object> settings() {
    return List.of(
        revision, limit, sort, modRevision, createRevision, serializable, keysOnly, countOnly);
  }

  @Override
  public boolean equals(@Nullable Object other) {
    return other instanceof GetOptions options && settings().equals(options.settings());
  }

  @Override
  public int hashCode() {
    return settings().hashCode();
  }

  @Override
  public String toString() {
    return "GetOptions" + settings();
  }
}
