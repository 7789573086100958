package io.cornerstone.it.instance;

import static org.assertj.core.api.Assertions.assertThat;

import io.cornerstone.it.instance.Pods.Pod;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Reads all that the processes of an application print during a start, a deployment and a stop. An
 * overloaded machine gives true warnings, so this is not a part of each build.
 */
@Tag("long")
class OrdinaryLogsIT {
  private static final int LINES_MAX = 30;

  @TempDir private Path directory;
  private final List<Pod> all = new ArrayList<>();
  private Map<String, String> environment = Map.of();

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void aStartADeploymentAndAStopLogNoWarningAndNoStackTrace(boolean hasSecret) throws IOException {
    environment = hasSecret ? Map.of("SECRET", Pods.SECRET) : Map.of();
    try (Pods pods = new Pods(directory)) {
      Pod first = start(pods);
      pods.await(
          "the wait for the others",
          () ->
              first.output().contains("no cluster yet")
                  && first.output().contains("waiting for the cluster"));
      List<Pod> old = List.of(first, start(pods), start(pods));
      awaitReady(pods, old);

      List<Pod> fresh = new ArrayList<>();
      fresh.add(start(pods)); // A surge. The others take the addresses of those that have stopped.
      awaitReady(pods, fresh);
      pods.stop(old.subList(0, 1));
      for (Pod pod : old.subList(1, 3)) {
        pods.stop(List.of(pod));
        fresh.add(start(pods));
        awaitReady(pods, fresh);
      }
      pods.await(
          "a new leader",
          () -> fresh.stream().anyMatch(pod -> pod.output().contains(LeadingApp.LEADING)));
      pods.stop(fresh);
    }

    for (Pod pod : all) {
      assertThat(pod.output())
          .doesNotContain("WARN", "ERROR", "SEVERE", "Exception", "\tat ", "recover ");
      assertThat(pod.output().lines()).hasSizeLessThan(LINES_MAX);
    }
  }

  private Pod start(Pods pods) throws IOException {
    List<String> command =
        new ArrayList<>(
            List.of(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                // Without these two flags from the manual, the JVM warns about gRPC and protobuf.
                "--enable-native-access=ALL-UNNAMED",
                "--sun-misc-unsafe-memory-access=allow",
                "-Dorg.slf4j.simpleLogger.defaultLogLevel=info",
                "-cp",
                System.getProperty("java.class.path"),
                LeadingApp.class.getName()));
    for (int host = 1; host <= 4; host++) {
      command.add(pods.address(host) + ":2380");
    }
    all.add(pods.start(all.size() + 1, "app", command, environment));
    return all.getLast();
  }

  private static void awaitReady(Pods pods, List<Pod> some) {
    pods.await(
        "readiness", () -> some.stream().allMatch(pod -> pod.output().contains(LeadingApp.READY)));
  }
}
