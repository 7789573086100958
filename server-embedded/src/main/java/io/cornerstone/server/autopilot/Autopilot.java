package io.cornerstone.server.autopilot;

import io.cornerstone.server.autopilot.LeaderReply.Standing;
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
 * empty   → standby  the founders are chosen, or another instance reports its cluster
 * standby → member   it is a founder, or the leader lists its id; the leader makes it a voter later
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

  private InstanceState state;
  private Seeds seeds = Seeds.NONE;
  private boolean isCreating;
  private Report.Condition condition = Report.Condition.IDLE;
  private List<MemberInfo> ownMembers = List.of();
  private List<MemberInfo> knownMembers = List.of();
  private @Nullable MembershipPlanner planner;
  private @Nullable String leaderUrl;
  private @Nullable LeaderReply reply;
  private long leaderId; // The leader that gave it.
  private long repliedAt;
  private long quietUntil; // No complaint before, since the problem may still pass.
  private long ticks;
  private boolean isReturning; // It has started with the data of a member that is not removed.
  private boolean wasReady;
  private boolean isLeaving;
  private long leavingSince;
  private boolean hasLeft;

  /**
   * @param state as it is on disk; if it has a member, the caller runs that
   */
  public Autopilot(
      Profile self,
      InstanceState state,
      Timing timing,
      RandomGenerator random,
      Effects effects,
      long now) {
    this.self = self;
    this.state = state;
    this.timing = timing;
    this.random = random;
    this.effects = effects;
    this.contacts = new Contacts(timing);
    this.forming = new Forming(self, timing, random, now);
    this.notices = new Notices(timing, effects);
    this.repliedAt = now;
    this.quietUntil = now + timing.leaderless();
    this.isReturning = state.isMember();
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
  public void memberIs(Report.Condition current, boolean leads, List<MemberInfo> members) {
    condition = current;
    ownMembers = members;
    if (!leads) {
      planner = null;
    }
    if (leaderUrl == null && !members.isEmpty()) {
      knownMembers = members;
    }
  }

  /** Called at intervals of {@link Timing#tick}. */
  public void tick(long now) {
    ticks++;
    contacts.forgetOld(now);
    final Report own = report(PaxosRequest.NONE, null);
    contacts.heard(own, now);
    contacts.answered(own.id(), now);
    if (!state.cluster().exists() && !isLeaving) {
      forming.tick(state, seeds, contacts.within(timing.fresh(), now), now);
    } else if (MemberInfo.contains(state.cluster().founders(), state.id())) {
      create(state.cluster());
    }
    final LeaderReply ownReply = replyTo(own, now);
    if (ownReply != null) {
      follow(self.url(), report(PaxosRequest.NONE, ownReply), ownReply, now);
    }
    askAround(now);
    if (isLeaving) {
      hasLeft |= isTiredOfWaiting(now);
    } else if (now - repliedAt > timing.leaderless() && now - quietUntil > 0) {
      quietUntil = now + timing.dead();
      complain(now);
    }
  }

  /** Answers the call of another instance. */
  public Report called(Report caller, long now) {
    hear(caller, now);
    save(state.after(caller.request()));
    return report(PaxosRequest.NONE, replyTo(caller, now));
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
    final LeaderReply told = answer == null ? null : answer.reply();
    if (answer != null && told != null && answer.clusterId() == state.cluster().clusterId()) {
      if (isRival(answer, now)) {
        notices.rival(answer, now);
      } else {
        follow(answer.url(), answer, told, now);
      }
    } else if (url.equals(leaderUrl)) {
      leaderUrl = null;
    }
    if (!state.cluster().exists()) {
      final PaxosRequest before = forming.request();
      forming
          .answered(url, question.request(), answer, now)
          .ifPresent(chosen -> enter(chosen, now));
      if (forming.request().bootstrap().exists() && !forming.request().equals(before)) {
        askAround(now);
      }
    }
  }

  /** The end of {@link Effects#create}. */
  public void created(long memberId, boolean hasSucceeded) {
    isCreating = false;
    if (hasSucceeded && memberId == state.id()) {
      save(state.asMember());
      effects.run();
    }
  }

  /**
   * This instance's member leads, and no change of its own is in progress.
   *
   * @return the change to make now
   */
  public Optional<Change> leads(LeaderView view, long now) {
    MembershipPlanner current = planner;
    if (current == null || current.term() != view.term()) {
      current = new MembershipPlanner(state.id(), self.voters(), timing, contacts, view);
      planner = current;
    }
    current.observe(view, now);
    return current.decide();
  }

  /** Begins to leave; see {@link #hasLeft}. */
  public void leave(long now) {
    if (!isLeaving) {
      isLeaving = true;
      leavingSince = now;
      hasLeft = !state.cluster().exists();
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
    if (!state.cluster().exists()) {
      return "there is no cluster yet";
    }
    if (reply == null || now - repliedAt > timing.leaderless()) {
      return "the cluster has no leader";
    }
    return wasReady ? "" : "the cluster does not have all its voters yet";
  }

  /** Returns the URLs that clients should use; empty before the first contact with a leader. */
  public List<String> clientUrls() {
    return reply == null ? List.of() : reply.clientUrls();
  }

  /** Returns where the members were heard lately, which the cluster may not have registered. */
  public Map<Long, String> addresses(long now) {
    final Map<Long, String> urls = new TreeMap<>();
    for (Report report : contacts.within(timing.dead(), now)) {
      if (report.state().isMember() && report.clusterId() == state.cluster().clusterId()) {
        urls.put(report.id(), report.url());
      }
    }
    return urls;
  }

  private void hear(Report other, long now) {
    if (other.profile().run() != self.run()) {
      contacts.heard(other, now);
    }
    if (!other.state().cluster().exists()) {
      forming.saw(other.state().promised(), now);
      forming.saw(other.request().ballot(), now);
    } else if (!state.cluster().exists()) {
      enter(other.state().cluster(), now);
    } else if (other.clusterId() != state.cluster().clusterId()) {
      notices.foreignCluster(state.cluster().clusterId(), other);
    } else if (reply == null && ownMembers.isEmpty() && !other.members().isEmpty()) {
      knownMembers = other.members();
    }
  }

  private void enter(BootstrapConfig bootstrap, long now) {
    save(state.in(bootstrap));
    quietUntil = now + timing.dead();
    effects.inform("the instance belongs to cluster %x".formatted(bootstrap.clusterId()));
    if (MemberInfo.contains(bootstrap.founders(), state.id())) {
      create(bootstrap);
    }
  }

  private @Nullable LeaderReply replyTo(Report asker, long now) {
    final MembershipPlanner current = planner;
    return current != null
            && current.isCurrent(now)
            && asker.clusterId() == state.cluster().clusterId()
        ? current.replyTo(asker, now)
        : null;
  }

  /**
   * Whether a leader contradicts the one that still answers this instance. A new cluster that was
   * forced while the old one runs has its id, and would have it delete its data.
   */
  private boolean isRival(Report leader, long now) {
    if (leader.id() == state.id()) {
      return false;
    }
    return (planner != null && planner.isCurrent(now))
        || (reply != null
            && now - repliedAt <= timing.leaderless()
            && !MemberInfo.contains(leader.members(), leaderId));
  }

  private void follow(String url, Report leader, LeaderReply told, long now) {
    leaderUrl = url;
    knownMembers = leader.members();
    reply = told;
    leaderId = leader.id();
    repliedAt = now;
    notices.leaderFound();
    if (told.about() != state.id()) {
      return;
    }
    final Standing standing = told.standing();
    wasReady |= standing == Standing.WHOLE || (standing == Standing.VOTING && isReturning);
    hasLeft |= isLeaving && (standing == Standing.DISMISSED || standing == Standing.REMOVED);
    if (standing == Standing.REMOVED) {
      // Only a leader's word counts: until there is one, this member's vote may be needed.
      effects.inform("member %x was removed; its data is deleted".formatted(state.id()));
      save(state.renewed(random));
      isReturning = false;
      effects.discard();
    } else if (MemberInfo.contains(leader.members(), state.id())) {
      create(new BootstrapConfig(state.cluster().clusterId(), told.founders()));
    }
  }

  private void create(BootstrapConfig bootstrap) {
    if (!state.isMember() && !isCreating && !isLeaving) {
      isCreating = true;
      effects.create(state.id(), bootstrap);
    }
  }

  private void askAround(long now) {
    final Set<String> urls = new TreeSet<>(seeds.urls());
    knownMembers.forEach(member -> urls.addAll(member.peerUrls()));
    for (Report report : contacts.within(timing.dead(), now)) {
      urls.add(report.url());
      if (leaderUrl == null && report.clusterId() == state.cluster().clusterId()) {
        report.members().forEach(member -> urls.addAll(member.peerUrls()));
      }
    }
    silent.retainAll(urls);
    final String leader = leaderUrl;
    if (leader == null || now - repliedAt > timing.election() / 2) {
      urls.forEach(url -> ask(url, now));
      return;
    }
    if (!leader.equals(self.url()) || planner == null) {
      ask(leader, now);
    } else { // A newcomer is ready once all voters have answered.
      MemberInfo.voters(ownMembers).stream()
          .filter(voter -> !contacts.ranAfterAll(voter.id()))
          .forEach(voter -> voter.peerUrls().forEach(url -> ask(url, now)));
    }
    if (ticks % TICKS_PER_LOOK_AROUND == 0) {
      ask(List.copyOf(urls).get((int) (ticks / TICKS_PER_LOOK_AROUND % urls.size())), now);
    }
  }

  private void ask(String url, long now) {
    if (!askedAt.containsKey(url)) {
      final PaxosRequest request = state.cluster().exists() ? PaxosRequest.NONE : forming.request();
      // First on its own disk, so that it never uses a ballot twice.
      save(state.after(request));
      askedAt.put(url, now);
      effects.ask(url, report(request, null));
    }
  }

  private boolean isTiredOfWaiting(long now) {
    final long patience =
        reply != null && reply.hasSuccessor() && state.isMember()
            ? timing.leaderless()
            : 3 * timing.tick();
    return now - leavingSince > timing.leave()
        || (now - leavingSince > patience && now - repliedAt > patience);
  }

  private void complain(long now) {
    if (reply == null
        && !isReturning
        && MemberInfo.contains(state.cluster().founders(), state.id())) {
      notices.noFirstLeader(state.cluster().founders());
    } else if (state.cluster().exists()) {
      notices.noLeader(
          MemberInfo.voters(knownMembers),
          voter -> contacts.fresh(voter.id(), now).filter(r -> !r.members().isEmpty()).isPresent());
    } else {
      final int candidates = forming.candidates(contacts.within(timing.fresh(), now)).size();
      notices.notFormed(self, candidates, seeds, silent);
    }
  }

  private Report report(PaxosRequest request, @Nullable LeaderReply told) {
    return new Report(self, state, condition, isLeaving, ownMembers, request, told);
  }

  private void save(InstanceState next) {
    if (!next.equals(state)) {
      effects.save(next);
      state = next;
    }
  }
}
