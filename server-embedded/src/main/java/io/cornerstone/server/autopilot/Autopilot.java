package io.cornerstone.server.autopilot;

import io.cornerstone.server.autopilot.Guidance.Standing;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/**
 * The decisions of one instance. Not thread-safe.
 *
 * <pre>
 * empty   → standby  a charter is chosen, or another instance reports its cluster
 * standby → member   the charter or the leader lists its id; the leader makes it a voter later
 * member  → standby  the leader reports that its id was removed; it continues under a new one
 * any     → left     it wants to leave, and its vote is passed on or nobody can take it
 * </pre>
 *
 * An instance never changes its cluster. It calls the leader at every tick, and now and then one
 * other address; without a leader it calls all addresses that it knows.
 */
public final class Autopilot {
  private static final int TICKS_PER_LOOK_AROUND = 5;

  private final Profile self;
  private final Timing timing;
  private final RandomGenerator random;
  private final Effects effects;
  private final Contacts contacts;
  private final Forming forming;
  private final Notices notices;
  private final Map<String, Long> askedAt = new TreeMap<>(); // The calls in progress.
  private final Set<String> silent = new TreeSet<>(); // Those whose last call has failed.

  private Papers papers;
  private Seeds seeds = Seeds.NONE;
  private boolean isCreating;
  private Report.Condition condition = Report.Condition.IDLE;
  private List<Seat> ownMembers = List.of();
  private List<Seat> knownMembers = List.of();
  private @Nullable Steward steward;
  private @Nullable String leaderUrl;
  private @Nullable Guidance guidance;
  private long guideId; // The leader that gave it.
  private long guidedAt;
  private long quietUntil; // No complaint before, since the problem may still pass.
  private long ticks;
  private boolean isReturning; // It has started with the data of a member that is not removed.
  private boolean wasReady;
  private boolean isLeaving;
  private long leavingSince;
  private boolean hasLeft;

  /**
   * @param papers as they are on disk; if they are seated, the caller runs the member
   */
  public Autopilot(
      Profile self,
      Papers papers,
      Timing timing,
      RandomGenerator random,
      Effects effects,
      long now) {
    this.self = self;
    this.papers = papers;
    this.timing = timing;
    this.random = random;
    this.effects = effects;
    this.contacts = new Contacts(timing);
    this.forming = new Forming(self, timing, random, now);
    this.notices = new Notices(timing, effects);
    this.guidedAt = now;
    this.quietUntil = now + timing.leaderless();
    this.isReturning = papers.isSeated();
  }

  /** The configured addresses were resolved. */
  public void resolved(Seeds found) {
    seeds = found;
  }

  /**
   * The state of this instance's member, before each tick.
   *
   * @param members empty if it does not run
   */
  public void memberIs(Report.Condition state, boolean leads, List<Seat> members) {
    condition = state;
    ownMembers = members;
    if (!leads) {
      steward = null;
    }
    if (leaderUrl == null && !members.isEmpty()) {
      knownMembers = members;
    }
  }

  /** Called at intervals of {@link Timing#tick}. */
  public void tick(long now) {
    ticks++;
    contacts.forgetOld(now);
    final Report own = report(Motion.NONE, null);
    contacts.heard(own, now);
    contacts.answered(own.id(), now);
    if (!papers.cluster().exists() && !isLeaving) {
      forming.tick(papers, seeds, contacts.within(timing.fresh(), now), now);
    } else if (Seat.contains(papers.cluster().founders(), papers.id())) {
      create(papers.cluster());
    }
    final Guidance ownGuidance = guide(own, now);
    if (ownGuidance != null) {
      follow(self.url(), report(Motion.NONE, ownGuidance), ownGuidance, now);
    }
    askAround(now);
    if (isLeaving) {
      hasLeft |= isTiredOfWaiting(now);
    } else if (now - guidedAt > timing.leaderless() && now - quietUntil > 0) {
      quietUntil = now + timing.dead();
      complain(now);
    }
  }

  /** Answers the call of another instance. */
  public Report called(Report caller, long now) {
    hear(caller, now);
    save(papers.after(caller.motion()));
    return report(Motion.NONE, guide(caller, now));
  }

