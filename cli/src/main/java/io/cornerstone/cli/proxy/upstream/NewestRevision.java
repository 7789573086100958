package io.cornerstone.cli.proxy.upstream;

import com.google.protobuf.CodedInputStream;
import com.google.protobuf.ExtensionRegistryLite;
import io.cornerstone.protocol.wire.ResponseHeader;
import java.io.IOException;
import java.util.concurrent.atomic.AtomicLong;

/**
 * The highest revision that any client may have seen through this proxy. It is raised before a
 * response is sent. Thread-safe.
 */
public final class NewestRevision {
  /** Field 1 with a length: the header, in the responses that have one. */
  private static final int HEADER_TAG = 10;

  private final AtomicLong revision = new AtomicLong();

  /**
   * Reads the revision from the header of a response, without decoding the rest; 0 if it has none.
   */
  public static long of(byte[] response) {
    CodedInputStream input = CodedInputStream.newInstance(response);
    try {
      return input.readTag() == HEADER_TAG
          ? input
              .readMessage(ResponseHeader.parser(), ExtensionRegistryLite.getEmptyRegistry())
              .getRevision()
          : 0;
    } catch (IOException e) {
      return 0; // The client reports the malformed response.
    }
  }

  public long get() {
    return revision.get();
  }

  public void raise(long seen) {
    if (seen > revision.get()) {
      revision.accumulateAndGet(seen, Math::max);
    }
  }

  /** Goes back to the revision of a cluster that was restored from a snapshot. */
  public void reset(long expected, long restored) {
    revision.compareAndSet(expected, restored);
  }
}
