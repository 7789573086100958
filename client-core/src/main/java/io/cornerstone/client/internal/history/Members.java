package io.cornerstone.client.internal.history;

import com.google.protobuf.ByteString;
import io.cornerstone.protocol.wire.ResponseHeader;
import io.cornerstone.protocol.wire.StatusResponse;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The endpoints of a client, for the requests of the {@link HistoryTracker}. Each request has one
 * result, on the client loop, within a short time: null if there was no answer.
 */
public interface Members {
  /** Receives the result of a request. */
  @FunctionalInterface
  interface Answer<T> {
    void accept(@Nullable T result);
  }

  /** All endpoints, including the excluded ones. */
  List<String> endpoints();

  /** Sets the endpoints that calls and streams do not use while there are others. */
  void exclude(Set<String> endpoints);

  /**
   * Gets the header of a linearizable request.
   *
   * @param endpoint null for any
   * @param key a key that the user can probably read
   */
  void read(@Nullable String endpoint, ByteString key, Answer<ResponseHeader> then);

  /** Gets the status of a member; an empty one if the member refuses the request. */
  void status(String endpoint, Answer<StatusResponse> then);
}
