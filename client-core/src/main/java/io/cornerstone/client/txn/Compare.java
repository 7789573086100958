package io.cornerstone.client.txn;

import static java.util.Objects.requireNonNull;

import io.cornerstone.client.Bytes;
import io.cornerstone.client.KeyRange;
import io.cornerstone.client.lease.LeaseId;

/**
 * A condition of a transaction.
 *
 * <p>A condition on a range must hold for every key that exists in the range. A key that does not
 * exist has version, revisions and lease 0; a comparison of its value is always false. The same
 * applies to a range without keys.
 *
 * <p>Keys and values are given as bytes, or as text that is encoded in UTF-8.
 */
public sealed interface Compare {
  /** The keys that are compared. */
  KeyRange range();

  /** The relation that must hold between the stored value and the given one, in this order. */
  Relation relation();

  /** Compares the number of puts since the creation of the key. */
  record Version(KeyRange range, Relation relation, long version) implements Compare {
    /** Checks the arguments for null. */
    public Version {
      requireNonNull(range, "range");
      requireNonNull(relation, "relation");
    }
  }

  /** Compares the revision at which the key was created. */
  record CreateRevision(KeyRange range, Relation relation, long revision) implements Compare {
    /** Checks the arguments for null. */
    public CreateRevision {
      requireNonNull(range, "range");
      requireNonNull(relation, "relation");
    }
  }

  /** Compares the revision of the last put. */
  record ModRevision(KeyRange range, Relation relation, long revision) implements Compare {
    /** Checks the arguments for null. */
    public ModRevision {
      requireNonNull(range, "range");
      requireNonNull(relation, "relation");
    }
  }

  /** Compares the value, byte by byte. */
  record Value(KeyRange range, Relation relation, Bytes value) implements Compare {
    /** Checks the arguments for null. */
    public Value {
      requireNonNull(range, "range");
      requireNonNull(relation, "relation");
      requireNonNull(value, "value");
    }
  }

  /** Compares the lease that the key is attached to. */
  record Lease(KeyRange range, Relation relation, LeaseId lease) implements Compare {
    /** Checks the arguments for null. */
    public Lease {
      requireNonNull(range, "range");
      requireNonNull(relation, "relation");
      requireNonNull(lease, "lease");
    }
  }

  /**
   * A condition on keys of the whole store. A {@link io.cornerstone.client.view.Namespace} adds no
   * prefix to them. The conditions of a {@link Guard} are sent in this form.
   */
  record Absolute(Compare compare) implements Compare {
    /** Checks the argument for null. */
    public Absolute {
      requireNonNull(compare, "compare");
    }

    @Override
    public KeyRange range() {
      return compare.range();
    }

    @Override
    public Relation relation() {
      return compare.relation();
    }
  }

  /** The key exists. */
  static Compare exists(Bytes key) {
    return createRevision(key, Relation.GREATER, 0);
  }

  /** The key exists. */
  static Compare exists(String key) {
    return createRevision(key, Relation.GREATER, 0);
  }

  /** The key does not exist. */
  static Compare missing(Bytes key) {
    return createRevision(key, Relation.EQUAL, 0);
  }

  /** The key does not exist. */
  static Compare missing(String key) {
    return createRevision(key, Relation.EQUAL, 0);
  }

  /** Compares the number of puts since the creation of the key. */
  static Compare version(Bytes key, Relation relation, long version) {
    return new Version(KeyRange.single(key), relation, version);
  }

  /** Compares the number of puts since the creation of the key. */
  static Compare version(String key, Relation relation, long version) {
    return new Version(KeyRange.single(key), relation, version);
  }

  /** Compares the revision at which the key was created. */
  static Compare createRevision(Bytes key, Relation relation, long revision) {
    return new CreateRevision(KeyRange.single(key), relation, revision);
  }

  /** Compares the revision at which the key was created. */
  static Compare createRevision(String key, Relation relation, long revision) {
    return new CreateRevision(KeyRange.single(key), relation, revision);
  }

  /** Compares the revision of the last put. */
  static Compare modRevision(Bytes key, Relation relation, long revision) {
    return new ModRevision(KeyRange.single(key), relation, revision);
  }

  /** Compares the revision of the last put. */
  static Compare modRevision(String key, Relation relation, long revision) {
    return new ModRevision(KeyRange.single(key), relation, revision);
  }

  /** Compares the value, byte by byte. False for a missing key, even with {@code NOT_EQUAL}. */
  static Compare value(Bytes key, Relation relation, Bytes value) {
    return new Value(KeyRange.single(key), relation, value);
  }

  /** Compares the value, byte by byte. False for a missing key, even with {@code NOT_EQUAL}. */
  static Compare value(String key, Relation relation, String value) {
    return new Value(KeyRange.single(key), relation, Bytes.of(requireNonNull(value, "value")));
  }

  /** Compares the lease that the key is attached to. */
  static Compare lease(Bytes key, Relation relation, LeaseId lease) {
    return new Lease(KeyRange.single(key), relation, lease);
  }

  /** Compares the lease that the key is attached to. */
  static Compare lease(String key, Relation relation, LeaseId lease) {
    return new Lease(KeyRange.single(key), relation, lease);
  }
}
