package io.cornerstone.server.autopilot.recovery;

import static java.util.concurrent.TimeUnit.NANOSECONDS;

import io.cornerstone.server.autopilot.cluster.MemberInfo;
import io.cornerstone.server.autopilot.cluster.Timing;
import io.cornerstone.server.autopilot.discovery.Surroundings;
import io.cornerstone.server.autopilot.discovery.Verdict;
import io.cornerstone.server.autopilot.forming.Binding;
import io.cornerstone.server.autopilot.forming.Verdicts;
import io.cornerstone.server.autopilot.local.Affiliation;
import io.cornerstone.server.autopilot.local.Effects;
import io.cornerstone.server.autopilot.local.RecoveryResult;
import io.cornerstone.server.autopilot.report.Report;
import io.cornerstone.server.autopilot.state.Phase;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/**
 * Recovers from a lost majority, at the request of the command or of a forced start.
 *
 * <pre>
 * idle    → waiting  it is requested; several instances may be at the same time
 * waiting → idle     a leader, a majority of the voters or a better survivor answers
 * waiting → decided  none has; the member becomes the only voter
 * decided → idle     the member leads
 * </pre>
 *
 * <p>The wait also protects locks. A survivor may lack the last writes, and so may not know the
 * holder of a lock. That holder has given up once its lease could not be renewed for a whole TTL,
 * so the survivor waits for the longest TTL that it knows.
 *
 * <p>A lease of hours or days more likely holds data than a lock, but only the operator knows that.
 * If there is such a lease, the command asks for the TTL of the locks. A forced start cannot ask,
 * so it warns.
 */
public final class Recovery {
  private enum Stage {
    IDLE,
    WAITING,
    DECIDED
  }

  private final Affiliation own;
  private final Surroundings around;
  private final Verdicts verdicts;
  private final Binding binding;
  private final Effects effects;
  private Stage stage = Stage.IDLE;
  private RecoveryRequest request = RecoveryRequest.FORCED_START;
  private boolean awaitsLeases; // One of the requests states no TTL.
  private long since; // Answers to calls from before the request do not count.
  private long waitFrom;
  private long askedAt; // This is the time of the latest request.
  private long quietUntil; // Nothing is decided while a leader replies.

  public Recovery(Verdicts verdicts, Surroundings around, Binding binding, Effects effects) {
    this.own = verdicts.own();
    this.verdicts = verdicts;
    this.around = around;
    this.binding = binding;
    this.effects = effects;
  }

  public void request(RecoveryRequest next, long now) {
    askedAt = now;
    if (stage == Stage.IDLE || request.isForcedStart()) {
      request = next;
      awaitsLeases = next.lockTtl() == 0;
    } else if (!next.isForcedStart()) {
      request = RecoveryRequest.ofCommand(Math.max(request.lockTtl(), next.lockTtl()));
      awaitsLeases |= next.lockTtl() == 0;
    }
    if (stage == Stage.IDLE) {
      stage = Stage.WAITING;
      since = now;
      waitFrom = now;
      quietUntil = now;
    }
    if (own.phase() == Phase.STOPPED) {
      cancel(around.self().url() + " has stopped, since another cluster goes on: see its log");
    }
  }

  public boolean isRequested() {
    return stage != Stage.IDLE;
  }

  public boolean isDecided() {
    return stage == Stage.DECIDED;
  }

  public void cancel(String reason) {
    if (stage == Stage.WAITING) {
      end(RecoveryResult.refusal(reason));
    }
  }

  /** Notes that a leader has replied, at some moment from {@code sentAt} until {@code now}. */
  public void leaderReplied(Report leader, long sentAt, long now) {
    if (stage == Stage.DECIDED && own.phase() == Phase.MEMBER) {
      end(RecoveryResult.success("recovered the cluster from the data of " + leader.url()));
    } else if (stage == Stage.WAITING) {
      quietUntil = now + around.timing().fresh();
      waitFrom = now; // It may have renewed a lease.
      // A leader replies for a while after its last quorum, which may have preceded the request.
      if (sentAt - askedAt > around.timing().fresh() + around.timing().election()) {
        end(needless(leader.url() + " leads the cluster"));
      }
    }
  }

