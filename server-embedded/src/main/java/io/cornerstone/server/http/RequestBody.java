package io.cornerstone.server.http;

/** Receives the body of one request in pieces. Called on the event loop. */
public interface RequestBody {
  /** Discards the body. */
  RequestBody IGNORED =
      new RequestBody() {
        @Override
        public void data(byte[] bytes) {}

        @Override
        public void end() {}
      };

  /** Returns whether the body is a stream of messages, which has no size or time limit. */
  default boolean isStream() {
    return false;
  }

  /** Returns the number of buffered bytes of an incomplete message in a stream. */
  default int keptBytes() {
    return 0;
  }

  /** Returns whether the receiver cannot accept more data at the moment. */
  default boolean isFull() {
    return false;
  }

  /** Sets the callback for when {@link #isFull} becomes false. */
  default void onRoom(Runnable action) {}

  void data(byte[] bytes);

  /** Called after the last piece. */
  void end();

  /**
   * Called after {@link #end} if the connection reads no more until the response is complete. It
   * may then not notice that the client is gone.
   */
  default void readingStopped() {}
}
