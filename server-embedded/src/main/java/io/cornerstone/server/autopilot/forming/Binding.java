package io.cornerstone.server.autopilot.forming;

import io.cornerstone.server.autopilot.cluster.Timing;
import io.cornerstone.server.autopilot.discovery.LeaderLink;
import io.cornerstone.server.autopilot.discovery.Surroundings;
import io.cornerstone.server.autopilot.discovery.Survey;
import io.cornerstone.server.autopilot.discovery.Verdict;
import io.cornerstone.server.autopilot.local.Affiliation;
import io.cornerstone.server.autopilot.local.Notices;
import io.cornerstone.server.autopilot.report.Report;
import io.cornerstone.server.autopilot.state.BootstrapConfig;
import io.cornerstone.server.autopilot.state.PaxosRequest;
import io.cornerstone.server.autopilot.state.Phase;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Decides to which cluster an instance belongs.
 *
 * <p>Two rules keep applications apart, and also an old cluster from its successor. First, an
 * instance that is no founder joins only a live leader that its own addresses lead to. Second, it
 * takes no part in {@link Forming} while a neighbour belongs to a cluster or has another secret.
 */
public final class Binding {
  private final Timing timing;
  private final Affiliation own;
  private final Surroundings around;
  private final Survey survey;
  private final LeaderLink link;
  private final Forming forming;
  private final Notices notices;
  private final DuplicateCheck duplicates;
  private final Verdicts verdicts;
  private final Resumption resumption;
  private long candidateUntil; // Until then, it may still learn that it is a founder.

  public Binding(
      Verdicts verdicts, Surroundings around, Forming forming, Notices notices, long now) {
    this.timing = around.timing();
    this.own = verdicts.own();
    this.verdicts = verdicts;
    this.resumption = new Resumption(own, around, verdicts, now);
    this.around = around;
    this.survey = around.survey();
    this.link = around.link();
    this.forming = forming;
    this.notices = notices;
    this.duplicates = new DuplicateCheck(around.self(), timing, own);
    this.candidateUntil = now;
  }

  public void tick(Report current, long now) {
    if (mayVote() && !current.isLeaving()) {
      forming.tick(own.state(), survey.seeds(), present(current, now), now);
    } else {
      forming.stop(now);
    }
    resumeIfAlone(now);
    if (isStillborn(current, now) || isOutdated(now)) {
      giveUp(now);
    } else if (own.isFounder() && !link.hasLeader(now)) {
      create(own.state().cluster(), now); // Even a leaver does, as the election may need it.
    }
  }

  /** Handles any report of another instance. */
  public void onReport(Report other, long now) {
    if (!other.isBound()) {
      forming.saw(other.state().promised(), now);
      forming.saw(other.request().ballot(), now);
    } else if (own.phase() == Phase.EMPTY && other.state().cluster().hasFounder(own.id())) {
      join(other.state().cluster(), now);
    }
  }

  /** Handles the end of any call; the answer is null if it has failed. */
  public void onCallEnded(String url, @Nullable Report answer, long now) {
    if (duplicates.answered(url, answer, now) && answer != null) {
      if (own.phase() == Phase.EMPTY) {
        forming.stop(now);
        own.renew(Phase.EMPTY);
      } else {
        notices.duplicate(answer);
      }
    }
  }

  /** Returns the URL of another process with this instance's id. */
  public Optional<String> duplicate(long now) {
    return duplicates.duplicate(now);
  }

  /** Handles an answer, which may be that of a leader. */
  public void onAnswer(String url, Report answer, long now) {
    if (!answer.isBound() || answer.clusterId() == own.clusterId()) {
      return;
    }
    if (own.phase() == Phase.EMPTY
        && answer.reply() != null
        && survey.leadsOnlyTo(answer.clusterId())) {
      join(new BootstrapConfig(answer.clusterId(), List.of()), now);
    } else if (link.hasLeader(now) && answer.hasLeader() && survey.seeds().urls().contains(url)) {
      notices.foreignCluster(own.clusterId(), answer, now);
    }
  }

  /** Returns what the others are asked to vote on. */
  public PaxosRequest request() {
    return mayVote() ? forming.request() : PaxosRequest.NONE;
  }

  /** Votes on a request, if this instance may. */
  public void vote(PaxosRequest request, boolean isLeaving, long now) {
    if (mayVote() && !request.equals(PaxosRequest.NONE)) {
      own.vote(request);
      candidateUntil = isLeaving ? candidateUntil : now + timing.leaderless();
    }
  }