  private static RecoveryResult needless(String reason) {
    return RecoveryResult.success("nothing to recover: " + reason);
  }

  /** Handles the end of {@link Effects#recover}. */
  public void done(boolean hasSucceeded) {
    own.recovered();
    if (!hasSucceeded) {
      end(RecoveryResult.refusal("the data cannot be recovered: see the log of the instance"));
    }
  }

  /**
   * @param ttl the longest TTL of the leases that this instance knows
   */
  public void tick(Report current, long ttl, long now) {
    if (stage != Stage.WAITING || now - quietUntil < 0) {
      return;
    }
    final List<Report> holders = holders(now);
    final List<Report> survivors = holders.stream().filter(Report::hasWorkingMember).toList();
    final boolean haveStarted = survivors.stream().allMatch(Recovery::hasStarted);
    final Optional<RecoveryResult> objection =
        better(survivors, current).or(() -> haveStarted ? majority(survivors) : Optional.empty());
    final Optional<Report> bound = around.survey().boundNeighbour();
    if (mayMissSurvivors()) {
      waitFrom = now;
    }
    if (objection.isPresent()) {
      end(objection.get());
    } else if (own.phase() == Phase.EMPTY && bound.isPresent()) {
      end(new RecoveryResult(false, current.url() + " belongs to no cluster", bound.get().url()));
    } else if (now - waitFrom > pause(ttl) && binding.isHeldBack(now)) {
      end(RecoveryResult.refusal(current.url() + " holds its member back: see its log"));
    } else if (now - waitFrom > pause(ttl) && verdicts.has(Verdict.OTHER_SECRET)) {
      end(
          RecoveryResult.refusal(
              verdicts.with(Verdict.OTHER_SECRET)
                  + " answer with another secret, and may be the majority: give all instances the same secret, or stop those"));
    } else if (now - waitFrom > pause(ttl) && haveStarted) {
      liveRival(current)
          .or(() -> unusable(holders, current))
          .or(() -> unknownLockTtl(ttl))
          .ifPresentOrElse(this::end, () -> act(current, ttl, now));
    }
  }

  /**
   * Refuses while another cluster of the application serves. The recovered one would serve for a
   * moment, meet it, and stop.
   */
  private Optional<RecoveryResult> liveRival(Report current) {
    return verdicts.with(Verdict.ANOTHER_CLUSTER).stream()
        .flatMap(url -> around.survey().lastAnswer(url).stream())
        .filter(other -> current.state().isMember() && other.hasLeader())
        .filter(other -> verdicts.isSameApplication(around.self(), other))
        .findFirst()
        .map(other ->
            RecoveryResult.refusal(
                other.url() + " belongs to another cluster, which serves: stop that one first"));
  }

  /**
   * Whether the DNS name may not show the other survivors yet. Replicas that have all restarted
   * find each other only when the caches of the name have expired.
   */
  private boolean hasNewName() {
    return own.state().isMember()
        && !around.link().hasHadLeader()
        && !around.survey().seeds().isFixed();
  }

  private boolean mayMissSurvivors() {
    return hasNewName() && !around.survey().showsSelf();
  }

  private long pause(long ttl) {
    final Timing timing = around.timing();
    return Math.max(hasNewName() ? timing.nameCached() : timing.dead(), lockTtl(ttl));
  }

  private long lockTtl(long ttl) {
    if (!isTooLong(ttl)) {
      return Math.max(request.lockTtl(), awaitsLeases && ttl <= Timing.RECOVERY_WAIT_MAX ? ttl : 0);
    }
    return request.isForcedStart() ? Timing.RECOVERY_WAIT_MAX : 0;
  }

