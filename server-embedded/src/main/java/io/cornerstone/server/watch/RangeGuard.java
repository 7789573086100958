package io.cornerstone.server.watch;

import com.google.protobuf.ByteString;
import org.jspecify.annotations.Nullable;

/** Decides whether a client may watch a range. */
public interface RangeGuard {
  /** Permits everything. For the server's own watchers, which are not refused for memory either. */
  RangeGuard NONE = (key, rangeEnd) -> null;

  /**
   * Checks the range exactly as it will be watched. Apply thread.
   *
   * @param rangeEnd empty for a single key, one zero byte for no upper bound
   * @return the reason to cancel the watch; null if it is permitted
   */
  @Nullable String refusal(ByteString key, ByteString rangeEnd);
}
