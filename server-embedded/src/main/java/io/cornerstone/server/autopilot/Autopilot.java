package io.cornerstone.server.autopilot;

import io.cornerstone.server.autopilot.cluster.LogEnd;
import io.cornerstone.server.autopilot.cluster.MemberInfo;
import io.cornerstone.server.autopilot.cluster.Timing;
import io.cornerstone.server.autopilot.discovery.Contacts;
import io.cornerstone.server.autopilot.discovery.LeaderLink;
import io.cornerstone.server.autopilot.discovery.Poller;
import io.cornerstone.server.autopilot.discovery.Seeds;
import io.cornerstone.server.autopilot.discovery.Surroundings;
import io.cornerstone.server.autopilot.discovery.Survey;
import io.cornerstone.server.autopilot.forming.Binding;
import io.cornerstone.server.autopilot.forming.Forming;
import io.cornerstone.server.autopilot.forming.Verdicts;
import io.cornerstone.server.autopilot.local.Affiliation;
import io.cornerstone.server.autopilot.local.Effects;
import io.cornerstone.server.autopilot.local.InstanceStatus;
import io.cornerstone.server.autopilot.local.MemberStatus;
import io.cornerstone.server.autopilot.local.Notices;
import io.cornerstone.server.autopilot.rank.Seniority;
import io.cornerstone.server.autopilot.recovery.Diagnosis;
import io.cornerstone.server.autopilot.recovery.Recovery;
import io.cornerstone.server.autopilot.recovery.RecoveryRequest;
import io.cornerstone.server.autopilot.report.LeaderReply;
import io.cornerstone.server.autopilot.report.LeaderReply.Standing;
import io.cornerstone.server.autopilot.report.News;
import io.cornerstone.server.autopilot.report.Profile;
import io.cornerstone.server.autopilot.report.Rank;
import io.cornerstone.server.autopilot.report.Report;
import io.cornerstone.server.autopilot.splitbrain.Rivalry;
import io.cornerstone.server.autopilot.state.BootstrapConfig;
import io.cornerstone.server.autopilot.state.PaxosRequest;
import io.cornerstone.server.autopilot.state.Phase;
import io.cornerstone.server.autopilot.state.Stored;
import io.cornerstone.server.autopilot.voters.Change;
import io.cornerstone.server.autopilot.voters.LeaderView;
import io.cornerstone.server.autopilot.voters.MembershipPlanner;
import io.cornerstone.server.autopilot.voters.Roster;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/**
 * Makes the decisions of one instance. This class is not thread-safe.
 *
 * <p>It exchanges reports, follows the leader, and passes the rest to its parts: {@link Binding}
 * chooses the cluster, {@link MembershipPlanner} changes the members while this instance leads,
 * {@link Recovery} overcomes a lost majority, {@code Meetings} settles which of two clusters goes
 * on, and {@link Departure} ends the instance. {@link Phase} lists the transitions.
 */
public final class Autopilot {
  private final Profile self;
  private final Timing timing;
  private final Effects effects;
  private final Affiliation own;
  private final Contacts contacts;
  private final Survey survey;
  private final Poller poller;
  private final News news;
  private final LeaderLink link;
  private final Binding binding;
  private final Recovery recovery;
  private final Departure departure;
  private final Notices notices;
  private final Diagnosis diagnosis;
  private final Stalls stalls;
  private final Readiness readiness;
  private final Seniority seniority;
  private final Rivalry rivalry;

  private MemberStatus member = MemberStatus.NONE;
  private @Nullable MembershipPlanner planner; // This is null unless the instance leads.

  public Autopilot(
      Profile self,
      Stored stored,
      Timing timing,
      RandomGenerator random,
      Effects effects,
      long now) {
    this.self = self;
    this.timing = timing;
    this.effects = effects;
    this.own = new Affiliation(stored, random, effects);
    final Surroundings around = new Surroundings(self, timing, now);
    this.contacts = around.contacts();
    this.survey = around.survey();
    this.link = around.link();
    this.poller = new Poller(around, now);
    this.news = new News(timing);
    this.notices = new Notices(self.url(), timing, effects, now);
    this.seniority = new Seniority(own, around, stored.lineage(), effects);
    final Verdicts verdicts = new Verdicts(own, survey, seniority);
    final Forming forming = new Forming(self, timing, random, effects, now);
    this.binding = new Binding(verdicts, around, forming, notices, now);
    this.recovery = new Recovery(verdicts, around, binding, effects);
    this.departure = new Departure(own, around, binding, effects);
    this.diagnosis = new Diagnosis(verdicts, around, binding, notices, now);
    this.readiness = new Readiness(own, link, departure, effects);
    this.rivalry = new Rivalry(verdicts, around, recovery, notices, now);
    this.stalls = new Stalls(timing, now);
    if (own.phase() == Phase.STOPPED) {
      notices.stopped(stored.stop(), true);
    }
  }

