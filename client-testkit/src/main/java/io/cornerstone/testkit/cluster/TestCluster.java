package io.cornerstone.testkit.cluster;

import static java.util.Objects.requireNonNull;

import io.cornerstone.client.Client;
import io.cornerstone.client.auth.Permission;
import io.cornerstone.client.internal.GrpcClient;
import io.cornerstone.client.maintenance.StatusResult;
import io.cornerstone.server.ServerConfig;
import io.cornerstone.server.ServerStartException;
import io.cornerstone.testkit.event.EventLog;
import io.cornerstone.testkit.host.Ports;
import io.cornerstone.testkit.host.StandaloneJar;
import io.cornerstone.testkit.tap.ClientTap;
import io.cornerstone.testkit.tap.LoginSwitches;
import io.cornerstone.testkit.wire.Lanes;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;

/**
 * A real cluster for tests. By default its members run in this JVM, each with its own consensus,
 * disk and network; the same code also runs on child processes, on a real etcd, in containers, and
 * on a cluster that is already running (see {@link Backend}).
 *
 * <pre>{@code
 * try (TestCluster cluster = TestCluster.start(3);
 *     Client client = cluster.newClient()) {
 *   cluster.awaitLeader().kill();
 *   cluster.awaitLeader(); // Before the election, a put can have an unknown outcome.
 *   client.kv().put("still", "here").join();
 * }
 * }</pre>
 *
 * <p>The cluster chooses free loopback ports and stores its data in temporary directories, which
 * {@link #close} deletes, so that any number of clusters can run in parallel. Not thread-safe,
 * except that it may be closed on any thread.
 */
public final class TestCluster implements AutoCloseable {
  /** Maximum time of the methods that wait, unless they take another deadline. */
  public static final Duration PATIENCE = Duration.ofSeconds(30);

  private static final int START_ATTEMPTS = 5;
  private static final int OUTPUT_LINES = 10;
  private static final int FAULT_LINES = 40;

  /** Timeout of a status request that is repeated until it succeeds. */
  private static final Duration STATUS_MAX = Duration.ofSeconds(2);

  /** The first answer to a client takes seconds on a busy machine. */
  private static final Duration DESCRIPTION_MAX = Duration.ofSeconds(10);

  private final TestClusterConfig config;
  private final MemberGroup group;
  private final List<TestMember> members;

  /** The endpoints that a later cluster can get, also those of members that were removed. */
  private final Queue<String> ownEndpoints = new ConcurrentLinkedQueue<>();

  private final StatusProbe probe;
  private final EventLog log = new EventLog();
  private final Faults faults;
  private final ClusterTime time;

  private TestCluster(TestClusterConfig config, MemberGroup group, Lanes lanes) {
    this.config = config;
    this.group = group;
    this.members = new CopyOnWriteArrayList<>(group.members());
    this.probe = newProbe();
    this.faults = new Faults(this, lanes, log);
    this.time = new ClusterTime(this, group instanceof JvmMembers jvm ? jvm.world() : null);
    members.forEach(this::adopt);
    log.publish(endpoints());
  }

  private StatusProbe newProbe() {
    return new StatusProbe(
        () -> config.adminConfig(members.stream().map(TestMember::ownEndpoint).toList()));
  }

  /** Like {@link #start(TestClusterConfig)}, with default settings. */
  public static TestCluster start(int members) {
    return start(TestClusterConfig.DEFAULT.withMembers(members));
  }

  /**
   * Starts a cluster in this JVM with further settings. Names, URLs, directories and the list of
   * members are always set by the cluster.
   */
  public static TestCluster start(int members, UnaryOperator<ServerConfig> settings) {
    return start(
        TestClusterConfig.DEFAULT
            .withMembers(members)
            .withBackend(new Backend.InJvm())
            .withServer(settings));
  }

