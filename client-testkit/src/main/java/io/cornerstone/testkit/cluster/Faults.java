package io.cornerstone.testkit.cluster;

import static java.util.Objects.requireNonNull;

import io.cornerstone.client.CompactedException;
import io.cornerstone.client.Credentials;
import io.cornerstone.client.lease.LeaseId;
import io.cornerstone.internal.environment.Waiting;
import io.cornerstone.internal.text.Durations;
import io.cornerstone.testkit.cluster.ActiveFaults.Phase;
import io.cornerstone.testkit.event.EventLog;
import io.cornerstone.testkit.fault.Fault;
import io.cornerstone.testkit.fault.Link;
import io.cornerstone.testkit.history.Timeline;
import io.cornerstone.testkit.host.Cleanup;
import io.cornerstone.testkit.seam.FaultyDisk;
import io.cornerstone.testkit.wire.Effect;
import io.cornerstone.testkit.wire.Lane;
import io.cornerstone.testkit.wire.Lanes;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletionException;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/**
 * The faults of a {@link TestCluster}.
 *
 * <pre>{@code
 * TestMember former = cluster.awaitLeader();
 * try (Fault cut = cluster.faults().isolate(former)) {
 *   cluster.await("its successor", () -> cluster.awaitLeader() != former);
 * }
 * cluster.faults().replies(member).drop(); // Until the end of the test.
 * cluster.faults().expire("leaders/scheduler");
 * }</pre>
 *
 * <p>Methods that return a {@link Fault} begin it. It ends when it is closed, and at the latest
 * with the test. Faults can be combined. The report of a failed test shows each with its times, and
 * so does the timeline of a recorded history.
 *
 * <p>A method that the backend does not support throws {@link UnsupportedOperationException}. A
 * test that asks for the {@link Capability} is skipped instead.
 */
public final class Faults implements Timeline.Source {
  private final TestCluster cluster;
  private final Lanes lanes;
  private final EventLog log;
  private final Membership membership;
  private final ActiveFaults active = new ActiveFaults();
  private final Restores restores;
  private final DiskFaults disks;
  private final Expiries expiries;

  Faults(TestCluster cluster, Lanes lanes, EventLog log) {
    this.cluster = cluster;
    this.lanes = lanes;
    this.log = log;
    this.membership = new Membership(cluster, lanes);
    this.restores = new Restores(cluster, active);
    this.disks = new DiskFaults(cluster, active);
    this.expiries = new Expiries(cluster);
  }

  /**
   * Returns whether faults of this kind are possible. Those between members in this JVM always are;
   * other links need proxies, see {@link TestClusterConfig#withLinkFaults}.
   */
  public boolean supports(Capability capability) {
    Backend backend = cluster.config().backend();
    return backend.capabilities().contains(capability)
        && (capability != Capability.LINKS
            || backend instanceof Backend.InJvm
            || cluster.config().linkFaults());
  }

  /**
   * Begins a fault of your own, which ends and appears in reports like all others.
   *
   * @param what what happens, such as "the payment service is down"
   */
  public Fault begin(String what, Runnable begin, Runnable end) {
    return begin(Phase.OTHERS, List.of(), what, begin, requireNonNull(end, "end"));
  }

  private Fault begin(
      Phase phase, List<TestMember> down, String what, Runnable begin, Runnable end) {
    EventLog.Event event = log.begin(requireNonNull(what, "what"));
    try {
      begin.run();
    } catch (RuntimeException | Error e) {
      event.over();
      throw e;
    }
    return active.add(phase, down, end, event);
  }

  /** Adds a line to the report of a failed test. */
  public void note(String what) {
    log.note(what);
  }

  /** Stops members in an orderly way, and restarts them at the end. */
  public Fault stop(TestMember... members) {
    return each(members, TestMember::stop);
  }

  /** Kills members like a crash, and restarts them at the end. */
  public Fault kill(TestMember... members) {
    return each(members, TestMember::kill);
  }

  /**
   * Suspends members, and resumes them at the end. Their connections stay open. Needs {@link
   * Capability#PAUSE}.
   */
  public Fault pause(TestMember... members) {
    return each(members, TestMember::pause);
  }

