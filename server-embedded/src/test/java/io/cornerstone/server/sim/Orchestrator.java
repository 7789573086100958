package io.cornerstone.server.sim;

import io.cornerstone.server.autopilot.local.RecoveryResult;
import io.cornerstone.server.autopilot.state.InstanceState;
import io.cornerstone.server.instance.SnapshotFolder;
import io.cornerstone.testkit.simulation.internal.env.SimEvents;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.random.RandomGenerator;
import java.util.stream.Collectors;

/**
 * Does to one application what Kubernetes does, and waits for nothing but readiness and the end of
 * processes. After each event the cluster must serve again, with its keys.
 */
final class Orchestrator {
  private static final long SECOND = SimEvents.SECOND;
  private static final int REPLICAS_MAX = 6;

  /** The events. Only {@link #LOST_MAJORITY} has an operator. */
  enum Event {
    ROLL_WITH_SURGE,
    ROLL,
    DRAIN_TWO,
    SCALE,
    RECREATE,
    OLD_DIRECTORY,
    FORCED_START,
    SLOW_START,
    LOST_MAJORITY,
    COPIED_DIRECTORY,
    LOST_HOST,
    CRASH_LOOP,
    LOST_SUCCESSOR,
    SECRET_ROTATION,
    CLOSED_CLIENT_PORTS
  }

  private final Site site;
  private final RandomGenerator random;
  private final Replicas pods;
  private final Fleet fleet;
  private final LockTraffic locks;
  private final boolean keepsDisks;
  private final Deque<SimInstance> parked = new ArrayDeque<>(); // Kept disks after scaling down.
  private final List<String> lastCopies = new ArrayList<>(); // Snapshot files of dead clusters.
  private final CrashLoops loops;

  Orchestrator(Replicas pods, boolean keepsDisks) {
    this.pods = pods;
    this.fleet = pods.fleet();
    this.site = fleet.site();
    this.random = site.random();
    this.locks = new LockTraffic(fleet);
    this.keepsDisks = keepsDisks;
    this.loops = new CrashLoops(pods, this::awaitRestingVotes);
  }

  void deploy() {
    startEmpty(fleet.voters() + random.nextInt(2));
    checkServes();
  }

  void play(Event event) {
    site.trace("== %s of %s, disks kept: %s".formatted(event, application(), keepsDisks));
    switch (event) {
      case ROLL_WITH_SURGE -> rollWithSurge();
      case ROLL -> roll();
      case DRAIN_TWO -> drainTwo();
      case SCALE -> scale(1 + random.nextInt(REPLICAS_MAX));
      case RECREATE -> recreate();
      case OLD_DIRECTORY -> returnOldDirectories();
      case FORCED_START -> forceBesideMajority();
      case SLOW_START -> startSlowly();
      case LOST_MAJORITY -> loseMajority();
      case COPIED_DIRECTORY -> startCopy();
      case LOST_SUCCESSOR -> loseSuccessor();
      case SECRET_ROTATION -> rotateSecret();
      case CLOSED_CLIENT_PORTS -> closeClientPorts();
      case LOST_HOST -> loseHostOrZone();
      case CRASH_LOOP -> crashAgainAndAgain();
    }
    checkServes();
  }

  /** This must be the last event, since the pods may have temporary directories afterwards. */
  void play(SharedFault fault) {
    if (!keepsDisks) {
      fleet.useTemporaryDirectories();
      rollWithSurge();
      checkServes();
    }
    fault.strike(fleet, random.nextLong(30 * SECOND));
    site.run(15 * SECOND); // A member that has failed may still be replaced.
    checkServes();
  }

  private void rollWithSurge() {
    for (SimInstance old : site.shuffled(pods.staying())) {
      awaitReady(List.of(pods.startEmpty()));
      final long id = id(old);
      final boolean hasSuccessor = pods.staying().size() > fleet.voters();
      final boolean isStandby = old.member().isEmpty();
      pods.stop(old);
      if (random.nextBoolean()) { // Kubernetes does not wait for a pod that terminates.
        awaitGone(List.of(old));
        if (hasSuccessor) {
          checkRemoved(id, isStandby);
        }
      }
      pause(SECOND);
    }
  }