  /**
   * Starts a cluster and waits until it has a leader and all members serve clients. On the backend
   * {@link Backend.Endpoints} nothing is started: the cluster may have data, and its members cannot
   * be stopped.
   *
   * @throws UnsupportedOperationException if the backend cannot run such a cluster; the message has
   *     the reason
   * @throws IllegalStateException if the cluster is not ready in time, or if its fixed client port
   *     is taken
   */
  public static TestCluster start(TestClusterConfig config) {
    StandaloneJar.requireAlone();
    Optional<String> obstacle = requireNonNull(config, "config").obstacle(Set.of());
    if (obstacle.isPresent()) {
      throw new UnsupportedOperationException(obstacle.get());
    }
    config.clientPort().ifPresent(Ports::requireFree);
    ClientTap.install();
    TestCluster cluster = started(config.withBackend(config.backend()));
    try {
      cluster.warmUp();
      cluster.protect();
      return cluster;
    } catch (RuntimeException e) {
      cluster.close();
      throw e;
    }
  }

  private static TestCluster started(TestClusterConfig settled) {
    Backend backend = settled.backend();
    if (backend instanceof Backend.Program program) {
      return ofProcesses(settled, settled.tls() ? program.binary().withTls() : program.binary());
    } else if (backend instanceof Backend.Container container) {
      return new TestCluster(settled, ContainerMembers.start(settled, container), new Lanes());
    } else if (backend instanceof Backend.Endpoints running) {
      return ofEndpoints(settled, running.endpoints());
    }
    return inJvm(settled);
  }

  /**
   * Makes a call, since members outside this JVM load none of gRPC's classes here. On a busy
   * machine, that takes longer than the client of the first test would wait.
   */
  private void warmUp() {
    if (group instanceof ProcessMembers || group instanceof ContainerMembers) {
      try (StatusProbe first = newProbe()) {
        first.ask(List.of(members.getFirst()), PATIENCE);
      }
    }
  }

  /** Switches access control on if the test needs it. The cluster must be new. */
  void protect() {
    if (config.accessControl()) {
      awaitReady();
      users().enable();
      awaitAllApplied(); // From now on, all members refuse clients that are not logged in.
    }
  }

  private Users users() {
    return new Users(admin().auth().withTimeout(PATIENCE));
  }

  private static TestCluster inJvm(TestClusterConfig config) {
    for (int attempt = 1; ; attempt++) {
      Lanes lanes = new Lanes();
      JvmMembers members = new JvmMembers(config, lanes);
      TestCluster cluster = new TestCluster(config, members, lanes);
      try {
        members.members().forEach(JvmMember::restart);
        cluster.awaitReady();
        return cluster;
      } catch (ServerStartException e) {
        cluster.close();
        if (attempt == START_ATTEMPTS) {
          throw e;
        }
        // Another process took a port before the member bound it: try again with other ports.
      } catch (RuntimeException e) {
        cluster.close();
        throw e;
      }
    }
  }

  private static TestCluster ofProcesses(TestClusterConfig config, ServerBinary binary) {
    try {
      Lanes lanes = new Lanes();
      return new TestCluster(config, new ProcessMembers(binary, config, lanes), lanes);
    } catch (UncheckedIOException e) {
      throw new IllegalStateException(
          "cannot run %s: install it, or give its path in the system property %s"
              .formatted(binary.command().get(0), Backend.PROPERTY),
          e);
    }
  }

  private static TestCluster ofEndpoints(TestClusterConfig config, List<String> endpoints) {
    TestCluster cluster = new TestCluster(config, new RemoteMembers(endpoints), new Lanes());
    try {
      cluster.awaitLeader();
      return cluster;
    } catch (RuntimeException e) {
      cluster.close();
      throw e;
    }
  }

  /**
   * Returns the faults of this cluster: of members, links and disks, and events that a test causes,
   * such as the end of a lease.
   */
  public Faults faults() {
    return faults;
  }

  /** Returns the time of this cluster, which can be moved ahead. */
  public ClusterTime time() {
    return time;
  }

  /** Waits until all running members serve clients. */
  public void awaitReady() {
    try {
      members.forEach(TestMember::awaitReady);
    } catch (IllegalStateException e) {
      throw described(e);
    }
  }

  /** Returns all members, running or not. Members that the cluster starts are named m1, m2, ... */
  public List<TestMember> members() {
    return List.copyOf(members);
  }

