package io.cornerstone.server.autopilot.report;

import io.cornerstone.server.autopilot.cluster.MemberInfo;
import io.cornerstone.server.autopilot.cluster.Timing;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Numbers what the leader has to tell, so that a stable cluster needs few calls.
 *
 * <p>An instance at rest calls with the number that it knows, and the leader holds that call until
 * the number changes. The number changes with any change in the cluster, and at the latest after
 * {@link Timing#rest}. So the instance learns at once of a change, and of the end of the leader's
 * process.
 *
 * <p>If the leader only falls silent, a voter learns that from its member. A standby notices that
 * the pulses have ended, which it gets while its call waits.
 */
public final class News {
  /**
   * This stands for no number. In a call, it asks for an answer at once. In an answer, it asks for
   * frequent calls.
   */
  public static final long NONE = 0;

  private record Content(
      List<MemberInfo> members,
      @Nullable LeaderReply reply,
      boolean isAtRest,
      boolean isLeaving,
      boolean isRanked) {}

  private final Timing timing;
  private @Nullable Content content;
  private long number = NONE;
  private long since;

  public News(Timing timing) {
    this.timing = timing;
  }

  /**
   * @param own the instance's answer to itself
   */
  public void update(Report own, boolean isAtRest, long now) {
    final Content next =
        new Content(own.members(), own.reply(), isAtRest, own.isLeaving(), own.bid() != null);
    if (!next.equals(content) || remaining(now) <= 0) {
      content = next;
      number++;
      since = now;
    }
  }

  public long number() {
    return number;
  }

  /** Returns the time until the number changes without a reason. */
  public long remaining(long now) {
    return since + timing.rest() - now;
  }
}
