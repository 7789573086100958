package io.cornerstone.spring;

/**
 * Tells whether this instance leads an election of {@link LeaderOnly}. The starter provides the
 * bean. Thread-safe.
 */
public interface LeaderStatus {
  /**
   * Whether a method with {@code @LeaderOnly} and this name would run now. Like a call of it, this
   * waits for the first result of the election. The answer can be outdated at once, so use it for
   * display, and the annotation for work. Always false with {@code
   * cornerstone.background.enabled=false}, and otherwise always true with {@code
   * cornerstone.enabled=false}. It begins no campaign for an election whose methods all have
   * {@code @Scheduled}, if the application lacks {@code @EnableScheduling} or their cron is {@code
   * "-"}.
   *
   * @throws IllegalArgumentException if no method names the election
   */
  boolean isLeader(String election);
}