  /** Creates a member that is not in the cluster yet. */
  TestMember create() {
    TestMember created = group.create();
    adopt(created);
    return created;
  }

  private void adopt(TestMember member) {
    member.logTo(log);
    if (!(member instanceof RemoteMember)) {
      ownEndpoints.add(member.ownEndpoint());
    }
    LoginSwitches.forget(member.ownEndpoint());
  }

  /** Changes which members belong to the cluster. */
  void change(Consumer<List<TestMember>> change) {
    change.accept(members);
    log.publish(endpoints());
  }

  /** Returns the client of the cluster itself, which no fault of a link affects. */
  Client admin() {
    return probe.client();
  }

  TestClusterConfig config() {
    return config;
  }

  /** Returns a member by its index, starting at 0. */
  public TestMember member(int index) {
    return members.get(index);
  }

  /** The leader from the view of one member. */
  private record Vote(TestMember member, long memberId, long leaderId) {}

  /** Returns the leader; empty if there is none that a majority of the members follows. */
  public Optional<TestMember> leader() {
    List<Vote> votes = votes();
    return votes.stream()
        .filter(vote -> vote.leaderId() != 0 && vote.leaderId() == vote.memberId())
        .filter(leader ->
            votes.stream().filter(vote -> vote.leaderId() == leader.memberId()).count()
                > members.size() / 2)
        .map(Vote::member)
        .findFirst();
  }

  private List<Vote> votes() {
    if (config.backend() instanceof Backend.InJvm) {
      return members.stream()
          .filter(member -> !member.isDown()) // A suspended member would answer no question.
          .flatMap(member -> vote((JvmMember) member).stream())
          .toList();
    }
    return probe.ask(members, STATUS_MAX).stream()
        .flatMap(status ->
            status.result().stream()
                .map(s -> new Vote(status.member(), s.header().memberId(), s.leaderId())))
        .toList();
  }

  /** A member can end at any time, for instance by a nemesis. */
  private static Optional<Vote> vote(JvmMember member) {
    return member.ifRunning().map(run -> new Vote(member, run.memberId(), run.leaderId()));
  }

  /**
   * Waits for a leader. A leader that was just isolated counts until the others miss it; {@link
   * Faults} shows how to await its successor.
   *
   * @throws IllegalStateException if there is none within {@link #PATIENCE}
   */
  public TestMember awaitLeader() {
    await("a leader", () -> leader().isPresent());
    return leader().orElseGet(this::awaitLeader);
  }

  /** Waits for a leader and returns another running member. */
  public TestMember awaitFollower() {
    TestMember leader = awaitLeader();
    return members.stream()
        .filter(member -> member.isRunning() && member != leader)
        .findFirst()
        .orElseThrow(() -> new IllegalStateException("no follower is running"));
  }

  /**
   * Waits until all running members have applied everything that was committed before this call.
   *
   * @throws IllegalStateException if they have not within {@link #PATIENCE}
   */
  public void awaitAllApplied() {
    awaitApplied(TestMember::isRunning);
  }

  /** Waits until these members have applied everything that was committed before this call. */
  void awaitApplied(Predicate<TestMember> isAwaited) {
    AtomicLong committed = new AtomicLong(-1);
    await(
        "all members to apply the committed entries",
        () -> {
          List<MemberStatus> answers =
              probe.ask(members.stream().filter(isAwaited).toList(), STATUS_MAX);
          List<StatusResult.RaftProgress> progress =
              answers.stream().flatMap(a -> a.result().stream()).map(StatusResult::raft).toList();
          if (progress.size() < answers.size()) {
            return false;
          }
          committed.compareAndSet(
              -1,
              progress.stream()
                  .mapToLong(StatusResult.RaftProgress::commitIndex)
                  .max()
                  .orElseThrow(() -> new IllegalStateException("no member is running")));
          return progress.stream().allMatch(p -> p.appliedIndex() >= committed.get());
        });
  }

  /** Like {@link #await(Duration, String, BooleanSupplier)}, for up to {@link #PATIENCE}. */
  public void await(String what, BooleanSupplier condition) {
    await(PATIENCE, what, condition);
  }

