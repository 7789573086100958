package io.cornerstone.server.autopilot;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Numbers what the leader has to tell, so that a stable cluster needs few calls. An instance at
 * rest calls with the number that it knows, and gets the answer when the number changes: with any
 * change, and else after {@link Timing#rest}. So it learns of a change, and of the end of the
 * leader's process, at once. A voter learns of a silent leader from its member, and a standby from
 * the end of the pulses that it gets while it waits.
 */
final class News {
  /**
   * Stands for no number: the call wants its answer at once, or the leader wants frequent calls.
   */
  static final long NONE = 0;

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

  News(Timing timing) {
    this.timing = timing;
  }

  /**
   * @param own the instance's answer to itself
   */
  void update(Report own, boolean isAtRest, long now) {
    final Content next =
        new Content(own.members(), own.reply(), isAtRest, own.isLeaving(), own.bid() != null);
    if (!next.equals(content) || remaining(now) <= 0) {
      content = next;
      number++;
      since = now;
    }
  }

  long number() {
    return number;
  }

  /** Returns the time until the number changes without a reason. */
  long remaining(long now) {
    return since + timing.rest() - now;
  }
}