  /** A standby goes at once, even while the leader is adding it as a learner. */
  private void checkRemoved(long id, boolean wasStandby) {
    final BooleanSupplier isRemoved =
        () -> fleet.leader().stream().noneMatch(leader -> leader.lists(id));
    if (wasStandby && fleet.leader().stream().anyMatch(leader -> leader.listsLearner(id))) {
      site.run(2 * SECOND);
      site.check(isRemoved.getAsBoolean(), "a standby that has left stays a member");
    }
    site.check(isRemoved.getAsBoolean(), "a voter has left although a successor was ready");
  }

  private void roll() {
    if (!keepsDisks && pods.staying().size() == 1) {
      scale(2);
    }
    site.shuffled(pods.staying()).forEach(old -> replace(List.of(old)));
  }

  /** The three deployments of the manual, which may be rolled back after the second. */
  private void rotateSecret() {
    final int old = fleet.secrets().own();
    final int next = old + 1;
    rollSecrets(old, next);
    rollSecrets(next, old);
    if (random.nextInt(3) == 0) {
      rollSecrets(old, next);
      rollSecrets(old, old);
    } else {
      rollSecrets(next, next);
    }
  }

  private void rollSecrets(int own, int accepted) {
    fleet.setSecrets(own, accepted);
    roll();
    site.await("the leavers", () -> pods.staying().size() == fleet.machines().size());
  }

  /** A network policy leaves only the peer port open, and then a standby starts. */
  private void closeClientPorts() {
    fleet.closeClientPorts();
    scale(fleet.voters() + 1);
    awaitRestingVotes();
    site.check(
        pods.staying().stream().noneMatch(pod -> pod.clientTargets().isEmpty()),
        "a ready instance has no working client");
  }

  private void drainTwo() {
    if (pods.staying().size() < 3) {
      scale(3);
    }
    replace(site.shuffled(pods.staying()).subList(0, 2));
  }

  private void replace(List<SimInstance> old) {
    stop(old);
    if (keepsDisks || random.nextBoolean()) {
      awaitGone(old);
    }
    final List<SimInstance> fresh = new ArrayList<>();
    for (SimInstance pod : site.shuffled(old)) {
      pause(4 * SECOND);
      if (keepsDisks) {
        pods.start(pod);
      }
      fresh.add(keepsDisks ? pod : pods.startEmpty());
    }
    awaitReady(fresh);
  }

  private void scale(int count) {
    final List<SimInstance> all = site.shuffled(pods.staying());
    site.trace("scaling from %d to %d".formatted(all.size(), count));
    final List<SimInstance> surplus = all.subList(Math.min(count, all.size()), all.size());
    stop(surplus);
    awaitGone(surplus);
    if (keepsDisks) {
      parked.addAll(surplus);
    }
    for (int i = all.size(); i < count; i++) {
      if (parked.isEmpty()) {
        pods.startEmpty();
      } else {
        pods.start(parked.remove());
      }
      pause(SECOND);
    }
    awaitReady(pods.staying());
  }

  private void recreate() {
    if (keepsDisks) {
      final List<SimInstance> all = pods.staying();
      stop(site.shuffled(all));
      awaitGone(all);
      for (SimInstance pod : site.shuffled(all)) {
        pods.start(pod);
        pause(random.nextInt(4) == 0 ? 25 * SECOND : SECOND);
      }
    } else {
      recreateEmpty();
    }
  }

  private void recreateEmpty() {
    final Map<Long, String> saved = fleet.acknowledged();
    final Optional<SnapshotFolder> folder = fleet.settings().snapshots();
    if (folder.isPresent()) {
      site.run(3 * SimInstance.SNAPSHOT_INTERVAL.toNanos());
    }
    final List<SimInstance> all = site.shuffled(pods.staying());
    stop(all);
    awaitGone(all);
    parked.clear();
    fleet.mayBeginAnew();
    fleet.forgetWrites();
    folder.ifPresent(used -> lastCopies.addAll(files(used)));
    startEmpty(Math.max(all.size(), fleet.voters()));
    awaitReady(pods.staying());
    if (folder.filter(SnapshotFolder::isRestored).isPresent()) {
      fleet.checkWrites(saved);
    }
  }