  /**
   * Waits until a condition holds; checks it every 5 ms.
   *
   * @param what what the condition stands for, for the error message
   * @throws IllegalStateException if the deadline expires or the thread is interrupted. The message
   *     has the state of all members
   */
  public void await(Duration deadline, String what, BooleanSupplier condition) {
    try {
      Polling.await(deadline, what, condition);
    } catch (IllegalStateException e) {
      throw described(e);
    }
  }

  /** Like {@link #await(String, BooleanSupplier)}, for a condition that may throw. */
  public void await(String what, ThrowingCondition condition) {
    await(PATIENCE, what, condition);
  }

  /** Like {@link #await(Duration, String, BooleanSupplier)}, for a condition that may throw. */
  public void await(Duration deadline, String what, ThrowingCondition condition) {
    await(deadline, what, (BooleanSupplier) condition);
  }

  /**
   * Waits until at least so many instances campaign for a leadership, the leader included. For a
   * lock, it counts the instances that hold it or wait for it.
   *
   * @param name as for {@link Faults#expire(String)}
   * @throws IllegalStateException after {@link #PATIENCE}
   */
  public void awaitCandidates(String name, int count) {
    if (count < 1) {
      throw new IllegalArgumentException("count must be positive: " + count);
    }
    new Expiries(this).awaitCandidates(requireNonNull(name, "name"), count);
  }

  private IllegalStateException described(IllegalStateException failure) {
    return new IllegalStateException(failure.getMessage() + "\n" + describe(), failure);
  }

  /**
   * Returns the state of all members in lines for people, with the last faults, and with the last
   * log lines of the members that this cluster has started. Takes ten seconds if a member does not
   * answer.
   */
  public String describe() {
    StringBuilder text = new StringBuilder();
    probe.ask(members, DESCRIPTION_MAX).forEach(status -> text.append(status).append('\n'));
    List<EventLog.Event> events = log.events();
    if (!events.isEmpty()) {
      text.append("faults:\n");
      events
          .subList(Math.max(0, events.size() - FAULT_LINES), events.size())
          .forEach(event -> text.append("  ").append(event).append('\n'));
    }
    for (TestMember member : members) {
      List<String> output = member.lastOutput(OUTPUT_LINES);
      if (!output.isEmpty()) {
        text.append("last output of ").append(member.name()).append(":\n");
        output.forEach(line -> text.append("  ").append(line).append('\n'));
      }
    }
    return text.toString();
  }

  /** Returns the client endpoints of all members, running or not. */
  public List<String> endpoints() {
    return members.stream().map(TestMember::endpoint).toList();
  }

  /** Returns a new client for all members; the caller closes it. */
  public Client newClient() {
    return GrpcClient.start(config.clientConfig(endpoints()));
  }

  /**
   * Returns a new client of a user with exactly these permissions; the caller closes it. The
   * password is the name. An existing user with this name is replaced. Needs {@link
   * TestClusterConfig#withAccessControl}.
   */
  public Client newClient(String user, Permission... permissions) {
    if (!config.accessControl()) {
      throw new UnsupportedOperationException(
          "the cluster has no users: declare accessControl = true at @WithCluster, or use"
              + " TestClusterConfig.withAccessControl");
    }
    return GrpcClient.start(
        config.clientConfig(endpoints()).withCredentials(users().replace(user, permissions)));
  }

  /**
   * Ends all faults, restarts all members that are not running, resumes those that are suspended,
   * and waits until all serve clients.
   */
  public void restartAll() {
    try {
      faults.heal();
    } finally {
      members.forEach(TestMember::recover);
    }
    awaitReady();
  }

  /**
   * Stops all members and deletes their data. A client of this cluster that is still open is named
   * in a warning, and cannot reach a later cluster on the same ports. Idempotent.
   */
  @Override
  public void close() {
    try {
      faults.close();
    } finally {
      log.withdraw();
      time.close();
      probe.close();
      ClientTap.clusterClosed(ownEndpoints);
      group.close();
    }
  }
}
