package io.cornerstone.spring;

/**
 * Pauses and resumes the methods with {@link QueueListener} on this instance. The starter provides
 * the bean. Thread-safe. Each method throws {@link IllegalArgumentException} for a queue without
 * such a listener.
 */
public interface QueueListeners {
  /**
   * Lets the listeners of a queue take no further items, and waits for their running calls, at most
   * for {@code cornerstone.close-timeout}. Several listeners of one queue stop one after the other,
   * each with that timeout. If the application is not ready yet, they do not begin.
   *
   * <p>The wait includes calls that have outlasted an earlier pause, unless the caller is a queue
   * listener, its error handler or its interceptor.
   */
  void pause(String queue);

  /**
   * Ends a pause. Does nothing if there is none. A call that has outlasted the pause counts toward
   * the concurrency of its listener until it ends. With {@code
   * cornerstone.background.enabled=false}, no listener starts.
   */
  void resume(String queue);

  /** Whether the listeners of a queue are paused. */
  boolean isPaused(String queue);
}
