package io.cornerstone.server.auth;

import com.google.protobuf.ByteString;
import io.cornerstone.protocol.EtcdError;
import io.cornerstone.protocol.wire.Permission;
import io.cornerstone.server.mvcc.KeyRange;
import io.cornerstone.server.mvcc.KeyRanges;
import io.cornerstone.server.refusal.RefusedException;

/** The keys that a user may read and write. Immutable. */
public final class Rights {
  /** All rights: those of the role root, and of everyone while access control is off. */
  public static final Rights ALL = new Rights(true);

  private final boolean hasAll;
  // Not changed after the construction.
  private final KeyRanges readable = new KeyRanges();
  private final KeyRanges writable = new KeyRanges();

  private Rights(boolean hasAll) {
    this.hasAll = hasAll;
  }

  /** Merges permissions. Adjacent ranges become one. */
  static Rights of(Iterable<Permission> permissions) {
    final Rights rights = new Rights(false);
    for (Permission permission : permissions) {
      final KeyRange range = KeyRange.of(permission.getKey(), permission.getRangeEnd());
      switch (permission.getPermType()) {
        case READ -> rights.readable.add(range);
        case WRITE -> rights.writable.add(range);
        case READWRITE -> {
          rights.readable.add(range);
          rights.writable.add(range);
        }
        case UNRECOGNIZED -> {} // As in etcd.
      }
    }
    return rights;
  }

  /** Whether these rights include every key. */
  public boolean hasAll() {
    return hasAll;
  }

  /**
   * Checks whether all keys in a range may be read.
   *
   * @param rangeEnd as in requests: empty for a single key, one zero byte for no upper bound
   * @throws RefusedException PERMISSION_DENIED
   */
  public void checkRead(ByteString key, ByteString rangeEnd) {
    refuseUnless(hasAll || readable.covers(KeyRange.of(key, rangeEnd)));
  }

  /** Like {@link #checkRead}, for writing. */
  public void checkWrite(ByteString key, ByteString rangeEnd) {
    refuseUnless(hasAll || writable.covers(KeyRange.of(key, rangeEnd)));
  }

  private static void refuseUnless(boolean isPermitted) {
    if (!isPermitted) {
      throw new RefusedException(EtcdError.PERMISSION_DENIED);
    }
  }
}