  /** Volumes of a dead cluster are mounted beside newcomers, and their network comes up late. */
  private void returnOldDirectories() {
    if (random.nextBoolean()) {
      scale(1);
    }
    final List<SimInstance> old =
        random.nextBoolean() ? voters() : site.shuffled(pods.staying()).subList(0, 1);
    recreateEmpty();
    pods.startCutOff(old.subList(0, old.size() / 2 + 1), random.nextLong(6 * SECOND));
    pause(8 * SECOND);
    final List<SimInstance> fresh = List.of(pods.startEmpty(), pods.startEmpty());
    awaitReady(fresh);
    old.stream().filter(SimInstance::isUp).forEach(pods::crash);
    stop(fresh);
  }

  /** A snapshot of a pod's volume is mounted in a new pod, while the first one runs. */
  private void startCopy() {
    final SimInstance original = site.shuffled(pods.staying()).get(0);
    final long id = id(original);
    final boolean wasVoter = original.isVoter();
    // A voter in a crash loop also loses its vote to a standby that is placed just as well.
    final int crowding = Replicas.crowding(pods.voters()) + (loops.isLooping(original) ? 1 : 0);
    final SimInstance copy = fleet.add("");
    fleet.machines().remove(copy);
    copy.copyDisk(original);
    pause(3 * SECOND);
    pods.start(copy);
    final BooleanSupplier isRenewed = () -> copy.isReady() && id(copy) != id;
    site.await("a new id", () -> isRenewed.getAsBoolean() || id(original) != id);
    site.check(
        id(original) == id
            || (wasVoter && pods.hasVoteMoved(id, List.of(original, copy), crowding)),
        "a copy has displaced the original");
    site.await("a new id", isRenewed);
  }

  /** The setting stays on: for one start beside the others, and one while they are cut off. */
  private void forceBesideMajority() {
    scale(Math.max(3, fleet.voters()));
    awaitAllVoters();
    final SimInstance pod = voters().get(0);
    pod.setForced(true);
    for (boolean isCutOff : List.of(false, fleet.voters() > 2)) {
      pod.kill(false);
      site.partition(isCutOff ? List.of(pod) : List.of());
      pod.start();
      site.run(15 * SECOND);
      site.check(!pod.isRecovering(), "a forced start is about to form a second cluster");
    }
    site.partition(List.of());
    pod.setForced(false);
  }

  /** A newcomer needs longer for its member than a silent one is waited for. */
  private void startSlowly() {
    if (fleet.voters() > 1) {
      scale(fleet.voters() - 1);
      final SimInstance pod = pods.startEmpty();
      pod.stall("keeper-", 25 * SECOND);
      site.run(SECOND);
      final long id = id(pod);
      site.await("the slow member", () -> pod.isVoter() || id(pod) != id);
      site.check(id(pod) == id, "a learner was removed while it was starting");
    }
  }

  /** Most voters crash and lose their disks, and the others may lack the last writes. */
  private void loseMajority() {
    if (fleet.voters() == 1) {
      return;
    }
    scale(fleet.voters() + random.nextInt(2));
    awaitAllVoters();
    final List<SimInstance> lost = voters().subList(0, (fleet.voters() + 1) / 2);
    final Map<Long, String> saved = fleet.acknowledged();
    site.run(2 * SECOND);
    site.partition(voters().stream().filter(voter -> !lost.contains(voter)).toList());
    pause(4 * SECOND);
    lost.forEach(pods::crash);
    site.partition(List.of());
    fleet.forgetWrites();
    startEmpty(lost.size());
    pause(3 * SECOND);
    recoverAt(site.shuffled(pods.staying()).get(0));
    awaitReady(pods.staying());
    fleet.checkWrites(saved);
  }

  /** Pods crowd on one host, and others come later. Then a host or a zone goes, with its disks. */
  private void loseHostOrZone() {
    if (fleet.voters() < 3) {
      return;
    }
    crowd();
    for (int i = 1; i < fleet.voters(); i++) {
      pods.startEmpty(pods.hosts().get(1 + i % 2));
    }
    pods.startEmpty(pods.hosts().get(3));
    final Function<SimInstance, String> domain =
        pod -> pod.location().zone().isEmpty() ? pod.location().host() : pod.location().zone();
    final Map<String, List<SimInstance>> domains =
        new TreeMap<>(pods.staying().stream().collect(Collectors.groupingBy(domain)));
    awaitRestingVotes();
    site.check(
        pods.staying().stream()
            .map(pod -> pod.status().tolerance())
            .allMatch(margin -> margin != null && margin.hosts() >= 1),
        "the gauge denies that a host may fail");
    final List<SimInstance> lost = site.shuffled(List.copyOf(domains.values())).get(0);
    site.trace("the loss of " + domain.apply(lost.get(0)));
    lost.forEach(pods::crash);
    startEmpty(random.nextInt(2));
  }

