package io.cornerstone.it.instance;

import static org.assertj.core.api.Assertions.assertThat;

import io.cornerstone.it.instance.Pods.Pod;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Processes of one application form two clusters, each under checked lock traffic. The two sides
 * resolve different names, so they are split until each name also shows the other side.
 */
@Tag("long")
class TwoClustersProcessesIT {
  private static final String NAME = "--cluster-name=shop";

  @TempDir private Path directory;
  private Pods pods;
  private Application live;
  private Application apart;

  @BeforeEach
  void create() {
    pods = new Pods(directory);
    live = new Application(pods, "live", directory);
    apart = new Application(pods, "apart", directory);
  }

  @AfterEach
  void stop() {
    try (Pods _ = pods;
        Application _ = apart) {
      live.close();
    }
  }

  @Test
  void aClusterThatEmptyInstancesHaveFormedInASplitStopsAndKeepsItsData() throws IOException {
    start(live, 1, 2, 3);
    live.mark();
    start(apart, 4, 5, 6);
    apart.mark();

    heal();
    awaitStop();
    assertThat(apart.running()).anyMatch(pod -> pod.output().contains("were greater"));

    apart.kill(apart.running());
    start(apart, 4, 5, 6);
    awaitStop();

    // The log says how to use the data of the stopped cluster instead.
    live.kill(live.running());
    apart.kill(apart.running());
    for (int host = 4; host <= 6; host++) {
      Files.delete(directory.resolve("disk" + host).resolve("instance.stopped"));
    }
    apart.checkMark(start(apart, 4, 5, 6));
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void twoOldDirectoriesThatHaveResumedStopAndKeepTheirData(boolean isRecovered)
      throws IOException {
    replaceTwoVoters(isRecovered);
    start(apart, 1, 2);
    apart.mark();

    heal();
    awaitStop();
  }

  @Test
  void twoOldDirectoriesWaitForAnAddressThatRefuses() throws IOException {
    replaceTwoVoters(false);
    pods.list(9, "apart");
    // The long election timeout makes the wait outlast a slow start of the processes.
    for (int host = 1; host <= 2; host++) {
      apart.start(Application.current(), host, "disk" + host, NAME, "--election-timeout=3000");
    }
    awaitLine("instance started");
    live.awaitServing();

    heal();
    awaitLine("so the member does not start");
    assertThat(apart.holds()).isZero();
    live.checkMark(live.running());
  }

  /** The hosts 1 and 2 crash with their disks, and the live cluster goes on at other addresses. */
  private void replaceTwoVoters(boolean isRecovered) throws IOException {
    start(live, 1, 2, 3);
    live.mark();
    live.kill(live.running());
    if (isRecovered) {
      live.start(Application.current(), 4, "disk3", NAME);
      awaitLine(live, "instance started");
      Pod command =
          pods.run(
              Application.current().with(List.of("recover", "--join=live:2380", NAME)),
              Application.VARIABLES);
      assertThat(command.output()).contains("recovered the cluster from the data of");
      start(live, 5, 6);
    } else {
      start(live, 4, 5, 6);
    }
    live.mark();
  }

  private List<Pod> start(Application side, int... hosts) throws IOException {
    List<Pod> started = new ArrayList<>();
    for (int host : hosts) {
      started.add(side.start(Application.current(), host, "disk" + host, NAME));
    }
    return started;
  }

  private void heal() throws IOException {
    for (Pod pod : live.running()) {
      pods.list(pod.host(), "apart");
    }
    for (Pod pod : apart.running()) {
      pods.list(pod.host(), "live");
    }
  }

  private void awaitStop() {
    awaitLine("its data is kept");
    for (Pod pod : apart.running()) {
      Path mark = directory.resolve("disk" + pod.host()).resolve("instance.stopped");
      pods.await("the mark", () -> Files.exists(mark));
      pods.await("a failing probe", () -> pod.status(2381, "/readyz") == 503);
      assertThat(pod.status(2381, "/livez")).isEqualTo(200);
    }
    int holds = apart.holds();
    live.checkMark(live.running());
    assertThat(apart.holds()).isEqualTo(holds);
  }

  private void awaitLine(String text) {
    awaitLine(apart, text);
  }

  private void awaitLine(Application side, String text) {
    side.running().forEach(pod -> pods.await(text, () -> pod.output().contains(text)));
  }
}