  /** Counts a vote. Returns whether the next request should go out at once. */
  public boolean count(String url, PaxosRequest asked, @Nullable Report answer, long now) {
    if (!mayVote()) {
      return false;
    }
    final PaxosRequest before = forming.request();
    forming.answered(url, asked, answer, now).ifPresent(chosen -> join(chosen, now));
    return request().bootstrap().exists() && !request().equals(before);
  }

  public boolean mayBecomeFounder(long now) {
    return now - candidateUntil < 0;
  }

  private boolean mayVote() {
    return own.phase() == Phase.EMPTY
        && !verdicts.has(Verdict.UNASKED)
        && survey.boundNeighbour().isEmpty()
        && !verdicts.has(Verdict.OTHER_SECRET);
  }

  /** Returns this instance, and its neighbours that run now. */
  private List<Report> present(Report current, long now) {
    final List<Report> reports = new ArrayList<>(List.of(current));
    for (Report other : survey.neighbours()) {
      around.contacts().fresh(other.id(), now).ifPresent(reports::add);
    }
    return reports;
  }

  private void join(BootstrapConfig cluster, long now) {
    own.join(cluster);
    link.reset(cluster.founders(), now);
    notices.postpone(now);
    if (own.isFounder()) {
      create(cluster, now);
    }
  }

  /** Starts the member of a returning instance whose leader has not answered, if that is safe. */
  public void resumeIfAlone(long now) {
    if (own.phase() == Phase.RETURNING && resumption.mayResume(now)) {
      resume(now);
    }
  }

  /** Starts the member of a returning instance, unless another process has its id. */
  public void resume(long now) {
    if (suspects(now).isEmpty()) {
      own.resume();
    }
  }

  /** Creates the member of a vacant instance, unless another process has its id. */
  public void create(BootstrapConfig bootstrap, long now) {
    if (suspects(now).isEmpty()) {
      own.create(bootstrap);
    }
  }

  /**
   * Returns the addresses to call before this instance's member may start. Another process has the
   * same id there, or may have it because the cluster has registered the id there.
   */
  public List<String> suspects(long now) {
    final List<String> urls = new ArrayList<>();
    if (own.phase().awaitsMember()) {
      urls.addAll(duplicates.unasked(link.members()));
      urls.addAll(duplicates.unasked(own.phase().isVacant() ? own.founders() : List.of()));
      duplicate(now).ifPresent(urls::add);
    }
    return urls;
  }

  public boolean isHeldBack(long now) {
    return own.phase() == Phase.RETURNING
        && (resumption.isHeldBack() || duplicate(now).isPresent());
  }

  /**
   * Whether the cluster has died so early that this instance may give it up. That is the case if
   * the instance has none of its data and has never seen it complete. All addresses must answer,
   * since a silent one may hide the rest of the cluster.
   */
  private boolean isStillborn(Report current, long now) {
    final boolean isUnusedFounder =
        own.isFounder()
            && !link.hasHadLeader()
            && (own.phase().isVacant() || (own.phase() == Phase.MEMBER && current.log().isBlank()));
    if (!(own.phase() == Phase.JOINING || isUnusedFounder)
        || link.silence(now) <= timing.dead()
        || !verdicts.allAnswer()) {
      return false;
    }
    final List<Report> siblings = around.contacts().of(own.clusterId(), timing.leaderless(), now);
    final long founders =
        siblings.stream().filter(one -> own.state().cluster().hasFounder(one.id())).count();
    return founders <= own.founders().size() / 2
        && siblings.stream().allMatch(one -> !one.state().isMember() || one.log().isBlank());
  }

  /**
   * Whether this is a standby of an earlier cluster, whose addresses now lead only to the
   * successor. It has no data to lose, so it may join that one.
   */
  private boolean isOutdated(long now) {
    return own.phase() == Phase.STANDBY
        && !link.hasHadLeader()
        && link.silence(now) > timing.leaderless()
        && survey.liveClusters().stream().anyMatch(survey::leadsOnlyTo)
        && !survey.liveClusters().contains(own.clusterId())
        && around.contacts().of(own.clusterId(), timing.dead(), now).stream()
            .noneMatch(one -> one.state().isMember());
  }

  /**
   * Gives up the cluster in two steps. The first call deletes the member, if there is one. A later
   * call forgets the cluster, when the member's files have long been deleted.
   */
  public void giveUp(long now) {
    if (own.state().isMember()) {
      own.renew(Phase.JOINING);
    } else {
      forming.abandon(own.clusterId());
      own.forget();
    }
    link.reset(List.of(), now);
  }

  /** Returns the number of empty instances that could found a cluster now. */
  public int candidates(Report current, long now) {
    return forming.candidates(present(current, now)).size();
  }
}