  /**
   * The end of {@link Effects#ask}.
   *
   * @param answer null if the call has failed
   */
  public void answered(String url, Report question, @Nullable Report answer, long now) {
    final long sentAt = Objects.requireNonNull(askedAt.remove(url));
    if (answer == null) {
      silent.add(url);
    } else {
      silent.remove(url);
      contacts.answered(answer.id(), sentAt);
      hear(answer, now);
    }
    final Guidance told = answer == null ? null : answer.guidance();
    if (answer != null && told != null && answer.clusterId() == papers.cluster().clusterId()) {
      if (isRival(answer, now)) {
        notices.rival(answer, now);
      } else {
        follow(answer.url(), answer, told, now);
      }
    } else if (url.equals(leaderUrl)) {
      leaderUrl = null;
    }
    if (!papers.cluster().exists()) {
      final Motion before = forming.motion();
      forming.answered(url, question.motion(), answer, now).ifPresent(chosen -> enter(chosen, now));
      if (forming.motion().charter().exists() && !forming.motion().equals(before)) {
        askAround(now);
      }
    }
  }

  /** The end of {@link Effects#create}. */
  public void created(long memberId, boolean hasSucceeded) {
    isCreating = false;
    if (hasSucceeded && memberId == papers.id()) {
      save(papers.seated());
      effects.run();
    }
  }

  /**
   * This instance's member leads, and no change of its own is in progress.
   *
   * @return the change to make now
   */
  public Optional<Change> leads(LeaderView view, long now) {
    Steward current = steward;
    if (current == null || current.term() != view.term()) {
      current = new Steward(papers.id(), self.voters(), timing, contacts, view);
      steward = current;
    }
    current.observe(view, now);
    return current.decide();
  }

  /** Begins to leave; see {@link #hasLeft}. */
  public void leave(long now) {
    if (!isLeaving) {
      isLeaving = true;
      leavingSince = now;
      hasLeft = !papers.cluster().exists();
      tick(now);
    }
  }

  /** Returns whether the instance may stop now. */
  public boolean hasLeft() {
    return hasLeft;
  }

  /** Returns why the instance is not ready; empty if it is. */
  public String obstacle(long now) {
    if (isLeaving) {
      return "the instance is leaving";
    }
    if (!papers.cluster().exists()) {
      return "there is no cluster yet";
    }
    if (guidance == null || now - guidedAt > timing.leaderless()) {
      return "the cluster has no leader";
    }
    return wasReady ? "" : "the cluster does not have all its voters yet";
  }

  /** Returns the URLs that clients should use; empty before the first contact with a leader. */
  public List<String> clientUrls() {
    return guidance == null ? List.of() : guidance.clientUrls();
  }

  /** Returns where the members were heard lately, which the cluster may not have registered. */
  public Map<Long, String> addresses(long now) {
    final Map<Long, String> urls = new TreeMap<>();
    for (Report report : contacts.within(timing.dead(), now)) {
      if (report.papers().isSeated() && report.clusterId() == papers.cluster().clusterId()) {
        urls.put(report.id(), report.url());
      }
    }
    return urls;
  }

  private void hear(Report other, long now) {
    if (other.profile().run() != self.run()) {
      contacts.heard(other, now);
    }
    if (!other.papers().cluster().exists()) {
      forming.saw(other.papers().promised(), now);
      forming.saw(other.motion().ballot(), now);
    } else if (!papers.cluster().exists()) {
      enter(other.papers().cluster(), now);
    } else if (other.clusterId() != papers.cluster().clusterId()) {
      notices.foreignCluster(papers.cluster().clusterId(), other);
    } else if (guidance == null && ownMembers.isEmpty() && !other.members().isEmpty()) {
      knownMembers = other.members();
    }
  }

  private void enter(Charter charter, long now) {
    save(papers.in(charter));
    quietUntil = now + timing.dead();
    effects.inform("the instance belongs to cluster %x".formatted(charter.clusterId()));
    if (Seat.contains(charter.founders(), papers.id())) {
      create(charter);
    }
  }

  private @Nullable Guidance guide(Report asker, long now) {
    final Steward current = steward;
    return current != null
            && current.isCurrent(now)
            && asker.clusterId() == papers.cluster().clusterId()
        ? current.guide(asker, now)
        : null;
  }