  /** Takes the result of a lookup of the configured addresses. */
  public void resolved(Seeds found, long now) {
    survey.resolved(found);
    binding.resumeIfAlone(now);
  }

  /** Takes the state of this instance's member. The caller passes it before each tick. */
  public void memberIs(MemberStatus current, long now) {
    member = current;
    stalls.memberIs(current, now);
    if (!current.leads()) {
      planner = null;
      rivalry.resign();
    }
    if (!link.isSteady(now)) {
      link.membersAre(current.members());
    }
  }

  /**
   * Does the periodic work. The caller ticks after each {@link #pause}, and also at once when the
   * instance stops {@linkplain #isResting resting}.
   */
  public void tick(long now) {
    contacts.forgetOld(now);
    survey.forgetOld(now);
    final Report current = report(null, now);
    contacts.heard(current, now);
    contacts.answered(current, self.url(), now);
    if (departure.hasEnded()) {
      news.update(current, false, now);
      return;
    }
    if (own.phase() == Phase.STOPPED) {
      news.update(current, false, now);
      departure.end();
      poller.stopped(current, now).forEach(url -> ask(url, News.NONE, now));
      return;
    }
    readiness.tick();
    binding.tick(current, now);
    recovery.tick(current, member.ttl(), now);
    final LeaderReply reply = replyTo(current, now);
    final Report answer = report(reply, now).with(reply == null ? null : rivalry.bid());
    if (reply != null) {
      follow(answer, reply, now, now);
    }
    news.update(answer, planner != null && planner.isAtRest(now), now);
    poll(now);
    if (departure.hasBegun()) {
      departure.tick(now);
    } else {
      diagnosis.tick(current, readiness.isNewcomer(), now);
    }
  }

  /** Whether nothing is happening to this instance, so that it needs few ticks and calls. */
  public boolean isResting(long now) {
    if (!readiness.isReached()
        || rivalry.isUrgent(now)
        || departure.hasBegun()
        || recovery.isRequested()
        || !link.isSteady(now)) {
      return false;
    }
    return planner != null
        ? planner.isAtRest(now)
        : link.news() != News.NONE && !member.leads() && own.fillsItsRole(link.members(), member);
  }

  /** Returns the time until the next tick. */
  public long pause(long now) {
    final long rest = planner != null ? news.remaining(now) : link.steadyFor(now) + 1;
    return isResting(now) ? Math.max(rest, timing.tick()) : timing.tick();
  }

  /** Returns a number that changes when the calls that wait for news need their {@link #answer}. */
  public long news() {
    return news.number();
  }

  /**
   * Answers the call of another instance. If the answer {@linkplain Report#isNoNewsTo tells nothing
   * new}, the call may be held until {@link #news} changes.
   */
  public Report called(Report caller, long now) {
    if (!accepts(caller, now)) {
      return report(null, now);
    }
    survey.called(caller, now);
    onReport(caller, now);
    binding.vote(caller.request(), departure.hasBegun(), now);
    return answer(caller, now);
  }

  /** Returns the present answer to a call that {@link #called} has handled. */
  public Report answer(Report caller, long now) {
    final LeaderReply reply = replyTo(caller, now);
    // During a change, the members must keep calling, since the leader needs their reports.
    final boolean mayRest =
        reply != null && planner != null && (!caller.state().isMember() || planner.isAtRest(now));
    final Report answer =
        report(PaxosRequest.NONE, reply, false, mayRest ? news.number() : News.NONE, now);
    // No cluster may stop for this one while its leader is shutting down.
    final boolean mayWin = isLeading(now) && !departure.hasBegun();
    return answer.with(
        mayWin ? rivalry.answerTo(caller, now) : isLeading(now) ? rivalry.bid() : null);
  }

