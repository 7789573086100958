package io.cornerstone.server.member;

import io.cornerstone.server.apply.Applier;
import io.cornerstone.server.consensus.RaftLoop;
import io.cornerstone.server.consensus.RaftSeams;
import io.cornerstone.server.datadir.DataDirectory;
import io.cornerstone.server.datadir.InitialCluster;
import io.cornerstone.server.datadir.SnapshotReceiver;
import io.cornerstone.server.datadir.VersionMark;
import io.cornerstone.server.env.Clock;
import io.cornerstone.server.env.FailStop;
import io.cornerstone.server.env.Meter;
import io.cornerstone.server.env.Scheduler;
import io.cornerstone.server.env.SerialExecutor;
import io.cornerstone.server.env.ServerLog;
import io.cornerstone.server.membership.AttributePublisher;
import io.cornerstone.server.membership.MembershipUpdater;
import io.cornerstone.server.membership.ServedCheck;
import io.cornerstone.server.peer.PeerHandler;
import io.cornerstone.server.peer.PeerNetwork;
import io.cornerstone.server.replica.ApplyLoop;
import io.cornerstone.server.replica.Readers;
import io.cornerstone.server.replica.ReplicaSeams;
import io.cornerstone.server.replica.StoreSync;
import io.cornerstone.server.request.OpenRequests;
import io.cornerstone.server.version.KnownVersions;
import io.cornerstone.server.watch.WatchHub;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;

/**
 * Creates, starts and stops the loops of a member. Each part gets the parts below it in its
 * constructor.
 */
final class MemberParts {
  private static final ServerLog log = ServerLog.of(MemberParts.class);

  private final String name;
  private final MemberFiles files;
  private final PeerNetwork peers;
  private final Threads threads;
  private final SerialExecutor background;
  private final Readers readers;
  private final WatchHub watches;
  private final MembershipUpdater membershipUpdater;
  private final VersionUpdater versions;
  private final ApplyLoop apply;
  private final RaftLoop raft;
  private final FounderGate gate;
  private final Optional<FounderCheck> founderCheck;
  private final SnapshotReceiver snapshotReceiver;
  private final List<Runnable> clusterListeners = new CopyOnWriteArrayList<>();

  /** The member's threads, in the order in which they stop: inputs first. */
  private record Threads(
      SerialExecutor raft,
      SerialExecutor apply,
      SerialExecutor sync,
      SerialExecutor disk,
      SerialExecutor snapshot,
      SerialExecutor watch) {
    static Threads start(Scheduler scheduler, String name, FailStop failStop) {
      return new Threads(
          scheduler.serial("raft-" + name),
          failStop.guard(scheduler.serial("apply-" + name)),
          scheduler.serial("sync-" + name),
          scheduler.serial("disk-" + name),
          scheduler.serial("snapshot-" + name),
          scheduler.serial("watch-" + name));
    }

    void close() {
      all().forEach(SerialExecutor::close);
    }

    boolean haveEnded() {
      return all().stream().allMatch(SerialExecutor::hasEnded);
    }

    private List<SerialExecutor> all() {
      return List.of(raft, apply, sync, disk, snapshot, watch);
    }
  }

  MemberParts(
      MemberOptions options,
      MemberSeams seams,
      MemberFiles files,
      PeerNetwork peers,
      KnownVersions known,
      OpenRequests requests,
      FailStop failStop) {
    final DataDirectory.Opened opened = files.opened();
    final Clock clock = seams.clock();
    final Meter meter = seams.meter();
    this.name = options.name();
    this.files = files;
    this.peers = peers;
    this.background = seams.scheduler().serial("background-" + name);
    this.threads = Threads.start(seams.scheduler(), name, failStop);
    this.readers = new Readers(name, seams.scheduler(), failStop::fail);
    this.watches =
        WatchHub.create(
            opened.stateMachine().applier().store(),
            threads.apply(),
            threads.watch(),
            options.watchOptions());
    this.membershipUpdater =
        new MembershipUpdater(opened.identity().memberId(), peers, threads.raft(), failStop);
    final VersionMark mark = files.directory().versionMark();
    this.versions = new VersionUpdater(known, mark, threads.snapshot(), requests.calls(), failStop);
    final StoreSync storeSync = new StoreSync(threads.sync(), failStop);
    this.apply =
        new ApplyLoop(
            replicaSeams(seams, storeSync),
            options.replicaOptions(),
            opened.stateMachine(),
            requests,
            readers,
            watches,
            this::clusterChanged);
    this.raft =
        new RaftLoop(
            new RaftSeams(clock, seams.random(), meter, failStop),
            options.raftOptions(),
            new RaftLoop.Threads(
                threads.raft(), threads.disk(), threads.snapshot(), storeSync, background),
            opened,
            apply,
            peers,
            requests);
    this.gate = new FounderGate(raft);
    this.founderCheck = files.unconfirmed().map(initial -> newCheck(initial, options, failStop));
    this.snapshotReceiver =
        new SnapshotReceiver(
            files.directory(),
            threads.snapshot(),
            apply.replica()::applier,
            options.limits().memory(),
            raft::offer,
            meter.store(),
            clock);
  }

