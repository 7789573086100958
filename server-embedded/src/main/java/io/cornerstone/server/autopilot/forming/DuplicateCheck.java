package io.cornerstone.server.autopilot.forming;

import io.cornerstone.server.autopilot.cluster.MemberInfo;
import io.cornerstone.server.autopilot.cluster.Timing;
import io.cornerstone.server.autopilot.local.Affiliation;
import io.cornerstone.server.autopilot.report.Profile;
import io.cornerstone.server.autopilot.report.Report;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * Detects another process with the id of this instance, which comes from a copied data directory.
 * Only an answer proves one: a call may be a late one of this instance's previous process.
 */
final class DuplicateCheck {
  private final Profile self;
  private final Timing timing;
  private final Affiliation own;
  private final Set<String> asked = new TreeSet<>(); // While the member waits for its start.
  private @Nullable Report duplicate;
  private long duplicateAt;

  DuplicateCheck(Profile self, Timing timing, Affiliation own) {
    this.self = self;
    this.timing = timing;
    this.own = own;
  }

  /**
   * Notes the end of a call, and returns whether a duplicate has answered.
   *
   * @param answer null if the call has failed
   */
  boolean answered(String url, @Nullable Report answer, long now) {
    if (own.phase().awaitsMember()) {
      asked.add(url);
    }
    if (answer == null || answer.id() != own.id() || answer.run() == self.run()) {
      return false;
    }
    duplicate = answer;
    duplicateAt = now;
    return true;
  }

  /** Returns the URL of a duplicate that has answered lately. */
  Optional<String> duplicate(long now) {
    return Optional.ofNullable(duplicate)
        .filter(other -> other.id() == own.id() && now - duplicateAt <= timing.leaderless())
        .map(Report::url);
  }

  /** Returns the addresses that these members list for this instance's id, until each is called. */
  List<String> unasked(List<MemberInfo> members) {
    return members.stream()
        .filter(member -> member.id() == own.id())
        .flatMap(member -> member.peerUrls().stream())
        .filter(url -> !url.equals(self.url()) && !asked.contains(url))
        .toList();
  }
}
