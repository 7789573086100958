package io.cornerstone.server.autopilot.forming;

import io.cornerstone.server.autopilot.cluster.MemberInfo;
import io.cornerstone.server.autopilot.discovery.Survey;
import io.cornerstone.server.autopilot.discovery.Verdict;
import io.cornerstone.server.autopilot.local.Affiliation;
import io.cornerstone.server.autopilot.rank.Seniority;
import io.cornerstone.server.autopilot.report.Profile;
import io.cornerstone.server.autopilot.report.Report;
import java.util.Arrays;
import java.util.List;

/** Judges the results of the {@link Survey} from the position of this instance's cluster. */
public record Verdicts(Affiliation own, Survey survey, Seniority seniority) {
  public Verdict of(String url) {
    return survey.lastAnswer(url).map(this::of).orElseGet(() -> survey.withoutAnswer(url));
  }

  Verdict of(Report other) {
    if (!other.isBound()) {
      return Verdict.EMPTY;
    }
    if (other.isStopped()) {
      return Verdict.STOPPED;
    }
    if (other.clusterId() != own.clusterId()) {
      return Verdict.ANOTHER_CLUSTER;
    }
    // A voter can miss the time of a recovery, for example if its directory has no stored lineage.
    // The members of the recovered cluster list it then.
    return seniority.compareRecovery(other) > 0 && !MemberInfo.contains(other.members(), own.id())
        ? Verdict.ANOTHER_CLUSTER
        : Verdict.OURS;
  }

  /** Returns the addresses that have one of these verdicts. */
  public List<String> with(Verdict... wanted) {
    final List<Verdict> verdicts = Arrays.asList(wanted);
    return survey.seeds().urls().stream().filter(url -> verdicts.contains(of(url))).toList();
  }

  /** Whether an address has this verdict. A name that shows no address counts as one unknown. */
  public boolean has(Verdict verdict) {
    if (survey.seeds().urls().isEmpty()) {
      return verdict == (survey.isResolved() ? Verdict.UNKNOWN : Verdict.UNASKED);
    }
    return survey.seeds().urls().stream().anyMatch(url -> of(url) == verdict);
  }

  /** Whether an instance of this application has answered at each address. */
  boolean allAnswer() {
    return !has(Verdict.UNASKED)
        && !has(Verdict.UNKNOWN)
        && !has(Verdict.OTHER_SECRET)
        && !has(Verdict.OTHER_NAME);
  }

  /**
   * Whether an instance of another cluster certainly belongs to the same application. Two empty
   * names are equal too: an instance without a name starts only with a list of addresses, so no
   * stale record of DNS can lead it to another application.
   */
  public boolean isSameApplication(Profile self, Report other) {
    return self.clusterName().equals(other.profile().clusterName());
  }
}