  /**
   * Handles the end of a call that {@link Effects#ask} has sent.
   *
   * @param received null if the call has failed
   */
  public void answered(String url, Report question, @Nullable Report received, long now) {
    final long sentAt = poller.ended(url, question.awaitsNews());
    final Report answer = received != null && accepts(received, now) ? received : null;
    survey.answered(url, received, now);
    binding.onCallEnded(url, answer, now);
    if (answer != null) {
      onReport(answer, now);
    }
    if (answer != null && !answer.isStopped()) {
      contacts.answered(answer, url, sentAt);
      binding.onAnswer(url, answer, now);
    } else {
      contacts.missed(url, now);
    }
    rivalry.answered(url, question, answer, sentAt, now);
    if (own.phase() == Phase.STOPPED) {
      return;
    }
    final LeaderReply reply = answer == null ? null : answer.reply();
    if (answer == null || reply == null || answer.clusterId() != own.clusterId()) {
      link.missed(url);
    } else if (rivalry.isRival(answer, member, isLeading(now), now)) {
      notices.rival(answer, now);
      poller.lookAgainAt(url);
    } else {
      follow(answer, reply, sentAt, now);
      if (isResting(now)) {
        rest(now);
      }
    }
    if (binding.count(url, question.request(), answer, now)) {
      poll(now);
    }
  }

  /** Notes a pulse. It shows that the leader at this URL is alive and still holds the call. */
  public void pulsed(String url, long now) {
    link.pulsed(url, now);
  }

  /** Ends the rest, because this instance's member has lost its leader or found another. */
  public void leaderChanged() {
    link.doubt();
  }

  /** Notes that a call has met another secret. {@link #answered} must still follow. */
  public void refused(String url, long now) {
    survey.refused(url, now);
  }

  /** Notes that no process listens at this URL. {@link #answered} must still follow. */
  public void portRefused(String url, long now) {
    contacts.portRefused(url, now);
  }

  /**
   * Notes that the member has stopped, and must not run on its data again. Repeated calls do no
   * harm.
   */
  public void dataLost() {
    own.dataLost();
  }

  /** Returns whether no other voter has the data of this instance's member. */
  public boolean isOnlyVoter() {
    return own.isOnlyVoter(link.members(), self.voters());
  }

  /** Handles the end of {@link Effects#create}. */
  public void created(long memberId, boolean hasSucceeded) {
    own.created(memberId, hasSucceeded);
  }

  /**
   * Handles a new view of the cluster. The caller passes one while this instance's member leads and
   * has no change in progress.
   *
   * @param view requested after the last call of this method
   * @param revision the revision of the member's store
   * @return the change to make now
   */
  public Optional<Change> leads(LeaderView view, long revision, long now) {
    if (own.phase() == Phase.STOPPED) {
      return Optional.empty();
    }
    rivalry.leads(view, revision, now);
    MembershipPlanner current = planner;
    if (current == null || current.term() != view.term()) {
      final Roster roster = new Roster(own.id(), self.voters(), timing, contacts, view, now);
      current = new MembershipPlanner(roster, timing, contacts);
      planner = current;
    }
    current.observe(view, now);
    current.recruiter().unreachable().ifPresent(notices::unreachable);
    notices.placement(current.settledPlacement(), now);
    return departure.hasEnded() ? Optional.empty() : current.decide();
  }

  /** Asks for a recovery from a lost majority; {@link Effects#recoveryEnded} follows. */
  public void recover(RecoveryRequest request, long now) {
    recovery.request(request, now);
    if (departure.hasBegun()) {
      recovery.cancel("the instance is leaving");
    }
  }

  /** Withdraws the request to recover, unless it has taken effect. */
  public void withdrawRecovery() {
    recovery.cancel("its caller has gone");
  }

  /** Handles the end of {@link Effects#recover}. */
  public void recovered(boolean hasSucceeded) {
    if (hasSucceeded) {
      seniority.recovered();
    }
    recovery.done(hasSucceeded);
  }

  /** Begins to leave; see {@link #hasLeft}. */
  public void leave(long now) {
    if (!departure.hasBegun()) {
      departure.begin(now);
      recovery.cancel("the instance is leaving");
      if (own.phase() == Phase.EMPTY && !departure.mayBeNeeded(now)) {
        departure.end();
      }
      tick(now);
    }
  }

  /** Returns whether the instance may stop now. */
  public boolean hasLeft() {
    return departure.hasEnded();
  }

  /** Returns whether the leader replies right now. */
  public boolean isFollowing(long now) {
    return link.isSteady(now);
  }

  /**
   * Returns why the instance is not ready; empty if it is.
   *
   * @param needsLeader false if an instance that was ready stays so without a leader
   */
  String obstacle(boolean needsLeader, long now) {
    return readiness.obstacle(member, needsLeader, now);
  }

  /**
   * @param needsLeader false if an instance that was ready stays so without a leader
   */
  public InstanceStatus status(boolean needsLeader, long now) {
    return new InstanceStatus(obstacle(needsLeader, now), link.targets(), link.tolerance(now));
  }

  /**
   * Returns the URLs at which the members were heard lately. After a move, these differ from the
   * registered ones.
   */
  public Map<Long, String> addresses(long now) {
    return contacts.memberUrls(own.clusterId(), now);
  }

