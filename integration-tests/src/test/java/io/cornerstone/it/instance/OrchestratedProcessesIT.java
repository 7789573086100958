package io.cornerstone.it.instance;

import static org.assertj.core.api.Assertions.assertThat;

import io.cornerstone.it.instance.Pods.Pod;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Real processes go through each event of {@code OrchestratorSimulationTest} once, under checked
 * lock traffic.
 */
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
    try (Pods _ = pods) {
      shop.close();
    }
  }

  @Test
  void twoAreDrainedAtOnceAndScaledToOneAndBack() throws IOException {
    List<Pod> first = shop.startEmpty(List.of(1, 2, 3));
    shop.mark();

    shop.stop(first.subList(0, 2));
    List<Pod> second = shop.startEmpty(List.of(4, 5));
    shop.checkMark(second);

    shop.stop(List.of(first.get(2), second.get(0)));
    shop.checkMark(shop.running());
    shop.checkMark(shop.startEmpty(List.of(6, 7)));
  }

  @Test
  void twoReplicasRollWithAndWithoutASurge() throws IOException {
    List<Pod> first = shop.startEmpty(List.of(1, 2), "--bootstrap-expect=2");
    shop.mark();

    shop.awaitReady(shop.startEmpty(List.of(3), "--bootstrap-expect=2"));
    shop.stop(first.subList(0, 1));
    shop.stop(first.subList(1, 2));
    shop.checkMark(shop.startEmpty(List.of(4), "--bootstrap-expect=2"));
  }

  @Test
  void recreateRaisesTheTokensAndAnOldDirectoryCapturesNobody() throws IOException {
    Pod last = shop.start(Application.current(), 1, "old");
    List<Pod> others = shop.startEmpty(List.of(2, 3));
    shop.mark();
    shop.stop(others);
    shop.stop(List.of(last));
    long token = shop.token();

    shop.startEmpty(List.of(4, 5, 6));
    shop.mark();
    assertThat(shop.token()).isGreaterThan(token);

    Pod old = shop.start(Application.current(), 1, "old");
    pods.await("the warning", () -> old.output().contains("so the member does not start"));
    shop.awaitReady(shop.startEmpty(List.of(7)));
    shop.stop(List.of(old));
    shop.checkMark(shop.running());
  }

  @Test
  void anAddressPassesToAnotherApplication() throws IOException {
    List<Pod> first = shop.startEmpty(List.of(1, 2, 3));
    shop.mark();
    try (Application billing = new Application(pods, "billing", directory)) {
      List<Pod> old = billing.startEmpty(List.of(11), "--bootstrap-expect=1");
      billing.mark();

      shop.stop(first.subList(2, 3)); // It stays a voter, so shop keeps calling its address.
      List<Pod> newcomer = billing.startEmpty(List.of(3), "--bootstrap-expect=1");
      billing.awaitReady(newcomer);
      billing.stop(old);

      billing.checkMark(newcomer);
      shop.checkMark(shop.running());
    }
  }

  @Test
  void aCopyOfADirectoryBecomesANewcomer() throws IOException {
    Pod first = shop.start(Application.current(), 1, "original");
    shop.startEmpty(List.of(2, 3));
    shop.mark();
    shop.stop(List.of(first));
    copy(directory.resolve("original"), directory.resolve("copy"));
    Pod original = shop.start(Application.current(), 1, "original");
    shop.awaitServing();

    Pod copy = shop.start(Application.current(), 4, "copy");
    shop.checkMark(List.of(original));
    assertThat(copy.output()).contains("runs elsewhere; its data here is set aside");
    assertThat(original.output()).doesNotContain("is deleted");

    shop.stop(List.of(original));
    shop.checkMark(List.of(copy));
  }

  private static void copy(Path from, Path to) throws IOException {
    try (Stream<Path> files = Files.walk(from)) {
      for (Path file : files.toList()) {
        Files.copy(file, to.resolve(from.relativize(file)));
      }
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
            Application.current().with(List.of("recover", "--join=shop:2380", "--lock-ttl=5s")),
            Application.VARIABLES);

    assertThat(command.output()).contains("recovered the cluster from the data of");
    assertThat(command.exitCode()).isZero();
    shop.checkMark(fresh);
  }
}
