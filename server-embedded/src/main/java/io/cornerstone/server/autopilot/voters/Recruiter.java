package io.cornerstone.server.autopilot.voters;

import io.cornerstone.server.autopilot.cluster.Timing;
import io.cornerstone.server.autopilot.discovery.Contacts;
import io.cornerstone.server.autopilot.report.Fitness;
import io.cornerstone.server.autopilot.report.Report;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Chooses the standby that gets the next vote: a free one, or that of a voter which is worse
 * placed. The leader calls only that standby, which must answer before it becomes a learner.
 */
public final class Recruiter {
  private final Roster roster;
  private final Timing timing;
  private final Contacts contacts;
  private @Nullable Report candidate;
  private long wantedSince; // A standby has been wanted since the view at this time.

  Recruiter(Roster roster, Timing timing, Contacts contacts) {
    this.roster = roster;
    this.timing = timing;
    this.contacts = contacts;
    this.wantedSince = roster.viewAt();
  }

  /** Chooses again, after a new view. */
  void observe() {
    final Placement staying = roster.placement(roster.staying());
    candidate =
        eligible(staying).stream()
            .min(
                Comparator.comparing((Report one) -> -contacts.sinceMissed(one, roster.viewAt()))
                    .thenComparing(one -> one.fitness() != Fitness.FIT)
                    .thenComparing(one -> roster.seat(one).isCrashing())
                    .thenComparing(one -> staying.with(roster.seat(one)), Placement.ORDER)
                    .thenComparing(one -> !one.profile().location().isKnown()))
            .orElse(null);
    if (candidate == null && !hasVacancy()) {
      wantedSince = roster.viewAt();
    }
  }

  private List<Report> eligible(Placement staying) {
    final long now = roster.viewAt();
    if (hasVacancy()) {
      final boolean takesAny = vacancies() > stalledOutgoingVoters();
      return roster.standbys(timing.fresh(), now).stream()
          .filter(one -> takesAny || one.fitness() == Fitness.FIT)
          .toList();
    }
    if (!roster.learners().isEmpty() || !roster.mayMoveVote()) {
      return List.of();
    }
    return roster.standbys(timing.fresh(), now).stream()
        .filter(one -> one.fitness() == Fitness.FIT)
        .filter(one -> contacts.wasKnownAt(one.id(), now - timing.settled()))
        .filter(one -> contacts.sinceMissed(one, now) > timing.dead())
        .filter(one -> staying.gainsBy(roster.seat(one), roster.self()))
        .toList();
  }

  private boolean hasVacancy() {
    return vacancies() > 0;
  }

  private int vacancies() {
    return roster.expected() - roster.staying().size() - roster.learners().size();
  }

  /**
   * Counts the voters that are outgoing only because they stall. They may work again, so only a fit
   * standby takes the place of one.
   */
  private long stalledOutgoingVoters() {
    return roster.voters().stream()
        .filter(voter -> roster.isOutgoing(voter) && !contacts.isLeaving(voter.id()))
        .filter(voter -> roster.isStalled(voter.id()))
        .count();
  }

  /** Returns the standby that the leader should call. */
  Optional<Report> candidate() {
    return Optional.ofNullable(candidate);
  }

  /** Returns the candidate if it has answered. */
  Optional<Report> recruit() {
    return candidate().filter(one -> contacts.wasReachedAfter(one.id(), wantedSince));
  }

  /** Returns the candidate if it calls the leader, but has not answered it for a long time. */
  public Optional<Report> unreachable() {
    final long moment = roster.viewAt() - timing.dead();
    return candidate()
        .filter(one -> moment - wantedSince > 0 && contacts.wasKnownAt(one.id(), moment))
        .filter(one -> contacts.sinceMissed(one, roster.viewAt()) <= timing.dead())
        .filter(one -> !contacts.wasReachedAfter(one.id(), moment));
  }
}
