package io.cornerstone.server.autopilot.discovery;

import io.cornerstone.server.autopilot.cluster.MemberInfo;
import io.cornerstone.server.autopilot.cluster.Timing;
import io.cornerstone.server.autopilot.report.Report;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;

/**
 * Chooses the addresses that an instance calls. An instance with a leader calls that leader, and
 * now and then one other address, which is called a look around. An instance without a leader calls
 * all addresses that it knows, or a part of them in turn if they are many. At most one call to an
 * address is in progress, besides one that waits for {@link
 * io.cornerstone.server.autopilot.report.News}.
 */
public final class Poller {
  private static final int TICKS_PER_LOOK_AROUND = 5;

  /** A starting instance with at most this many addresses calls all of them in each tick. */
  private static final int FEW = 7;

  private record Call(String url, boolean awaitsNews) {}

  private final long ownRun;
  private final Timing timing;
  private final Contacts contacts;
  private final Survey survey;
  private final LeaderLink link;
  private final Map<Call, Long> sentAt = new HashMap<>(); // The calls in progress.
  private long turn; // It starts at random, so that instances call different addresses.
  private long lookedAt;
  private boolean hasSampled;
  private String suspect = ""; // The next look around calls this address.

  public Poller(Surroundings around, long now) {
    this.ownRun = around.self().run();
    this.timing = around.timing();
    this.contacts = around.contacts();
    this.survey = around.survey();
    this.link = around.link();
    this.turn = around.self().run();
    this.lookedAt = now;
  }

  /**
   * Returns the addresses for one tick of an instance that looks for a leader or forms a cluster.
   *
   * @param isProposing whether it needs the votes of all
   */
  public Set<String> searching(Report own, boolean isProposing, long now) {
    final Set<String> urls = likelyLeaders(own.clusterId(), now);
    final Set<String> others = known(own.clusterId(), now);
    survey.neighbours().forEach(other -> others.add(other.url()));
    others.removeAll(urls);
    final boolean isNewcomer = !link.hasHadLeader() && !own.state().isMember();
    if (isProposing || others.size() <= (isNewcomer ? FEW : Survey.SAMPLE)) {
      urls.addAll(others);
    } else if (!link.hasHadLeader()) {
      addNext(isNewcomer ? countAtStart(others.size()) : Survey.SAMPLE, others, urls);
      hasSampled = true;
    } else if (looksAround(TICKS_PER_LOOK_AROUND * timing.tick(), now)) {
      addNext(1, others, urls);
    } else if (!own.state().isMember()) {
      urls.clear(); // Many standbys must not keep the voters from their election.
    }
    return urls;
  }

  /**
   * At a first start every instance calls every other, and each failure costs a new connection. So
   * after its first sample, an instance calls each address only about once a second. The few
   * instances with data are not slowed down, since they resume only when all have answered.
   */
  private int countAtStart(int addresses) {
    final int inTurn = (int) ((addresses * timing.tick() - 1) / timing.rest() + 1);
    return Math.min(Survey.SAMPLE, hasSampled ? inTurn : addresses);
  }

  private Set<String> likelyLeaders(long clusterId, long now) {
    final Set<String> urls = new TreeSet<>();
    link.members().forEach(member -> urls.addAll(member.peerUrls()));
    final Set<Long> reached = survey.reachedClusters();
    for (Report other : contacts.within(timing.dead(), now)) {
      if (other.isBound()
          && (other.clusterId() == clusterId || reached.contains(other.clusterId()))) {
        other.members().forEach(member -> urls.addAll(member.peerUrls()));
        urls.add(other.state().isMember() ? other.url() : "");
        urls.add(other.leaderUrl());
      }
    }
    urls.remove("");
    return urls;
  }

  /** Returns the addresses for one tick of an instance that has a leader. */
  public Set<String> following(Report own, boolean isResting, long now) {
    final Set<String> urls = new TreeSet<>();
    if (link.url(now).equals(own.url())) { // Newcomers and leavers wait until the voters answer.
      MemberInfo.voters(link.members()).stream()
          .filter(voter -> !isResting && !contacts.ranAfterAll(voter.id()))
          .forEach(voter -> urls.addAll(voter.peerUrls()));
    } else if (!isResting) {
      urls.add(link.url(now));
    }
    if (looksAround(isResting ? timing.dead() : TICKS_PER_LOOK_AROUND * timing.tick(), now)) {
      final Set<String> others = known(own.clusterId(), now);
      if (isResting) {
        contacts.of(own.clusterId(), timing.fresh(), now).forEach(one -> others.remove(one.url()));
      }
      addNext(1, suspect.isEmpty() ? others : Set.of(suspect), urls);
      suspect = "";
    }
    return urls;
  }

  /**
   * Returns the seeds at which a leader may find another cluster: those that are not known to be
   * its followers. A cluster that fills all its addresses has none, so this costs it nothing.
   */
  public Set<String> strangers(Predicate<Report> isFollower, long now) {
    final Set<Long> runs = new TreeSet<>(Set.of(ownRun));
    final Set<String> others = new TreeSet<>(survey.seeds().urls());
    for (Report other : contacts.within(timing.fresh(), now)) {
      if (isFollower.test(other)) {
        runs.add(other.run());
        others.remove(other.url());
      }
    }
    // A seed may be another name for the URL that a follower advertises.
    others.removeIf(
        url -> survey.lastAnswer(url).filter(one -> runs.contains(one.run())).isPresent());
    final Set<String> urls = new TreeSet<>();
    addNext(Math.min(others.size(), Survey.SAMPLE), others, urls);
    return urls;
  }

  /** Returns the addresses for one tick of a stopped instance. Only a member could go on. */
  public Set<String> stopped(Report own, long now) {
    final Set<String> urls = new TreeSet<>();
    if (own.state().isMember() && looksAround(timing.rest(), now)) {
      addNext(Survey.SAMPLE, known(own.clusterId(), now), urls);
    }
    return urls;
  }

  /** Calls this address at the next look around, so that a second leader is not lost from sight. */
  public void lookAgainAt(String url) {
    suspect = url;
  }

  private boolean looksAround(long pause, long now) {
    final boolean isDue = now - lookedAt >= pause;
    if (isDue) {
      lookedAt = now;
    }
    return isDue;
  }

  private void addNext(int count, Set<String> from, Set<String> to) {
    final List<String> all = List.copyOf(from);
    for (int i = 0; i < count && !all.isEmpty(); i++) {
      to.add(all.get(Math.floorMod(turn++, all.size())));
    }
  }

  /**
   * Returns the seeds, and the addresses of this cluster's members and instances. An address that
   * has passed to another application drops out once no member is registered there.
   */
  private Set<String> known(long clusterId, long now) {
    final Set<String> urls = new TreeSet<>(survey.seeds().urls());
    link.members().forEach(member -> urls.addAll(member.peerUrls()));
    contacts.of(clusterId, timing.dead(), now).forEach(other -> urls.add(other.url()));
    return urls;
  }

  public boolean isBusy(String url, boolean awaitsNews) {
    return sentAt.containsKey(new Call(url, awaitsNews));
  }

  public void sent(String url, boolean awaitsNews, long now) {
    sentAt.put(new Call(url, awaitsNews), now);
  }

  /** Notes the end of a call, and returns when it was sent. */
  public long ended(String url, boolean awaitsNews) {
    return Objects.requireNonNull(sentAt.remove(new Call(url, awaitsNews)));
  }
}