  private FounderCheck newCheck(InitialCluster initial, MemberOptions options, FailStop failStop) {
    return new FounderCheck(
        initial,
        files.opened().isUnusedRestore() ? ServedCheck::checkRestored : ServedCheck::checkFounder,
        peers,
        threads.apply(),
        options,
        gate::open,
        refusal -> failStop.fail(files.refuse(refusal)));
  }

  private ReplicaSeams replicaSeams(MemberSeams seams, StoreSync storeSync) {
    return new ReplicaSeams(
        threads.apply(),
        storeSync,
        background,
        seams.clock(),
        seams.lifetimes(),
        seams.meter(),
        seams.tokens());
  }

  /** The version comes first: the update of the links drops the peers that are too old for it. */
  private void clusterChanged(Applier applier) {
    versions.update(applier);
    membershipUpdater.update(applier);
    clusterListeners.forEach(Runnable::run);
  }

  /** Calls a listener on the apply thread after each change of the members. Any thread. */
  void onClusterChange(Runnable listener) {
    clusterListeners.add(listener);
  }

  /** Returns the publisher of the member's attributes, which follows the changes of the members. */
  AttributePublisher newPublisher(LocalMember local, MemberOptions options) {
    final AttributePublisher publisher =
        new AttributePublisher(
            local, options.name(), options.clientUrls(), options.heartbeatInterval());
    onClusterChange(publisher::membersChanged);
    return publisher;
  }

  /** Must be called before {@link #start}. */
  LoggedPublications loggedPublications() {
    return LoggedPublications.of(files.opened());
  }

  void start(PeerHandler handler) {
    files.started();
    founderCheck.ifPresent(check -> gate.close());
    apply.start();
    raft.start();
    peers.start(handler);
    founderCheck.ifPresent(FounderCheck::start);
  }

  /** Stops the threads: nothing is read, written or sent afterwards. */
  void stop() {
    peers.close();
    watches.close();
    threads.close();
    readers.close();
    background.close();
  }

  /** After {@link #stop}: makes all applied entries durable and unlocks the data directory. */
  void closeFiles() {
    if (ownsFiles()) {
      files.close(apply.replica());
    }
  }

  /** After {@link #stop}: leaves the files as they are and unlocks the data directory. */
  void abortFiles() {
    if (ownsFiles()) {
      files.abort(apply.replica().stateMachine().engine());
    }
  }

  /**
   * Whether all threads have ended, so that the caller may close their files. A thread that hangs
   * in a sync may still write. The files are then left as after a crash, and the directory stays
   * locked until the process ends.
   */
  private boolean ownsFiles() {
    final boolean ownsFiles = threads.haveEnded();
    if (!ownsFiles) {
      log.error("files left open, since a thread still uses them: member={}", name);
    }
    return ownsFiles;
  }

  PeerNetwork peers() {
    return peers;
  }

  RaftLoop raft() {
    return raft;
  }

  FounderGate gate() {
    return gate;
  }

  Optional<FounderCheck> founderCheck() {
    return founderCheck;
  }

  ApplyLoop apply() {
    return apply;
  }

  Readers readers() {
    return readers;
  }

  WatchHub watches() {
    return watches;
  }

  MembershipUpdater membershipUpdater() {
    return membershipUpdater;
  }

  VersionUpdater versions() {
    return versions;
  }

  SnapshotReceiver snapshotReceiver() {
    return snapshotReceiver;
  }

  /** The apply thread; an exception of a task stops the member. */
  SerialExecutor applyThread() {
    return threads.apply();
  }

  /** Runs short work that must not delay the other threads. */
  SerialExecutor background() {
    return background;
  }
}