  /** The members record what happens to them, since a test can also stop them directly. */
  private Fault each(TestMember[] members, Consumer<TestMember> action) {
    List<TestMember> all = List.of(members);
    Fault fault = active.add(Phase.MEMBERS, all, () -> Cleanup.forAll(all, active::recover), null);
    try {
      all.forEach(action);
    } catch (RuntimeException e) {
      fault.close();
      throw e;
    }
    return fault;
  }

  /** Kills a member, restarts it at once, and waits until it serves clients. */
  public void restart(TestMember member) {
    member.kill();
    member.restart();
    member.awaitReady();
  }

  /**
   * Lets members run only a tenth of the time, in turns of 20 ms. Needs {@link Capability#PAUSE}.
   */
  public Fault slow(TestMember... members) {
    List<TestMember> all = List.of(members);
    if (!supports(Capability.PAUSE)) {
      throw TestMember.cannot("the backend " + cluster.config().backend(), Capability.PAUSE);
    }
    Throttle throttle = new Throttle(all);
    return begin(names(all) + " slow", throttle::start, throttle::close);
  }

  /**
   * Kills a member and deletes its data. At the end it is replaced: it leaves the cluster, and
   * joins it again as a new member with the same name and ports. That needs a majority of the
   * others.
   */
  public Fault wipe(TestMember member) {
    member.kill();
    Runnable end = () -> active.whileOpen(() -> membership.replace(member));
    Fault fault = active.add(Phase.MEMBERSHIP, List.of(member), end, null);
    member.deleteData();
    note(member.name() + " has lost its data");
    return fault;
  }

  /**
   * Kills all members, deletes their data, and starts them as an empty cluster with the same id and
   * ports. Needs {@link Capability#DATA_DIR}.
   */
  public void wipeAll() {
    note("all members lose their data");
    restores.wipe();
  }

  /**
   * Saves the data of the cluster for {@link #restore}. Members that are processes are killed for
   * that, and restarted. Needs {@link Capability#DATA_DIR}.
   */
  public Backup backup() {
    note("a backup is taken");
    return restores.backup();
  }

  /** Kills all members, and starts them with the data and the revision of a backup. */
  public void restore(Backup backup) {
    restore(backup, 0);
  }

  /**
   * Like {@link #restore(Backup)}, but raises the revision, and marks all lower ones as compacted.
   * A positive increase needs {@link Capability#IN_JVM}.
   */
  public void restore(Backup backup, long revisionIncrease) {
    note("a backup is restored, with a revision increase of " + revisionIncrease);
    restores.restore(backup, revisionIncrease);
  }

  /** Makes each sync of a member's disk take longer by this time. Needs {@link Capability#DISK}. */
  public Fault slowDisk(TestMember member, Duration sync) {
    return disks.slow(member, sync);
  }

  /**
   * Prevents the files of a member from growing. The member stops when it needs more space, and is
   * restarted at the end. Needs {@link Capability#DISK}.
   */
  public Fault fullDisk(TestMember member) {
    return disks.begin(member, "is full", FaultyDisk::fill);
  }

  /**
   * Lets a member's disk refuse to write. The member stops at its next write, and is restarted at
   * the end. Needs {@link Capability#DISK}.
   */
  public Fault brokenDisk(TestMember member) {
    return disks.begin(member, "is broken", FaultyDisk::damage);
  }

  /**
   * Lets a member's disk hang: its writes and syncs return only when the fault ends. To stop the
   * member meanwhile kills it, and it is restarted at the end. Needs {@link Capability#DISK}.
   */
  public Fault hungDisk(TestMember member) {
    return disks.begin(member, "hangs", FaultyDisk::hang);
  }

  /**
   * Lets the clocks of a member jump ahead, as after a suspension of its machine. If it is the
   * leader, leases expire, also those that clients keep alive. The clocks stay ahead. Needs {@link
   * Capability#TIME}.
   */
  public void jumpClock(TestMember member, Duration ahead) {
    if (ahead.isNegative()) {
      throw new IllegalArgumentException(
          "monotonic clocks do not go back: " + Durations.text(ahead));
    }
    JvmMember jumping = JvmMember.needed(member, Capability.TIME);
    ClusterTime.startClocks(jumping);
    jumping.faults().jump(ahead);
    note("the clock of " + member.name() + " jumps ahead by " + Durations.text(ahead));
  }

