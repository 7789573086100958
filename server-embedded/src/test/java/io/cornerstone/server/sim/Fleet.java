package io.cornerstone.server.sim;

import com.google.common.base.Throwables;
import io.cornerstone.protocol.wire.Member;
import io.cornerstone.protocol.wire.PutRequest;
import io.cornerstone.protocol.wire.RangeRequest;
import io.cornerstone.server.apply.CommandKind;
import io.cornerstone.server.auth.Identity;
import io.cornerstone.server.member.RunningMember;
import io.cornerstone.server.mvcc.RangeResult;
import io.cornerstone.server.raft.Role;
import io.cornerstone.testkit.simulation.internal.env.SimEvents;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;

/**
 * The machines of one application, a client that writes all the time, and the oracles: one cluster,
 * and no acknowledged write lost.
 */
final class Fleet {
  private final Site site;
  private final SimInstance.Settings settings;
  private final List<SimInstance> machines = new ArrayList<>();
  private final Map<Long, String> acknowledged = new TreeMap<>(); // Keys by revision.
  private SimInstance.Secrets secrets = new SimInstance.Secrets(0, 0);
  private boolean hasOpenClientPorts = true;
  private boolean isDataTemporary;
  private boolean mayDisksFail;
  private long clusterId;
  private long lostRevision; // The last one whose write may be lost.
  private int names;
  private int writes;

  Fleet(Site site, SimInstance.Settings settings) {
    this.site = site;
    this.settings = settings;
    site.events().after(0, this::write);
  }

  Site site() {
    return site;
  }

  SimInstance.Settings settings() {
    return settings;
  }

  SimInstance.Secrets secrets() {
    return secrets;
  }

  /** Sets the secrets for the next starts. */
  void setSecrets(int own, int accepted) {
    secrets = new SimInstance.Secrets(own, accepted);
  }

  boolean hasOpenClientPorts() {
    return hasOpenClientPorts;
  }

  /** Leaves only the peer ports open between the machines. */
  void closeClientPorts() {
    hasOpenClientPorts = false;
  }

  boolean isDataTemporary() {
    return isDataTemporary;
  }

  /** Gives the next processes temporary directories. They must start on empty disks. */
  void useTemporaryDirectories() {
    isDataTemporary = true;
  }

  void allowDiskFaults() {
    mayDisksFail = true;
  }

  /** Fails the run, unless a fault of a disk explains this failure of a member. */
  void checkIsDiskFault(String what, Throwable cause) {
    if (!mayDisksFail || !(Throwables.getRootCause(cause) instanceof IOException)) {
      throw site.failure(what, cause);
    }
  }

  int voters() {
    return settings.voters();
  }

  List<SimInstance> machines() {
    return machines;
  }

  int acknowledgedWrites() {
    return acknowledged.size();
  }

  SimInstance add(String url) {
    final SimInstance machine = new SimInstance(settings.application() + names++, url, this);
    machines.add(machine);
    return machine;
  }

  /** Returns a stopped machine whose instance has run briefly. Call it while no other one runs. */
  SimInstance trainImage() {
    final SimInstance image = new SimInstance("image", "http://image:1", this);
    image.start();
    site.run(SimEvents.SECOND / 2);
    image.kill(false);
    return image;
  }

  private void write() {
    site.events().after(site.random().nextLong(500 * SimEvents.MILLI), this::write);
    if (machines.isEmpty()) {
      return;
    }
    site.check(
        machines.stream().noneMatch(SimInstance::overlooksItsRegistration),
        "a registered member does not serve");
    final String key = "k" + writes++;
    final long lost = lostRevision;
    final PutRequest put = PutRequest.newBuilder().setKey(KvClient.bytes(key)).build();
    machines
        .get(site.random().nextInt(machines.size()))
        .member()
        .ifPresent(member ->
            member
                .propose(CommandKind.PUT, put, Identity.SERVER)
                .thenAccept(outcome -> acknowledge(outcome.revision(), key, lost)));
  }

  private void acknowledge(long revision, String key, long lost) {
    site.check(revision > lost, "revision " + revision + " follows revision " + lost);
    site.check(acknowledged.put(revision, key) == null, "two writes have the revision " + revision);
  }

  void started(RunningMember member) {
    site.check(running(member.memberId()).isEmpty(), "two processes run one member");
    site.check(clusterId == 0 || clusterId == member.clusterId(), "there are two clusters");
    clusterId = member.clusterId();
  }

  /** Allows one new cluster. */
  void mayBeginAnew() {
    clusterId = 0;
  }

  /** Allows the loss of the writes so far, but not the reuse of their revisions. */
  void forgetWrites() {
    acknowledged.keySet().forEach(revision -> lostRevision = Math.max(lostRevision, revision));
    acknowledged.clear();
  }

  /** Returns the machine that leads in the highest term of all running members. */
  Optional<SimInstance> leader() {
    final long term =
        machines.stream()
            .flatMap(machine -> machine.member().stream())
            .mapToLong(member -> member.raftStatus().term())
            .max()
            .orElse(0);
    return machines.stream()
        .filter(machine ->
            machine
                .member()
                .map(RunningMember::raftStatus)
                .filter(status -> status.role() == Role.LEADER && status.term() == term)
                .isPresent())
        .findFirst();
  }

  Optional<SimInstance> running(long memberId) {
    return machines.stream()
        .filter(m -> m.member().filter(member -> member.memberId() == memberId).isPresent())
        .findFirst();
  }

  /** Whether all expected voters run at their registered addresses, and all machines are ready. */
  boolean isWhole() {
    final List<Member> members =
        leader().flatMap(SimInstance::member).map(RunningMember::members).orElse(List.of());
    return members.size() == voters()
        && members.stream().allMatch(this::isRunningVoter)
        && machines.stream().allMatch(SimInstance::isReady)
        && machines.stream().filter(machine -> machine.member().isPresent()).count() == voters();
  }

  private boolean isRunningVoter(Member member) {
    return !member.getIsLearner()
        && running(member.getID())
            .filter(machine -> member.getPeerURLsList().equals(List.of(machine.url())))
            .isPresent();
  }

  Map<Long, String> acknowledged() {
    return new TreeMap<>(acknowledged);
  }

  void checkWrites() {
    checkWrites(acknowledged());
  }

  void checkWrites(Map<Long, String> expected) {
    final RangeRequest all =
        RangeRequest.newBuilder()
            .setKey(KvClient.bytes("k"))
            .setRangeEnd(KvClient.bytes("l"))
            .build();
    for (SimInstance machine : machines) {
      if (machine.isVoter()) {
        final RunningMember member = machine.member().get();
        final CompletableFuture<RangeResult> read = member.range(all, Identity.SERVER);
        site.await("a read", read::isDone);
        if (read.isCompletedExceptionally()
            && leader().filter(leader -> !leader.lists(member.memberId())).isPresent()) {
          continue; // Its vote has moved to a better placed instance.
        }
        final Map<Long, String> found = new TreeMap<>();
        read.join().kvs().forEach(kv -> found.put(kv.getModRevision(), kv.getKey().toStringUtf8()));
        site.check(
            found.entrySet().containsAll(expected.entrySet()), "an acknowledged write is lost");
      }
    }
  }
}