  private boolean accepts(Report other, long now) {
    if (!self.mixesWith(other.profile())) {
      survey.sawOtherName(other, now);
      notices.otherName(other);
      return false;
    }
    return true;
  }

  private void onReport(Report other, long now) {
    rivalry.heard(other, now);
    if (other.isStopped()) {
      return; // It is neither a voter nor a standby, even if it has this cluster's id.
    }
    if (other.run() != self.run()) {
      contacts.heard(other, now);
    }
    binding.onReport(other, now);
    if (other.clusterId() == own.clusterId()
        && !link.hasHadLeader()
        && member.members().isEmpty()) {
      link.membersAre(other.members());
    }
  }

  private boolean isLeading(long now) {
    return planner != null
        && planner.isCurrent(now)
        && !departure.hasEnded()
        && own.phase() != Phase.STOPPED;
  }

  private @Nullable LeaderReply replyTo(Report asker, long now) {
    return planner != null
            && isLeading(now)
            && (!asker.isBound() || asker.clusterId() == own.clusterId())
        ? planner.replyTo(asker, now)
        : null;
  }

  private void follow(Report leader, LeaderReply reply, long sentAt, long now) {
    link.replied(leader, reply, now);
    notices.leaderFound();
    recovery.leaderReplied(leader, sentAt, now);
    if (reply.about() != own.id()) {
      return;
    }
    final Standing standing = reply.standing();
    final boolean isLetGo = standing == Standing.DISMISSED || standing == Standing.REMOVED;
    if (departure.hasBegun() && isLetGo) {
      departure.finish(now); // Its data stays. It is the last copy if the others never return.
      return;
    }
    if (!rivalry.follow(leader, standing, now)) {
      return;
    }
    readiness.told(standing);
    if (standing == Standing.REMOVED) {
      // Only a leader may say this. As long as there is none, an election may need this vote.
      stalls.memberRemoved(now);
      own.removed(
          MemberInfo.contains(leader.members(), own.id()), rivalry.isOfAnotherLineage(leader));
    } else if (MemberInfo.contains(leader.members(), own.id())) {
      binding.resume(now);
      if (!departure.hasBegun() || own.isFounder()) {
        binding.create(new BootstrapConfig(own.clusterId(), reply.founders()), now);
      }
    }
  }

  private void poll(long now) {
    final Report current = report(null, now);
    final boolean isResting = isResting(now);
    if (isResting) {
      rest(now);
    }
    final Set<String> urls =
        link.isSteady(now)
            ? poller.following(current, isResting, now)
            : poller.searching(current, !binding.request().equals(PaxosRequest.NONE), now);
    if (own.phase() == Phase.EMPTY) {
      urls.add(self.url()); // It is an acceptor too, even if the addresses do not list it.
    }
    urls.addAll(binding.suspects(now));
    if (planner != null) {
      urls.addAll(planner.urlsToCall());
      urls.addAll(contacts.unprovenOriginals(now));
      urls.addAll(rivalry.urlsToCall(poller, now));
    }
    urls.forEach(url -> ask(url, News.NONE, now));
  }

  private void rest(long now) {
    if (own.state().isMember()) {
      link.rest();
    }
    if (planner == null) {
      ask(link.url(now), link.news(), now);
    }
  }

  private void ask(String url, long knownNews, long now) {
    if (poller.isBusy(url, knownNews != News.NONE)) {
      return;
    }
    final PaxosRequest request = binding.request();
    // The proposer stores its own vote first, so that it never uses a ballot twice.
    binding.vote(request, departure.hasBegun(), now);
    poller.sent(url, knownNews != News.NONE, now);
    final Report question = report(request, null, survey.isSeed(url), knownNews, now);
    final Rank.Bid bid = isLeading(now) ? rivalry.bidFor(url) : null;
    effects.ask(url, question.with(bid));
  }

  private Report report(@Nullable LeaderReply reply, long now) {
    return report(PaxosRequest.NONE, reply, false, News.NONE, now);
  }

  private Report report(
      PaxosRequest request, @Nullable LeaderReply reply, boolean isToSeed, long number, long now) {
    final LogEnd log = recovery.isDecided() ? LogEnd.RECOVERED : member.log();
    return new Report(
        self,
        own.state(),
        member.condition(),
        departure.hasBegun(),
        member.members(),
        request,
        reply,
        new Report.Details(
            link.url(now),
            log,
            recovery.isRequested(),
            isToSeed,
            number,
            stalls.fitness(now),
            seniority.rank(now)));
  }
}