  private boolean isTooLong(long ttl) {
    return request.lockTtl() == 0 && ttl > Timing.RECOVERY_WAIT_MAX;
  }

  private Optional<RecoveryResult> unknownLockTtl(long ttl) {
    final String text =
        "a lease has a TTL of %d s, and the recovery must outwait the holders of locks: repeat the"
            + " command with --lock-ttl and the longest TTL of a session, such as --lock-ttl 2m";
    return isTooLong(ttl) && !request.isForcedStart()
        ? Optional.of(RecoveryResult.refusal(text.formatted(NANOSECONDS.toSeconds(ttl))))
        : Optional.empty();
  }

  /**
   * Refuses if another instance may have better data, but cannot do the recovery itself. A recovery
   * makes all other instances delete their data.
   */
  private static Optional<RecoveryResult> unusable(List<Report> holders, Report current) {
    for (Report other : holders) {
      if (other.log().isNewerThan(current.log())) {
        return Optional.of(
            RecoveryResult.refusal(
                other.url() + " has a newer log, but its member cannot run: mend it, or stop it"));
      }
    }
    return Optional.empty();
  }

  private void act(Report current, long ttl, long now) {
    if (current.hasWorkingMember()) {
      if (isTooLong(ttl)) {
        effects.warn(
            "a lease has a TTL of %d s, longer than a forced start waits: a lock may pass on early"
                .formatted(NANOSECONDS.toSeconds(ttl)));
      }
      stage = Stage.DECIDED;
      own.recover();
    } else if (own.isDamaged()) {
      binding.giveUp(now); // The next tick goes on as for an instance without data.
    } else if (own.state().isMember()) {
      end(RecoveryResult.refusal("the member cannot start: see the log of the instance"));
    } else if (own.phase() != Phase.CREATING) {
      if (own.phase().isVacant()) {
        binding.giveUp(now);
      }
      final String next = around.survey().boundNeighbour().map(Report::url).orElse("");
      end(new RecoveryResult(true, current.url() + " has no data and belongs to no cluster", next));
    }
  }

  private void end(RecoveryResult result) {
    stage = Stage.IDLE;
    effects.recoveryEnded(result);
  }

  private Optional<RecoveryResult> majority(List<Report> survivors) {
    final List<MemberInfo> voters = MemberInfo.voters(around.link().members());
    final long running =
        survivors.stream()
            .filter(one -> MemberInfo.contains(voters, one.id()))
            .filter(one -> MemberInfo.contains(one.members(), one.id())) // Else it was removed.
            .count();
    return running > voters.size() / 2
        ? Optional.of(needless("%d of %d voters answer".formatted(running, voters.size())))
        : Optional.empty();
  }

  private static Optional<RecoveryResult> better(List<Report> survivors, Report current) {
    return survivors.stream()
        .filter(other -> other.id() != current.id() && isBetter(other, current))
        .max(Comparator.comparing((Report one) -> one.log().term()).thenComparing(Recovery::index))
        .map(best -> new RecoveryResult(false, best.url() + " has a newer log", best.url()));
  }

  private static long index(Report report) {
    return report.log().index();
  }

  private static boolean isBetter(Report other, Report own) {
    if (!own.hasWorkingMember()) {
      return true;
    }
    final boolean winsTie =
        other.log().equals(own.log()) && other.isRecovering() && other.id() < own.id();
    return own.log().isKnown() && (other.log().isNewerThan(own.log()) || winsTie);
  }

  private static boolean hasStarted(Report report) {
    return report.log().isKnown();
  }

  /**
   * Returns the instances with data that have answered since the request, including this one. Old
   * answers count too, since an instance that is short of CPU may answer rarely.
   */
  private List<Report> holders(long now) {
    return around.contacts().of(own.clusterId(), around.timing().dead(), now).stream()
        .filter(one -> one.state().isMember() && around.contacts().ranAfter(one.id(), since))
        .toList();
  }
}