  /**
   * Cuts members off from all others. Those that are isolated together can reach each other.
   * Clients reach all of them; see {@link #clients}. Needs {@link Capability#LINKS}, except for
   * members in this JVM.
   */
  public Fault isolate(TestMember... members) {
    List<TestMember> inside = List.of(members);
    List<Lane> cut = new ArrayList<>();
    for (TestMember outside : cluster.members()) {
      if (!inside.contains(outside)) {
        inside.forEach(member -> cut.addAll(both(member.name(), outside.name())));
      }
    }
    checkPeerLinks();
    return link(names(inside), cut).begin(" isolated", Effect.of(Effect.Kind.CUT));
  }

  /** Returns the link between two members, both directions. Needs the same as {@link #isolate}. */
  public Link between(TestMember one, TestMember other) {
    checkPeerLinks();
    return link(one.name() + " – " + other.name(), both(one.name(), other.name()));
  }

  /** Returns one direction of the link between two members. Needs the same as {@link #isolate}. */
  public Link oneWay(TestMember from, TestMember to) {
    checkPeerLinks();
    return link(from.name() + " → " + to.name(), List.of(lanes.lane(from.name(), to.name())));
  }

  /**
   * Returns the links between a member and all clients that use {@link TestCluster#endpoints}.
   * Needs {@link Capability#LINKS}.
   */
  public Link clients(TestMember member) {
    checkLinks();
    return link("clients – " + member.name(), both(Lanes.CLIENTS, member.name()));
  }

  /** Returns the direction from clients to a member. Needs {@link Capability#LINKS}. */
  public Link requests(TestMember member) {
    checkLinks();
    return link("clients → " + member.name(), List.of(lanes.lane(Lanes.CLIENTS, member.name())));
  }

  /** Returns the direction from a member to clients. Needs {@link Capability#LINKS}. */
  public Link replies(TestMember member) {
    checkLinks();
    return link(member.name() + " → clients", List.of(lanes.lane(member.name(), Lanes.CLIENTS)));
  }

  private List<Lane> both(String one, String other) {
    return List.of(lanes.lane(one, other), lanes.lane(other, one));
  }

  private void checkPeerLinks() {
    if (!(cluster.config().backend() instanceof Backend.InJvm)) {
      checkLinks();
    }
  }

  private void checkLinks() {
    Backend backend = cluster.config().backend();
    if (!backend.capabilities().contains(Capability.LINKS)) {
      throw TestMember.cannot("the backend " + backend, Capability.LINKS);
    }
    if (!cluster.config().linkFaults()) {
      throw new UnsupportedOperationException(
          "faults of these links need proxies: declare needs = Capability.LINKS at @WithCluster, or"
              + " use TestClusterConfig.withLinkFaults");
    }
  }

  private FaultyLink link(String name, List<Lane> affected) {
    return new FaultyLink(this, name, affected);
  }

  /**
   * Ends a lease. A client of this library in this JVM that keeps it alive loses it first, as if
   * the lease had expired; to keep the client in the belief that it has the lease, revoke it
   * instead.
   */
  public void expire(LeaseId lease) {
    expiries.expire(requireNonNull(lease, "lease"));
  }

  /**
   * Ends the lease of the lock or leadership with this fencing token.
   *
   * @throws IllegalStateException if there is no such lock or leadership
   */
  public void expire(long fencingToken) {
    expiries.expire(fencingToken);
  }

  /**
   * Ends the session that holds a lock, a leadership or a running job, and tells its client first.
   * As in an outage, the holder's work gets its stop margin to end, one second by default. The
   * session ends as soon as the work has. If several sessions hold the name, as with a semaphore,
   * the oldest holder loses its session.
   *
   * <p>For a queue or timers, it ends the session of the item that has been taken for the longest
   * time, so that item is delivered again. A lock, a leadership or a job of the same name comes
   * first.
   *
   * @param name the name as the application writes it; the client's key prefix may precede it
   * @throws IllegalStateException if the name gets no holder within two seconds; the message lists
   *     the names that are held
   */
  public void expire(String name) {
    expiries.expire(requireNonNull(name, "name"));
  }

