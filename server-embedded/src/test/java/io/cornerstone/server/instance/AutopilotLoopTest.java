package io.cornerstone.server.instance;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.cornerstone.client.fake.TestSeeds;
import io.cornerstone.server.autopilot.cluster.Location;
import io.cornerstone.server.autopilot.cluster.LogEnd;
import io.cornerstone.server.autopilot.cluster.MemberInfo;
import io.cornerstone.server.autopilot.cluster.Timing;
import io.cornerstone.server.autopilot.discovery.Seeds;
import io.cornerstone.server.autopilot.local.InstanceStatus;
import io.cornerstone.server.autopilot.report.Fitness;
import io.cornerstone.server.autopilot.report.Profile;
import io.cornerstone.server.autopilot.report.Rank;
import io.cornerstone.server.autopilot.report.Report;
import io.cornerstone.server.autopilot.state.Ballot;
import io.cornerstone.server.autopilot.state.BootstrapConfig;
import io.cornerstone.server.autopilot.state.InstanceState;
import io.cornerstone.server.autopilot.state.Lineage;
import io.cornerstone.server.autopilot.state.PaxosRequest;
import io.cornerstone.server.datadir.FileSizes;
import io.cornerstone.server.env.FileDisk;
import io.cornerstone.server.env.Scheduler;
import io.cornerstone.server.env.SerialExecutor;
import io.cornerstone.server.env.SystemClock;
import io.cornerstone.server.member.RunningMember;
import io.cornerstone.server.peer.PeerIdentity;
import io.cornerstone.server.peer.PeerNetwork;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiFunction;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What an instance does with the data that it finds at its start: member 5 of cluster 7. */
class AutopilotLoopTest {
  private static final BootstrapConfig CLUSTER =
      new BootstrapConfig(
          7, List.of(new MemberInfo(5, "a", List.of("http://a:1"), List.of(), false)));

  @TempDir private Path directory;
  private final Queue<Runnable> tasks = new ArrayDeque<>();
  private @Nullable Runnable whileStarting;
  private boolean isMemberClosed;

  @BeforeEach
  void createMember() throws IOException {
    files(null).createMember(5, CLUSTER, Optional.empty());
  }

  @Test
  void aMemberThatTheInstanceDidNotCreateIsRefusedAndKept() throws IOException {
    for (InstanceState other :
        List.of(
            InstanceState.blank(new Random(TestSeeds.vary(1))),
            withoutMember(new BootstrapConfig(8, List.of())),
            InstanceState.ofMember(8, 5),
            InstanceState.ofMember(7, 6))) {
      files(null).save(other);

      assertThatThrownBy(() -> start(files(null)), "with %s", other)
          .hasMessageContaining("member 5 of cluster 7");
      assertThat(files(null).hasMember()).isTrue();
    }
  }

  @Test
  void aStoreWithoutItsLogIsRefusedAndKept() throws IOException {
    assertThatThrownBy(() -> start(files(directory.resolve("other"))))
        .hasMessageContaining("no write-ahead log");
    assertThat(files(null).hasMember()).isTrue();
  }

  @Test
  void aWrongLogDirectoryCostsAMemberNeitherItsDataNorItsId() throws IOException {
    files(null).save(InstanceState.ofMember(7, 5));

    start(files(directory.resolve("other")));

    assertThat(files(null).hasMember()).isTrue();
    assertThat(files(null).read()).contains(InstanceState.ofMember(7, 5));
  }

  @Test
  void anInterruptedRestoreIsNotTakenForAnEmptyDirectory() throws IOException {
    files(null).deleteMember();
    new FileDisk().createDirectories(directory.resolve("member.restoring/member"));

    assertThatThrownBy(() -> start(files(null))).hasMessageContaining("has not finished");
    assertThat(files(null).read()).isEmpty();
  }

  @Test
  void aStoredIdCountsOnlyAfterAVoteOrInACluster() throws IOException {
    final Ballot ballot = new Ballot(1, 2);
    final BootstrapConfig none = BootstrapConfig.NONE;
    files(null).deleteMember();

    assertThat(idAfterStart(withoutMember(none))).isNotEqualTo(9);
    for (InstanceState used :
        List.of(
            withoutMember(CLUSTER),
            new InstanceState(9, false, none, ballot, PaxosRequest.NONE),
            new InstanceState(9, false, none, ballot, new PaxosRequest(ballot, CLUSTER)))) {
      assertThat(idAfterStart(used)).as("%s", used).isEqualTo(9);
    }
  }

