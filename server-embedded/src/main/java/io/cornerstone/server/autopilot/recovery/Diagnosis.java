package io.cornerstone.server.autopilot.recovery;

import io.cornerstone.server.autopilot.cluster.MemberInfo;
import io.cornerstone.server.autopilot.cluster.Timing;
import io.cornerstone.server.autopilot.discovery.Contacts;
import io.cornerstone.server.autopilot.discovery.LeaderLink;
import io.cornerstone.server.autopilot.discovery.Surroundings;
import io.cornerstone.server.autopilot.discovery.Survey;
import io.cornerstone.server.autopilot.discovery.Verdict;
import io.cornerstone.server.autopilot.forming.Binding;
import io.cornerstone.server.autopilot.forming.Verdicts;
import io.cornerstone.server.autopilot.local.Affiliation;
import io.cornerstone.server.autopilot.local.Notices;
import io.cornerstone.server.autopilot.report.Report;
import io.cornerstone.server.autopilot.state.Phase;
import java.util.List;
import java.util.Optional;

/**
 * Finds out why an instance has no leader, and has that logged.
 *
 * <p>A recovery beside a working majority does harm. But an instance that is short of CPU or cut
 * off sees the same silence as the survivor of a lost majority. So it advises a recovery only if it
 * has watched for a long time without being paused, and if no instance that it hears has a leader.
 */
public final class Diagnosis {
  private final Affiliation own;
  private final String url;
  private final Timing timing;
  private final Contacts contacts;
  private final Survey survey;
  private final LeaderLink link;
  private final Verdicts verdicts;
  private final Binding binding;
  private final Notices notices;
  private long tickedAt;
  private long watchingSince;

  public Diagnosis(
      Verdicts verdicts, Surroundings around, Binding binding, Notices notices, long now) {
    this.own = verdicts.own();
    this.verdicts = verdicts;
    this.url = around.self().url();
    this.timing = around.timing();
    this.contacts = around.contacts();
    this.survey = around.survey();
    this.link = around.link();
    this.binding = binding;
    this.notices = notices;
    this.tickedAt = now;
    this.watchingSince = now;
  }

  /**
   * @param isNewcomer whether it has started without data, and has not been ready yet
   */
  public void tick(Report current, boolean isNewcomer, long now) {
    if (now - tickedAt > timing.fresh() || link.silence(now) <= timing.fresh()) {
      watchingSince = now;
    }
    tickedAt = now;
    if (link.silence(now) <= timing.leaderless() || !notices.isDue(now)) {
      return;
    }
    final boolean isStarting = !link.hasHadLeader() && link.silence(now) < timing.starting();
    if (verdicts.has(Verdict.OTHER_SECRET)) {
      notices.otherSecret(verdicts.with(Verdict.OTHER_SECRET));
    } else if (own.phase() == Phase.EMPTY) {
      explainNoCluster(current, isStarting, now);
    } else if (own.phase() == Phase.RETURNING) {
      if (binding.duplicate(now).isEmpty() && binding.isHeldBack(now)) {
        notices.heldBack(own.clusterId());
      }
    } else if (isStarting && own.isFounder() && isNewcomer) {
      notices.noFirstLeader(own.founders());
    } else {
      explainNoLeader(isStarting, now);
    }
  }

  private void explainNoCluster(Report current, boolean isStarting, long now) {
    final Optional<Report> bound = survey.boundNeighbour();
    if (bound.isPresent()) {
      notices.notJoined(bound.get(), survey.liveClusters(), isStarting);
    } else {
      notices.notFormed(
          current.profile(),
          binding.candidates(current, now),
          survey.seeds(),
          verdicts.with(Verdict.UNKNOWN, Verdict.OTHER_NAME).stream()
              .filter(url -> !url.equals(current.url()))
              .toList(),
          isStarting);
    }
  }

  private void explainNoLeader(boolean isStarting, long now) {
    // On an overloaded machine, even the call to the instance's own address fails.
    final boolean isSure =
        now - watchingSince > timing.patience() && verdicts.of(url) != Verdict.UNKNOWN;
    final List<Report> heard =
        contacts.of(own.clusterId(), isSure ? timing.dead() : timing.fresh(), now);
    final List<MemberInfo> voters = MemberInfo.voters(link.members());
    final List<MemberInfo> missing =
        voters.stream()
            .filter(voter ->
                heard.stream().noneMatch(one -> one.id() == voter.id() && one.hasWorkingMember()))
            .toList();
    final Optional<Report> served = heard.stream().filter(Report::hasLeader).findFirst();
    final List<MemberInfo> failed =
        missing.stream()
            .filter(voter ->
                heard.stream().anyMatch(one -> one.id() == voter.id() && one.state().isMember()))
            .toList();
    final int working = voters.size() - missing.size();
    if (isStarting) {
      notices.awaitsVoters(voters, missing);
    } else if (isSure && served.isPresent()) {
      notices.cutOff(served.get());
    } else if (!failed.isEmpty() && working + failed.size() > voters.size() / 2) {
      notices.membersFailed(failed);
    } else if (isSure && working <= voters.size() / 2) {
      notices.majorityLost(voters, missing);
    } else {
      notices.noLeader(voters, missing);
    }
  }
}
