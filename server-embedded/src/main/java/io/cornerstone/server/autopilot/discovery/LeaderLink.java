package io.cornerstone.server.autopilot.discovery;

import io.cornerstone.server.autopilot.cluster.MemberInfo;
import io.cornerstone.server.autopilot.cluster.Targets;
import io.cornerstone.server.autopilot.cluster.Timing;
import io.cornerstone.server.autopilot.cluster.Tolerance;
import io.cornerstone.server.autopilot.report.LeaderReply;
import io.cornerstone.server.autopilot.report.News;
import io.cornerstone.server.autopilot.report.Report;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Holds what an instance knows of the leader of its cluster. */
public final class LeaderLink {
  private record Answer(Report leader, LeaderReply reply) {}

  private final Timing timing;
  private @Nullable Answer last;
  private List<MemberInfo> members = List.of();
  private boolean isBroken; // The last call to that leader brought no reply, or it is in doubt.
  private boolean isResting; // The next reply is not due for a while.
  private long since; // This is the last reply or pulse, or the start of the wait for one.

  LeaderLink(Timing timing, long now) {
    this.timing = timing;
    this.since = now;
  }

  /** Forgets the leader, and begins to wait for one among these members. */
  public void reset(List<MemberInfo> first, long now) {
    last = null;
    members = first;
    since = now;
  }

  public void replied(Report leader, LeaderReply reply, long now) {
    last = new Answer(leader, reply);
    members = leader.members();
    isBroken = false;
    isResting = false;
    since = now;
  }

  /** Notes a pulse from this URL. If the leader has sent it, its last reply is still valid. */
  public void pulsed(String url, long now) {
    if (last != null && last.leader().url().equals(url)) {
      since = now;
    }
  }

  /** Notes that the leader may have changed, so that its last reply no longer counts as current. */
  public void doubt() {
    isBroken = true;
  }

  /**
   * Notes that the leader holds the next call for up to {@link Timing#rest}, and sends no pulses
   * meanwhile.
   */
  public void rest() {
    isResting = true;
  }

  /** Returns the number of the leader's last news. */
  public long news() {
    return last == null ? News.NONE : last.leader().news();
  }

  /**
   * Notes that a call to this URL has failed, or was answered by an instance that does not lead.
   */
  public void missed(String url) {
    isBroken |= last != null && last.leader().url().equals(url);
  }

  /** Takes the members from another source than the leader. An empty list changes nothing. */
  public void membersAre(List<MemberInfo> known) {
    members = known.isEmpty() ? members : known;
  }

  /** Returns the members as they were last known. */
  public List<MemberInfo> members() {
    return members;
  }

  public boolean hasHadLeader() {
    return last != null;
  }

  /** Returns the time without a reply. */
  public long silence(long now) {
    return now - since;
  }

  /** Whether a leader has replied within the time of an election. */
  public boolean hasLeader(long now) {
    return last != null && silence(now) <= timing.leaderless();
  }

  /** Whether the leader replies right now, so that the others need not be asked. */
  public boolean isSteady(long now) {
    return last != null && !isBroken && steadyFor(now) >= 0;
  }

  /** Returns the time until the next reply is overdue. */
  public long steadyFor(long now) {
    return timing.overdue() + (isResting ? timing.rest() : 0) - silence(now);
  }

  /** Returns the URL of the leader; empty unless {@link #hasLeader}. */
  public String url(long now) {
    return last != null && hasLeader(now) ? last.leader().url() : "";
  }

  public Targets targets() {
    return last == null ? Targets.NONE : last.reply().targets();
  }

  public Tolerance tolerance(long now) {
    return last != null && hasLeader(now) ? last.reply().tolerance() : Tolerance.NO_LEADER;
  }

  /**
   * Whether a second leader does not list the leader that this instance has heard lately. Unless
   * that one is leaving, the two lead different histories of the cluster, as after a recovery.
   */
  public boolean isContradictedBy(Report other, Contacts contacts, long now) {
    return last != null
        && hasLeader(now)
        && !contacts.isLeaving(last.leader().id())
        && !MemberInfo.contains(other.members(), last.leader().id());
  }
}