  /**
   * Like {@link #expire(String)}, but the holder learns of its loss only when the fault ends, as
   * after a long pause of its process. Until then its work goes on, and the calls of its client get
   * no answers, except for its unlock. So each instance in the test needs a client of its own.
   *
   * @throws IllegalStateException also if the holder is not a client in this JVM, or if another
   *     session of its client waits for the name
   */
  public Fault expireUnnoticed(String name) {
    return expiries.expireUnnoticed(requireNonNull(name, "name"));
  }

  /**
   * Ends all tokens of a user now, so that its clients must log in again. It does so by setting the
   * user's password to the given one. Needs {@link TestClusterConfig#withAccessControl}.
   *
   * <p>A member that lags accepts the tokens until it has applied that change; see {@link
   * TestCluster#awaitAllApplied}.
   */
  public void expireTokens(Credentials user) {
    note("the tokens of " + user.user() + " expire");
    var auth = cluster.admin().auth().withTimeout(TestCluster.PATIENCE);
    Waiting.join(auth.userChangePassword(user.user(), user.password()));
  }

  /** Compacts the store at the current revision. Older revisions are gone. */
  public void compact() {
    var kv = cluster.admin().kv().withTimeout(TestCluster.PATIENCE);
    long revision = Waiting.join(kv.get("a")).header().revision();
    note("the store is compacted at revision " + revision);
    try {
      var _ = Waiting.join(kv.compact(revision));
    } catch (CompletionException e) {
      if (!(e.getCause() instanceof CompactedException)) { // Nothing was written since the last.
        throw e;
      }
    }
  }

  /** Moves the leadership to another member that can take it, and returns that member. */
  public TestMember moveLeader() {
    TestMember leader = cluster.awaitLeader();
    List<TestMember> followers =
        cluster.members().stream()
            .filter(member -> member != leader && member.isRunning() && !member.isDown())
            .toList();
    if (followers.isEmpty()) {
      throw new IllegalStateException("no follower is running");
    }
    TestMember next = membership.moveLeader(followers);
    note("the leadership moves to " + next.name());
    return next;
  }

  /** Moves the leadership to a member, and waits until it leads. */
  public void moveLeader(TestMember to) {
    note("the leadership moves to " + to.name());
    var _ = membership.moveLeader(List.of(to));
  }

  /**
   * Adds a member to the cluster, and waits until it serves clients. It becomes the last of {@link
   * TestCluster#members}, and is removed at the end of the test. Needs {@link Capability#START}.
   */
  public TestMember grow() {
    TestMember added = cluster.create();
    EventLog.Event event = log.begin(added.name() + " is added");
    Runnable end = () -> active.whileOpen(() -> membership.leave(added));
    active.add(Phase.MEMBERSHIP, List.of(), end, event); // First: the addition may fail halfway.
    membership.join(added, cluster.members().size());
    return added;
  }

  /**
   * Removes a member from the cluster, and deletes its data. At the end it joins again as a new
   * one. Needs {@link Capability#START}.
   */
  public Fault shrink(TestMember member) {
    int index = cluster.members().indexOf(member);
    return begin(
        Phase.MEMBERSHIP,
        List.of(member),
        member.name() + " is removed",
        () -> membership.leave(member),
        () -> active.whileOpen(() -> membership.join(member, index)));
  }

  /** Ends all faults. The next test begins without any. */
  public void heal() {
    active.heal();
  }

  /** Ends all faults of a cluster that is about to stop: no member is restarted. */
  void close() {
    try {
      active.close();
    } finally {
      restores.close();
    }
  }

  /** Returns all faults so far in lines for people, with their times. */
  public List<String> log() {
    return log.events().stream().map(EventLog.Event::toString).toList();
  }

  /** Returns the faults for a timeline. */
  @Override
  public List<Timeline.Bar> bars() {
    return log.events().stream()
        .map(event ->
            new Timeline.Bar(
                "faults", event.text(), event.begin(), event.end(), Timeline.Mark.CONTEXT))
        .toList();
  }

  private static String names(List<TestMember> members) {
    String names = members.stream().map(TestMember::name).collect(Collectors.joining(", "));
    return names + (members.size() == 1 ? " is" : " are");
  }
}
