package io.cornerstone.server.datadir;

import io.cornerstone.server.store.SegmentEngine;
import io.cornerstone.server.wal.Wal;

/** Maximum sizes of the files of the log and of the store. */
public record FileSizes(Wal.Options log, SegmentEngine.Options store) {
  public static final FileSizes DEFAULT =
      new FileSizes(Wal.Options.DEFAULT, SegmentEngine.Options.DEFAULT);

  /** Returns these sizes with a cache of the store that is no larger than this. */
  public FileSizes withCacheBytesMax(long bytes) {
    return new FileSizes(log, store.withCacheBytes(Math.min(store.cacheBytes(), bytes)));
  }
}