  /** Replaces the pods by as many as there are voters, all on the first host. */
  private void crowd() {
    final List<SimInstance> old = pods.staying();
    for (int i = 0; i < fleet.voters(); i++) {
      awaitReady(List.of(pods.startEmpty(pods.hosts().get(0))));
    }
    stop(old);
    awaitGone(old);
  }

  /** A pod on another host crashes at some step of the move of a vote to it. */
  private void loseSuccessor() {
    if (fleet.voters() < 3) {
      return;
    }
    crowd();
    final SimInstance pod = pods.startEmpty(pods.hosts().get(1));
    site.await("a learner on the other host", () -> pod.member().isPresent());
    pause(2 * SECOND);
    pods.crash(pod);
  }

  /** Waits until the voters have stayed the same for a while, which they must do soon. */
  private void awaitRestingVotes() {
    Set<SimInstance> before = Set.of();
    for (int i = 0; !fleet.isWhole() || !before.equals(Set.copyOf(voters())); i++) {
      site.check(i < 6, "the votes keep moving");
      before = Set.copyOf(voters());
      site.run(8 * SECOND);
    }
  }

  private void crashAgainAndAgain() {
    if (fleet.voters() < 3) {
      return;
    }
    scale(fleet.voters() + 1);
    awaitRestingVotes();
    loops.withQuickRestarts(voters().get(0));
    loops.withSlowRestarts(voters().get(0));
  }

  /** Follows the answers, as the command does. */
  private void recoverAt(SimInstance pod) {
    final CompletableFuture<RecoveryResult> result = pod.recover();
    site.await("the recovery", result::isDone);
    final String next = result.join().nextUrl();
    site.check(result.join().isSuccess() || !next.isEmpty(), result.join().text());
    pods.staying().stream().filter(one -> one.url().equals(next)).forEach(this::recoverAt);
  }

  private void checkServes() {
    awaitReady(pods.staying());
    final int holds = locks.holds();
    site.await("a lock of " + application(), () -> locks.holds() > holds);
    site.await("the leavers", () -> pods.staying().size() == fleet.machines().size());
    final long wanted = Math.min(fleet.voters(), fleet.machines().size());
    site.await("the voters of " + application(), () -> voters().size() == wanted);
    fleet.checkWrites();
    fleet
        .settings()
        .snapshots()
        .ifPresent(
            folder -> site.check(files(folder).containsAll(lastCopies), "a last copy is deleted"));
  }

  private void awaitAllVoters() {
    site.await("all voters", fleet::isWhole);
  }

  private List<SimInstance> voters() {
    return site.shuffled(pods.staying()).stream().filter(SimInstance::isVoter).toList();
  }

  private void startEmpty(int count) {
    for (int i = 0; i < count; i++) {
      pods.startEmpty();
      pause(SECOND);
    }
  }

  /** The signals arrive at once, or over a few seconds. */
  private void stop(List<SimInstance> some) {
    final long spread = List.of(1L, SECOND / 5, 2 * SECOND).get(random.nextInt(3));
    for (SimInstance pod : some) {
      pods.stop(pod);
      pause(spread);
    }
  }

  private void awaitGone(List<SimInstance> some) {
    site.await("the end of pods", () -> some.stream().noneMatch(SimInstance::isUp));
  }

  private void awaitReady(List<SimInstance> some) {
    site.await(
        "the readiness of " + application(), () -> some.stream().allMatch(SimInstance::isReady));
  }

  private void pause(long nanosMax) {
    site.run(random.nextLong(nanosMax));
  }

  private String application() {
    return fleet.settings().application();
  }

  private static long id(SimInstance pod) {
    return pod.state().map(InstanceState::id).orElse(0L);
  }

  private static List<String> files(SnapshotFolder folder) {
    try {
      return folder.disk().list(folder.path()).stream().filter(n -> n.endsWith(".db")).toList();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
