package io.cornerstone.server.instance;

import static org.assertj.core.api.Assertions.assertThat;

import io.cornerstone.client.fake.TestSeeds;
import io.cornerstone.server.autopilot.cluster.Location;
import io.cornerstone.server.autopilot.cluster.MemberInfo;
import io.cornerstone.server.autopilot.report.Profile;
import io.cornerstone.server.autopilot.state.BootstrapConfig;
import io.cornerstone.server.autopilot.state.InstanceState;
import io.cornerstone.server.autopilot.state.Origin;
import io.cornerstone.server.datadir.FileSizes;
import io.cornerstone.server.env.ServerLog;
import io.cornerstone.server.env.SettingNames;
import io.cornerstone.testkit.simulation.internal.env.SimClock;
import io.cornerstone.testkit.simulation.internal.env.SimDisk;
import io.cornerstone.testkit.simulation.internal.env.SimEvents;
import io.cornerstone.testkit.simulation.internal.env.SimFaults;
import io.cornerstone.testkit.simulation.internal.env.SimScheduler;
import java.io.IOException;
import java.lang.reflect.Proxy;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import org.junit.jupiter.api.Assertions;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class MemberKeeperTest {
  private static final BootstrapConfig CLUSTER =
      new BootstrapConfig(
          7, List.of(new MemberInfo(5, "a", List.of("http://a:1"), List.of(), false)));

  private final SimEvents events = new SimEvents();
  private final SimDisk disk = new SimDisk();
  private final InstanceFiles files =
      new InstanceFiles(disk, Path.of("/data"), Path.of("/log"), FileSizes.DEFAULT);

  @ParameterizedTest
  @ValueSource(ints = {1, 2, 3, 4, 5, 6, 7, 8})
  void dataThatIsSetAsideSurvivesTheRepetitionOfAFailedStep(int failingSync) throws IOException {
    disk.createDirectories(files.dataDir());
    files.createMember(5, CLUSTER, Optional.empty());
    final InstanceState next = InstanceState.ofMember(7, 5).renewed(new Random(TestSeeds.vary(1)));
    disk.faults().fail(SimFaults.Kind.SYNC_DIRECTORY, failingSync);

    keeper().discard(new StateFile(files).prepare(next), true);
    events.runUntil(10 * SimEvents.SECOND);

    disk.faults().clear();
    assertThat(disk.list(Path.of("/data/instance.kept/member/store"))).isNotEmpty();
    assertThat(disk.list(Path.of("/log/instance.kept"))).isNotEmpty();
    assertThat(files.read()).contains(next);
    assertThat(files.hasMember()).isFalse();
  }

  @Test
  void aMissingSnapshotFileIsLoggedWithTheSettingInTheFormOfTheUser() throws IOException {
    disk.createDirectories(files.dataDir());
    final BootstrapConfig restored =
        new BootstrapConfig(7, CLUSTER.founders(), new Origin(50, "lacking.db"));
    final List<String> lines = new ArrayList<>();
    final ServerLog.Sink before = ServerLog.copyTo((level, line, cause) -> lines.add(line));
    try {
      keeper().create(5, restored, Optional.empty(), () -> {}, isCreated -> {});
      events.runUntil(10 * SimEvents.SECOND);
    } finally {
      ServerLog.copyTo(before);
    }

    assertThat(lines)
        .filteredOn(line -> line.contains("lacking.db"))
        .singleElement()
        .asString()
        .contains("share the folder", "my.restore-snapshot to false")
        .doesNotContain("JoinConfig");
  }

  private MemberKeeper keeper() {
    final SettingNames names = setting -> "my." + setting.flag();
    final SimScheduler threads =
        new SimScheduler(
            events,
            new Random(TestSeeds.vary(1)),
            new SimClock(events, 0, 1),
            () -> {},
            Assertions::fail);
    return new MemberKeeper(
        (Host)
            Proxy.newProxyInstance(
                Host.class.getClassLoader(),
                new Class<?>[] {Host.class},
                (proxy, method, arguments) ->
                    method.getName().equals("settingNames") ? names : null),
        files,
        new Profile(1, "a", "http://a:1", 3, true, "", Location.UNKNOWN, true),
        threads.serial("keeper"),
        Duration.ofSeconds(1),
        () -> {});
  }
}
