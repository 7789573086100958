package io.cornerstone.it.instance;

import static org.assertj.core.api.Assertions.assertThat;

import io.cornerstone.it.instance.Pods.Pod;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Real processes go through a forced start and a recovery, under checked lock traffic. */
@Tag("long")
class OrchestratedProcessesIT {
  @TempDir private Path directory;
  private Pods pods;
  private Application shop;

  @BeforeEach
  void create() {
    pods = new Pods(directory);
    shop = new Application(pods, "shop", directory);
  }

  @AfterEach
  void stop() {
    try (Pods unused = pods) {
      shop.close();
    }
  }

  @Test
  void aForcedStartBesideTheMajorityHasNoEffectAndOneCommandRecovers() throws IOException {
    Pod first = shop.start(Application.current(), 1, "kept");
    List<Pod> others = shop.startEmpty(List.of(2, 3));
    shop.mark();
    shop.stop(List.of(first));
    Pod forced = shop.start(Application.current(), 1, "kept", "--force-new-cluster");
    pods.await("the refusal", () -> forced.output().contains("nothing to recover"));
    shop.checkMark(List.of(forced));

    shop.kill(others);
    List<Pod> fresh = shop.startEmpty(List.of(4, 5));
    Pod command =
        pods.run(
            Application.current().with(List.of("recover", "--join=shop:2380")),
            Application.VARIABLES);

    assertThat(command.output()).contains("recovered the cluster from the data of");
    assertThat(command.exitCode()).isZero();
    shop.checkMark(fresh);
  }
}
