package io.cornerstone.recipes;

import static org.assertj.core.api.Assertions.assertThat;

import io.cornerstone.testkit.cluster.TestCluster;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import jdk.jfr.consumer.RecordedEvent;
import jdk.jfr.consumer.RecordingFile;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;

/** Runs {@link CoordinatorLoad} in a JVM of its own, whose heap no other test changes. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Tag("long")
class CoordinatorScaleIT {
  /**
   * The JVM pins any code while it loads, links or initializes a class. If a thread waits while
   * another one links a class, its stack does not show that, so the last pattern matches the reason
   * that the JVM gives. Code that blocks inside a native call has another reason, and still fails.
   */
  private static final Pattern CLASS_LOADING =
      Pattern.compile(
          "<clinit>|loadClass|Waited for initialization"
              + "|^Contended monitor enter: Freeze or preempt failed \\(2\\)");

  private List<String> output = List.of();
  private List<RecordedEvent> pins = List.of();

  @BeforeAll
  void runChild(@TempDir Path directory) throws Exception {
    Path log = directory.resolve("output");
    Path recording = directory.resolve("pins.jfr");
    try (TestCluster cluster = TestCluster.start(1)) {
      List<String> command = new ArrayList<>();
      command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
      command.addAll(List.of("-Xmx512m", "-XX:+UseSerialGC", "-XX:TieredStopAtLevel=1"));
      command.add("-XX:MarkSweepDeadRatio=0"); // Garbage must not count as used.
      command.addAll(List.of("-cp", System.getProperty("java.class.path")));
      command.addAll(List.of(CoordinatorLoad.class.getName(), cluster.endpoints().get(0)));
      command.add(recording.toString());
      Process child =
          new ProcessBuilder(command)
              .redirectErrorStream(true)
              .redirectOutput(log.toFile())
              .start();
      try {
        boolean hasEnded = child.waitFor(5, TimeUnit.MINUTES);
        output = Files.readAllLines(log);
        assertThat(hasEnded && child.exitValue() == 0).as("%s", output).isTrue();
      } finally {
        child.destroyForcibly();
      }
    }
    pins =
        RecordingFile.readAllEvents(recording).stream()
            .filter(event -> event.getEventType().getName().equals(CoordinatorLoad.PINNED))
            .toList();
  }

  @Test
  void memoryDoesNotGrowWithTheNamesThatWereUsed() {
    assertThat(output).contains("heap is steady");
  }

  @Test
  void tenThousandVirtualThreadsAreNotPinned() {
    assertThat(output).contains("finished threads: " + CoordinatorLoad.THREADS);
    assertThat(pins.stream().map(CoordinatorScaleIT::describe))
        .anyMatch(pin -> pin.contains(CoordinatorLoad.Control.class.getName()))
        .allMatch(CLASS_LOADING.asPredicate());
  }

  private static String describe(RecordedEvent pin) {
    return pin.getString("blockingOperation")
        + ": "
        + pin.getString("pinnedReason")
        + pin.getStackTrace().getFrames().stream()
            .map(frame -> frame.getMethod().getType().getName() + "." + frame.getMethod().getName())
            .toList();
  }
}
