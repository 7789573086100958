package io.cornerstone.client.internal.scan;

import io.cornerstone.client.KeyRange;
import io.cornerstone.client.kv.GetOptions;
import io.cornerstone.client.kv.GetResult;
import java.util.concurrent.CompletableFuture;

/** The source of a scan. One page is requested at a time, in order of keys. */
@FunctionalInterface
public interface Pages {
  /**
   * Returns the first keys of the remaining range. The future's default executor is the callback
   * executor. A request without a revision is for the first page, or follows a compaction; its
   * result determines the revision of the next ones. A page that is empty or has no {@code more} is
   * the last one.
   */
  CompletableFuture<GetResult> page(KeyRange rest, GetOptions options);

  /** No further page will be requested. */
  default void cancel() {}
}
