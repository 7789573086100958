package io.cornerstone.server.autopilot.forming;

import io.cornerstone.server.autopilot.cluster.MemberInfo;
import io.cornerstone.server.autopilot.cluster.Timing;
import io.cornerstone.server.autopilot.discovery.Seeds;
import io.cornerstone.server.autopilot.local.Effects;
import io.cornerstone.server.autopilot.report.Profile;
import io.cornerstone.server.autopilot.report.Report;
import io.cornerstone.server.autopilot.state.Ballot;
import io.cornerstone.server.autopilot.state.BootstrapConfig;
import io.cornerstone.server.autopilot.state.InstanceState;
import io.cornerstone.server.autopilot.state.Origin;
import io.cornerstone.server.autopilot.state.PaxosRequest;
import io.cornerstone.server.autopilot.voters.Placement;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/**
 * The proposer of single-decree Paxos, whose value is the {@link BootstrapConfig}. The acceptors
 * are the instances at the seeds; {@link InstanceState#after} has their rule.
 *
 * <pre>
 * idle      → preparing  enough empty instances are there, and no rival was seen lately
 * preparing → proposing  every address has answered or failed, and a quorum has promised
 * proposing → chosen     a quorum of those that have promised has accepted
 * any       → idle       a higher ballot or a cluster appears, or the attempt takes too long
 * </pre>
 *
 * Preparing waits for all addresses, so that an instance with data is heard if it can be reached.
 */
public final class Forming {
  private final Profile self;
  private final Timing timing;
  private final RandomGenerator random;
  private final Effects effects;
  private final Set<String> awaited = new TreeSet<>();
  private final Map<String, Report> promises = new TreeMap<>();
  private final Map<String, Long> acceptances = new TreeMap<>();
  private PaxosRequest request = PaxosRequest.NONE;
  private Seeds acceptors = Seeds.NONE;
  private Origin origin = Origin.NONE;
  private long abandonedId; // This cluster has died before it had any data.
  private long highestRound;
  private long until; // The attempt, or the pause before the next one, ends then.

  public Forming(Profile self, Timing timing, RandomGenerator random, Effects effects, long now) {
    this.self = self;
    this.timing = timing;
    this.random = random;
    this.effects = effects;
    this.until = now;
  }

  /** Returns what the others are asked to vote on. */
  PaxosRequest request() {
    return request;
  }

  /** Returns the instances that could be founders. */
  List<Report> candidates(Collection<Report> reports) {
    final Map<Long, Report> byId = new TreeMap<>();
    for (Report report : reports) {
      final Profile other = report.profile();
      if (other.mayForm()
          && other.voters() == self.voters()
          && !report.isLeaving()
          && !report.isBound()) {
        byId.put(report.id(), report);
      }
    }
    return List.copyOf(byId.values());
  }

  /**
   * Begins an attempt if enough empty instances are there, or gives up one that has taken too long.
   */
  void tick(InstanceState own, Seeds seeds, List<Report> present, long now) {
    if (now - until < 0) {
      return;
    }
    if (!request.equals(PaxosRequest.NONE)) {
      pause(now);
    } else if (self.mayForm() && candidates(present).size() >= self.voters()) {
      final Optional<Origin> found = effects.origin();
      if (found.isEmpty()) {
        return;
      }
      origin = found.get();
      highestRound = Math.max(highestRound, own.promised().round()) + 1;
      request = new PaxosRequest(new Ballot(highestRound, own.id()), BootstrapConfig.NONE);
      acceptors = seeds;
      awaited.clear();
      awaited.addAll(seeds.urls());
      present.forEach(report -> awaited.add(report.url()));
      promises.clear();
      acceptances.clear();
      until = now + timing.attempt();
    }
  }

  /** Gives way to a proposer with a higher ballot. */
  void saw(Ballot ballot, long now) {
    final boolean isBeaten =
        request.equals(PaxosRequest.NONE)
            ? ballot.round() > highestRound
            : ballot.isAbove(request.ballot());
    highestRound = Math.max(highestRound, ballot.round());
    if (isBeaten) {
      pause(now);
      until += timing.attempt();
    }
  }

  /** Gives up the attempt, if there is one. */
  void stop(long now) {
    if (!request.equals(PaxosRequest.NONE)) {
      pause(now);
    }
  }

  /** Never proposes this cluster again, although acceptors may still hold it. */
  void abandon(long clusterId) {
    abandonedId = clusterId;
  }

  private void pause(long now) {
    request = PaxosRequest.NONE;
    until = now + timing.election() / 2 + random.nextLong(timing.election());
  }

  /**
   * Counts a vote.
   *
   * @param answer null if the instance did not answer
   * @return the configuration if it is chosen now
   */
  Optional<BootstrapConfig> answered(
      String url, PaxosRequest asked, @Nullable Report answer, long now) {
    if (request.equals(PaxosRequest.NONE) || !asked.equals(request)) {
      return Optional.empty();
    }
    if (!request.bootstrap().exists()) {
      // An instance withholds its promise while its own addresses may lead to a cluster.
      if (answer == null) {
        awaited.remove(url);
      } else if (!answer.isBound() && answer.state().promised().equals(request.ballot())) {
        awaited.remove(url);
        promises.put(url, answer);
      }
      if (awaited.isEmpty()) {
        propose(now);
      }
      return Optional.empty();
    }
    final Report promise = promises.get(url);
    // Another id means that the promise was lost with a disk.
    if (answer != null
        && promise != null
        && promise.id() == answer.id()
        && answer.state().accepted().equals(request)) {
      acceptances.put(url, answer.id());
    }
    return acceptors.isQuorum(acceptances) ? Optional.of(request.bootstrap()) : Optional.empty();
  }

  private void propose(long now) {
    final Map<String, Long> votes = new TreeMap<>();
    PaxosRequest latest = PaxosRequest.NONE;
    for (Map.Entry<String, Report> promise : promises.entrySet()) {
      votes.put(promise.getKey(), promise.getValue().id());
      final PaxosRequest accepted = promise.getValue().state().accepted();
      if (accepted.ballot().isAbove(latest.ballot())
          && accepted.bootstrap().clusterId() != abandonedId) {
        latest = accepted;
      }
    }
    final List<Report> candidates = candidates(promises.values());
    if (!acceptors.isQuorum(votes) || candidates.size() < self.voters()) {
      pause(now);
      return;
    }
    // An accepted configuration may have been chosen already.
    final BootstrapConfig bootstrap =
        latest.bootstrap().exists() ? latest.bootstrap() : bootstrap(candidates);
    request = new PaxosRequest(request.ballot(), bootstrap);
  }

  private BootstrapConfig bootstrap(List<Report> candidates) {
    final List<Report> founders = spread(candidates);
    return new BootstrapConfig(
        InstanceState.newId(random),
        founders.stream()
            .map(
                c -> new MemberInfo(c.id(), c.profile().name(), List.of(c.url()), List.of(), false))
            .toList(),
        origin);
  }

  /** Chooses the founders one by one, each as far from the others as possible. */
  private List<Report> spread(List<Report> candidates) {
    final List<Report> founders = new ArrayList<>();
    while (founders.size() < self.voters()) {
      final Placement chosen = new Placement(founders.stream().map(Forming::seat).toList());
      founders.add(
          candidates.stream()
              .filter(one -> !founders.contains(one))
              .min(Comparator.comparing(one -> chosen.with(seat(one)), Placement.ORDER))
              .orElseThrow());
    }
    return founders;
  }

  private static Placement.Seat seat(Report founder) {
    return new Placement.Seat(founder.id(), founder.profile().location(), false);
  }
}
