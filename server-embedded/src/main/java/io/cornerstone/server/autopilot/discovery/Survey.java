package io.cornerstone.server.autopilot.discovery;

import io.cornerstone.server.autopilot.cluster.Timing;
import io.cornerstone.server.autopilot.report.Profile;
import io.cornerstone.server.autopilot.report.Report;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * Records what the configured addresses of an instance lead to. {@link
 * io.cornerstone.server.autopilot.forming.Verdicts} judges it.
 *
 * <p>A call from another instance proves nothing, since this instance's address may have belonged
 * to another application before. So only the answers of the seeds can lead an instance into a
 * cluster. Callers that have this instance among their own seeds still count where that is the
 * careful choice: if such a caller belongs to a cluster, this instance forms no second one.
 */
public final class Survey {
  /** A newcomer asks this many addresses before it joins. Only forming needs them all. */
  static final int SAMPLE = 16;

  private record Sighting(Report report, long at) {}

  private final Profile self;
  private final Timing timing;
  private final Map<String, Optional<Report>> last = new TreeMap<>(); // Empty after a failure.
  private final Map<String, Sighting> answers = new TreeMap<>(); // By seed.
  private final Map<String, Sighting> callers = new TreeMap<>(); // By their URLs.
  private final Map<Long, Long> otherNames = new TreeMap<>(); // When last seen, by cluster id.
  private final Map<String, Long> refusals = new TreeMap<>(); // When last seen, by seed.
  private @Nullable Seeds seeds;
  private Set<String> urls = Set.of(); // Those of the seeds.

  Survey(Profile self, Timing timing) {
    this.self = self;
    this.timing = timing;
  }

  public void resolved(Seeds found) {
    seeds = found;
    urls = Set.copyOf(found.urls());
    last.keySet().retainAll(urls);
    answers.keySet().retainAll(urls);
    refusals.keySet().retainAll(urls);
  }

  public boolean isSeed(String url) {
    return urls.contains(url);
  }

  public Seeds seeds() {
    return seeds == null ? Seeds.NONE : seeds;
  }

  /**
   * Notes the end of a call.
   *
   * @param answer null if the call has failed
   */
  public void answered(String url, @Nullable Report answer, long now) {
    if (isSeed(url)) {
      last.put(url, Optional.ofNullable(answer));
      if (answer != null && self.mixesWith(answer.profile())) {
        answers.put(url, new Sighting(answer, now));
        refusals.remove(url);
      }
    }
  }

  /** Returns the answer to the last call to a seed, if it came from this application. */
  public Optional<Report> lastAnswer(String url) {
    return last.getOrDefault(url, Optional.empty())
        .filter(report -> self.mixesWith(report.profile()) && !isOfOtherName(report));
  }

  /** Returns the verdict on a seed that has no {@link #lastAnswer}. */
  public Verdict withoutAnswer(String url) {
    final Optional<Report> answer = last.get(url);
    if (refusals.containsKey(url)) {
      return Verdict.OTHER_SECRET; // This outlasts a restart of that process.
    }
    if (answer == null) {
      return Verdict.UNASKED;
    }
    return answer.isPresent() ? Verdict.OTHER_NAME : Verdict.UNKNOWN;
  }

  /**
   * Notes that the process at this address has another secret, or a certificate that does not fit.
   */
  public void refused(String url, long now) {
    if (isSeed(url)) {
      refusals.put(url, now);
    }
  }

  public void called(Report caller, long now) {
    if (caller.isToSeed()) {
      callers.put(caller.url(), new Sighting(caller, now));
    }
  }

  /**
   * Notes an instance with another cluster name. Instances of its cluster that have no name yet
   * then count as another application too.
   */
  public void sawOtherName(Report other, long now) {
    if (other.isBound()) {
      otherNames.put(other.clusterId(), now);
    }
  }

  public void forgetOld(long now) {
    refusals.values().removeIf(at -> now - at > timing.dead());
    otherNames.values().removeIf(at -> now - at > timing.leaderless());
    answers.values().removeIf(sighting -> now - sighting.at() > timing.leaderless());
    callers.values().removeIf(sighting -> now - sighting.at() > timing.leaderless());
  }

  public boolean isResolved() {
    return seeds != null;
  }

  /** Whether one of the seeds is this instance. */
  public boolean showsSelf() {
    return answers.values().stream().anyMatch(one -> isOwn(one.report()));
  }

  /** Whether a seed is this instance, or has answered as one that has the same leader. */
  public boolean leadsToClusterOf(Report other) {
    final long reign = other.rank().reign();
    return isSeed(other.url())
        || last.values().stream()
            .flatMap(Optional::stream)
            .map(Report::rank)
            .anyMatch(rank -> rank.reign() == reign);
  }

  /** Returns the other instances at the seeds, and those that have this one among theirs. */
  public List<Report> neighbours() {
    return others(true);
  }

  /** Returns a neighbour that belongs to a cluster. */
  public Optional<Report> boundNeighbour() {
    return neighbours().stream().filter(Report::isBound).findFirst();
  }

  /** Returns the ids of the clusters with a leader that the addresses lead to. */
  public Set<Long> liveClusters() {
    final Set<Long> ids = new TreeSet<>();
    reached().stream().filter(Report::hasLeader).forEach(other -> ids.add(other.clusterId()));
    return ids;
  }

  /** Returns the ids of the clusters that the addresses lead to. */
  Set<Long> reachedClusters() {
    final Set<Long> ids = new TreeSet<>();
    reached().forEach(other -> ids.add(other.clusterId()));
    return ids;
  }

  /** Whether the addresses lead to this cluster. A mutation of {@code Binding} calls it too. */
  public boolean reaches(long clusterId) {
    return reached().stream().anyMatch(other -> other.clusterId() == clusterId);
  }

  /** Whether the addresses lead to this cluster, and to no other one that is live. */
  public boolean leadsOnlyTo(long clusterId) {
    return isResolved()
        && last.size() >= Math.min(urls.size(), SAMPLE)
        && reaches(clusterId)
        && Set.of(clusterId).containsAll(liveClusters());
  }

  /**
   * Returns the instances with a cluster that the addresses lead to. If this instance is on a fixed
   * list, its callers count too, since its address then belongs to one application.
   */
  public List<Report> reached() {
    return others(seeds().isFixed() && showsSelf()).stream().filter(Report::isBound).toList();
  }

  private List<Report> others(boolean withCallers) {
    final List<Sighting> all = new ArrayList<>(answers.values());
    if (withCallers) {
      all.addAll(callers.values());
    }
    return all.stream()
        .map(Sighting::report)
        .filter(report -> !isOwn(report) && !isOfOtherName(report))
        .toList();
  }

  private boolean isOfOtherName(Report report) {
    return report.profile().clusterName().isEmpty() && otherNames.containsKey(report.clusterId());
  }

  private boolean isOwn(Report report) {
    return report.run() == self.run();
  }
}
