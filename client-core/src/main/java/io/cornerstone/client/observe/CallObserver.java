package io.cornerstone.client.observe;

/** Receives the end of one call. */
@FunctionalInterface
public interface CallObserver {
  /** Ignores the call. */
  CallObserver NONE = outcome -> {};

  /**
   * Called when the call has ended, after all its attempts. Runs on the callback executor, usually
   * before the stages of the caller; if the caller cancels the call, on the caller's thread. For a
   * call of an STM transaction, it may run on the thread that waits for that call.
   */
  void ended(CallOutcome outcome);
}
