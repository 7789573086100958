package io.cornerstone.cli.console.model;

import io.cornerstone.client.Bytes;
import io.cornerstone.client.CompactedException;
import io.cornerstone.client.Keyspace;
import io.cornerstone.client.kv.GetOptions;
import io.cornerstone.client.kv.KeyValue;
import io.cornerstone.client.kv.PutOptions;
import io.cornerstone.client.lease.LeaseId;
import io.cornerstone.client.txn.Compare;
import io.cornerstone.client.txn.Op;
import io.cornerstone.client.txn.Relation;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.concurrent.CompletionException;

/** The versions of one key, and changes that take effect only on the version that the user saw. */
public final class KeyVersions {
  private static final int VERSIONS_MAX = 12;
  private static final int BYTES_MAX = 2 << 20;

  /**
   * A version.
   *
   * @param value in Base64
   */
  public record Version(
      String value, long version, long modRevision, long createRevision, LeaseId lease) {}

  /** What precedes the versions of a page. */
  public enum Before {
    NOTHING,
    COMPACTED,
    MORE
  }

  /**
   * A page of the history since the key was created.
   *
   * @param key for a page, which may have spelled it otherwise than changes do
   * @param versions the newest first; none if the key does not exist
   */
  public record History(Bytes key, List<Version> versions, Before before) {}

  private final Keyspace keys;
  private final Bytes key;

  public KeyVersions(Keyspace keys, Bytes key) {
    if (key.isEmpty()) {
      throw new IllegalArgumentException("A key cannot be empty.");
    }
    this.keys = keys;
    this.key = key;
  }

  /**
   * Reads the versions up to a revision.
   *
   * @param revision 0 for the current one
   */
  public History history(long revision) {
    List<Version> versions = new ArrayList<>();
    long bytes = 0;
    long next = revision;
    while (versions.size() < VERSIONS_MAX && (bytes < BYTES_MAX || versions.size() < 2)) {
      KeyValue kv;
      try {
        kv = keys.kv().get(key, GetOptions.DEFAULT.withRevision(next)).join().first().orElse(null);
      } catch (CompletionException e) {
        if (e.getCause() instanceof CompactedException) {
          return new History(key, versions, Before.COMPACTED);
        }
        throw e;
      }
      if (kv != null) {
        String value = Base64.getEncoder().encodeToString(kv.value().toByteArray());
        versions.add(
            new Version(value, kv.version(), kv.modRevision(), kv.createRevision(), kv.lease()));
      }
      if (kv == null || kv.version() == 1) {
        return new History(key, versions, Before.NOTHING);
      }
      bytes += kv.value().size();
      next = kv.modRevision() - 1;
    }
    return new History(key, versions, Before.MORE);
  }

  /**
   * Sets the value and keeps the lease. Returns false if the key has changed.
   *
   * @param modRevision that of the version to replace; 0 to create the key
   */
  public boolean put(Bytes value, long modRevision) {
    PutOptions options =
        modRevision == 0 ? PutOptions.DEFAULT : PutOptions.DEFAULT.withIgnoreLease();
    return change(Op.put(key, value, options), modRevision);
  }

  /** Deletes the key. Returns false if it has changed. */
  public boolean delete(long modRevision) {
    return change(Op.delete(key), modRevision);
  }

  private boolean change(Op op, long modRevision) {
    Compare isUnchanged = Compare.modRevision(key, Relation.EQUAL, modRevision);
    return keys.txn().when(isUnchanged).then(op).commit().join().succeeded();
  }
}