  /**
   * Whether a leader contradicts the one that still guides this instance. A new cluster that was
   * forced while the old one runs has its id, and would have it delete its data.
   */
  private boolean isRival(Report leader, long now) {
    if (leader.id() == papers.id()) {
      return false;
    }
    return (steward != null && steward.isCurrent(now))
        || (guidance != null
            && now - guidedAt <= timing.leaderless()
            && !Seat.contains(leader.members(), guideId));
  }

  private void follow(String url, Report leader, Guidance told, long now) {
    leaderUrl = url;
    knownMembers = leader.members();
    guidance = told;
    guideId = leader.id();
    guidedAt = now;
    notices.leaderFound();
    if (told.about() != papers.id()) {
      return;
    }
    final Standing standing = told.standing();
    wasReady |= standing == Standing.WHOLE || (standing == Standing.VOTING && isReturning);
    hasLeft |= isLeaving && (standing == Standing.DISMISSED || standing == Standing.REMOVED);
    if (standing == Standing.REMOVED) {
      // Only a leader's word counts: until there is one, this member's vote may be needed.
      effects.inform("member %x was removed; its data is deleted".formatted(papers.id()));
      save(papers.renewed(random));
      isReturning = false;
      effects.discard();
    } else if (Seat.contains(leader.members(), papers.id())) {
      create(new Charter(papers.cluster().clusterId(), told.founders()));
    }
  }

  private void create(Charter charter) {
    if (!papers.isSeated() && !isCreating && !isLeaving) {
      isCreating = true;
      effects.create(papers.id(), charter);
    }
  }

  private void askAround(long now) {
    final Set<String> urls = new TreeSet<>(seeds.urls());
    knownMembers.forEach(seat -> urls.addAll(seat.peerUrls()));
    for (Report report : contacts.within(timing.dead(), now)) {
      urls.add(report.url());
      if (leaderUrl == null && report.clusterId() == papers.cluster().clusterId()) {
        report.members().forEach(seat -> urls.addAll(seat.peerUrls()));
      }
    }
    silent.retainAll(urls);
    final String leader = leaderUrl;
    if (leader == null || now - guidedAt > timing.election() / 2) {
      urls.forEach(url -> ask(url, now));
      return;
    }
    if (!leader.equals(self.url()) || steward == null) {
      ask(leader, now);
    } else { // A newcomer is ready once all voters have answered.
      Seat.voters(ownMembers).stream()
          .filter(voter -> !contacts.ranAfterAll(voter.id()))
          .forEach(voter -> voter.peerUrls().forEach(url -> ask(url, now)));
    }
    if (ticks % TICKS_PER_LOOK_AROUND == 0) {
      ask(List.copyOf(urls).get((int) (ticks / TICKS_PER_LOOK_AROUND % urls.size())), now);
    }
  }

  private void ask(String url, long now) {
    if (!askedAt.containsKey(url)) {
      final Motion motion = papers.cluster().exists() ? Motion.NONE : forming.motion();
      // First on its own disk, so that it never uses a ballot twice.
      save(papers.after(motion));
      askedAt.put(url, now);
      effects.ask(url, report(motion, null));
    }
  }

  private boolean isTiredOfWaiting(long now) {
    final long patience =
        guidance != null && guidance.hasSuccessor() && papers.isSeated()
            ? timing.leaderless()
            : 3 * timing.tick();
    return now - leavingSince > timing.leave()
        || (now - leavingSince > patience && now - guidedAt > patience);
  }

  private void complain(long now) {
    if (papers.cluster().exists()) {
      notices.noLeader(
          Seat.voters(knownMembers),
          voter -> contacts.fresh(voter.id(), now).filter(r -> !r.members().isEmpty()).isPresent());
    } else {
      final int candidates = forming.candidates(contacts.within(timing.fresh(), now)).size();
      notices.notFormed(self, candidates, seeds, silent);
    }
  }

  private Report report(Motion motion, @Nullable Guidance told) {
    return new Report(self, papers, condition, isLeaving, ownMembers, motion, told);
  }

  private void save(Papers next) {
    if (!next.equals(papers)) {
      effects.save(next);
      papers = next;
    }
  }
}
