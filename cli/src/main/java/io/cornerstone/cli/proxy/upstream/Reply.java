package io.cornerstone.cli.proxy.upstream;

import com.google.protobuf.Parser;
import io.grpc.Metadata;
import io.grpc.Status;

/**
 * All that a member has returned for a unary call.
 *
 * @param message the response; empty unless the status is OK
 */
@SuppressWarnings("ArrayRecordComponent") // Replies are neither compared nor changed.
public record Reply(Status status, Metadata headers, byte[] message, Metadata trailers) {
  /** Returns a successful reply without metadata. */
  public static Reply of(byte[] message) {
    return new Reply(Status.OK, new Metadata(), message, new Metadata());
  }

  /** Returns a failure without metadata. */
  public static Reply failed(Status status) {
    return new Reply(status, new Metadata(), new byte[0], new Metadata());
  }

  public boolean isOk() {
    return status.isOk();
  }

  /**
   * Decodes the response.
   *
   * @throws io.grpc.StatusRuntimeException if the call has failed
   */
  public <T> T parse(Parser<T> parser) {
    if (!isOk()) {
      throw status.asRuntimeException();
    }
    return Wire.parse(parser, message);
  }
}