  private long idAfterStart(InstanceState stored) throws IOException {
    files(null).save(stored);
    final Profile other =
        new Profile(2, "b", "http://b:1", 3, true, "", new Location("b", "", false), true);
    final Report caller =
        new Report(
            other,
            InstanceState.blank(new Random(TestSeeds.vary(3))),
            Report.Condition.IDLE,
            false,
            List.of(),
            PaxosRequest.NONE,
            null,
            new Report.Details(
                "",
                LogEnd.UNKNOWN,
                false,
                true,
                0,
                Fitness.FIT,
                new Rank(0, Lineage.UNKNOWN, Rank.BROKEN, false, null)));
    final CompletableFuture<Report> answer = create(files(null)).called(caller, () -> {});
    runTasks();
    return answer.join().state().id();
  }

  @Test
  void anInterruptedDeletionIsCompleted() throws IOException {
    files(null).save(withoutMember(CLUSTER));

    start(files(null));

    assertThat(files(null).hasMember()).isFalse();
  }

  @Test
  void aCrashBeforeTheDataIsSetAsideDoesNotDeleteIt() throws IOException {
    files(null).keepMember();
    files(null).save(withoutMember(CLUSTER));

    start(files(null));

    assertThat(files(null).hasMember()).isFalse();
    assertThat(directory.resolve("instance.kept/member/wal")).isNotEmptyDirectory();
  }

  @Test
  void aMemberWhoseStartOutlastsTheInstanceIsClosed() throws IOException {
    files(null).save(InstanceState.ofMember(7, 5));
    final AutopilotLoop loop = create(files(null));
    whileStarting = loop::close;

    loop.start();
    runTasks();

    assertThat(isMemberClosed).isTrue();
  }

  @Test
  void aForcedStartIsUsedUpOnlyWhenItsRequestIsAnswered() throws IOException {
    files(null).save(InstanceState.ofMember(7, 5));
    final AutopilotLoop stopped = create(files(null), true);
    stopped.start();
    var _ = stopped.leave();
    runTasks();
    assertThat(directory.resolve("instance.forced")).doesNotExist();

    create(files(null), true).recover("command", Duration.ZERO).cancel(false);
    runTasks();
    assertThat(directory.resolve("instance.forced")).exists();

    create(files(null), true);
    assertThat(directory.resolve("instance.forced")).as("while the setting stays on").exists();

    create(files(null), false);
    assertThat(directory.resolve("instance.forced")).doesNotExist();
  }

  private static InstanceState withoutMember(BootstrapConfig cluster) {
    return new InstanceState(9, false, cluster, Ballot.NONE, PaxosRequest.NONE);
  }

  private InstanceFiles files(@Nullable Path walDir) {
    return new InstanceFiles(new FileDisk(), directory, walDir, FileSizes.DEFAULT);
  }

  private void start(InstanceFiles files) throws IOException {
    create(files).start();
    runTasks();
  }

  private AutopilotLoop create(InstanceFiles files) throws IOException {
    return create(files, false);
  }

  private AutopilotLoop create(InstanceFiles files, boolean isForced) throws IOException {
    return new AutopilotLoop(
        new Profile(1, "a", "http://a:1", 3, true, "", new Location("node", "east", false), true),
        new AutopilotLoop.Settings(new Timing(1000), isForced, true, Optional.empty()),
        files,
        new FakeHost(),
        new AutopilotLoop.Seams(
            new SystemClock(), new ManualThreads(), new Random(TestSeeds.vary(2))));
  }

  private void runTasks() {
    while (!tasks.isEmpty()) {
      tasks.remove().run();
    }
  }

  /** Queues tasks, and drops timers. */
  private final class ManualThreads implements Scheduler, SerialExecutor {
    @Override
    public SerialExecutor serial(String name) {
      return this;
    }

    @Override
    public void execute(Runnable task) {
      tasks.add(task);
    }

    @Override
    public Cancellable schedule(Duration delay, Runnable task) {
      return () -> {};
    }

    @Override
    public void close() {}
  }

  private final class FakeHost implements Host, Host.Hosted {
    @Override
    public Hosted start(BiFunction<PeerIdentity, PeerNetwork, PeerNetwork> network)
        throws IOException {
      if (whileStarting == null) {
        throw new IOException("this test runs no member");
      }
      whileStarting.run();
      return this;
    }

    @Override
    public Seeds resolve() {
      return new Seeds(List.of(), true);
    }

    @Override
    public CompletableFuture<Report> ask(
        String url, Report report, Duration timeout, Runnable onPulse) {
      return new CompletableFuture<>();
    }

    @Override
    public void vacated() {}

    @Override
    public void lostOnlyCopy(Throwable cause) {}

    @Override
    public void changed(InstanceStatus status) {}

    @Override
    public RunningMember member() {
      throw new UnsupportedOperationException();
    }

    @Override
    public boolean isServing() {
      return false;
    }

    @Override
    public CompletableFuture<Void> stopped() {
      return new CompletableFuture<>();
    }

    @Override
    public void close() {
      isMemberClosed = true;
    }

    @Override
    public void kill() {}
  }
}
