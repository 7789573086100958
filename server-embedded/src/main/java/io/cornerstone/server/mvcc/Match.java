package io.cornerstone.server.mvcc;

import com.google.protobuf.UnsafeByteOperations;
import io.cornerstone.protocol.wire.KeyValue;
import org.jspecify.annotations.Nullable;

/**
 * A version found in the index. Fields that the index does not hold are read from the engine on
 * first use. Not thread-safe.
 */
final class Match {
  private final Revision revision;
  // Null for an older version, whose fields are only in the engine.
  private final @Nullable KeyEntry latest;
  private @Nullable KeyValue kv;
  private @Nullable KeyValue numbers;

  /** The latest version of a key. */
  Match(KeyEntry entry) {
    this.revision = entry.latest();
    this.latest = entry;
  }

  /** An older version. */
  Match(Revision revision) {
    this.revision = revision;
    this.latest = null;
  }

  Revision revision() {
    return revision;
  }

  long modRevision() {
    return revision.main();
  }

  long createRevision(ChangeReader engine) {
    return latest != null ? latest.createRevision() : numbers(engine).getCreateRevision();
  }

  long version(ChangeReader engine) {
    return latest != null ? latest.version() : numbers(engine).getVersion();
  }

  /** Reads from the engine only for an older version or a key with a lease. */
  KeyValue withoutValue(ChangeReader engine) {
    if (latest == null || latest.isLeased()) {
      // Not kv(), which would keep the value in memory.
      return engine.get(revision).kv().toBuilder().clearValue().build();
    }
    return KeyValue.newBuilder()
        .setKey(UnsafeByteOperations.unsafeWrap(latest.key()))
        .setCreateRevision(latest.createRevision())
        .setModRevision(revision.main())
        .setVersion(latest.version())
        .build();
  }

  /** Keeps neither key nor value, so that filters and sorts need little memory. */
  private KeyValue numbers(ChangeReader engine) {
    KeyValue read = numbers;
    if (read == null) {
      read = engine.get(revision).kv().toBuilder().clearKey().clearValue().build();
      numbers = read;
    }
    return read;
  }

  KeyValue kv(ChangeReader engine) {
    KeyValue read = kv;
    if (read == null) {
      read = engine.get(revision).kv();
      kv = read;
    }
    return read;
  }
}
