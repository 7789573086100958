package io.cornerstone.cli.ctl.run;

import static org.assertj.core.api.Assertions.assertThat;

import io.cornerstone.client.fake.Eventually;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

@Timeout(30)
class ProcessTreeIT {
  private final List<ProcessHandle> started = new ArrayList<>();
  private final Path output;

  ProcessTreeIT(@TempDir Path directory) {
    output = directory.resolve("output");
  }

  @AfterEach
  void killAll() {
    started.forEach(ProcessHandle::destroyForcibly);
  }

  @Test
  void descendantsMayCleanUpAfterTheirParentHasEnded() throws Exception {
    Process script =
        start("(trap 'sleep 0.2; echo cleaned; exit' TERM; sleep 60 & echo on; wait) & wait");

    assertThat(ProcessTree.terminate(script.toHandle(), Duration.ofMinutes(1), () -> false))
        .isEmpty();

    assertThat(script.waitFor()).isEqualTo(143);
    assertThat(printed()).containsExactly("on", "cleaned");
  }

  @Test
  void processesThatIgnoreTheSignalAreKilled() throws Exception {
    Process script = start("trap '' TERM; sleep 60 & echo on; wait; echo next");

    assertThat(ProcessTree.terminate(script.toHandle(), Duration.ofMillis(100), () -> false))
        .isEmpty();

    assertThat(script.waitFor()).isEqualTo(137);
    assertThat(printed()).containsExactly("on");
    assertThat(started).hasSize(2).allMatch(one -> one.info().command().isEmpty());
  }

  @Test
  void aSparedReaderIsKilledWithItsScript() throws Exception {
    Process script =
        start(
            "mkfifo %1$s; sleep 60 <%1$s & exec 2>%1$s; trap '' TERM; echo on; read line"
                .formatted(output + ".pipe"));

    assertThat(ProcessTree.terminate(script.toHandle(), Duration.ofMillis(100), () -> false))
        .isEmpty();

    assertThat(script.waitFor()).isEqualTo(137);
    assertThat(started).hasSize(2).allMatch(one -> one.info().command().isEmpty());
  }

  /** The reader is spared, since it begins to ignore the signal only during the trap. */
  @Test
  @EnabledOnOs(OS.LINUX)
  void aReaderThatIsStoppingAtTheEndOfTheGraceSeesNoEndOfItsInput() throws Exception {
    Process script =
        start(
            """
            pipe=%s; mkfifo "$pipe"
            copy() { trap '' TERM; : >"$pipe.on"; while read -r row; do :; done; echo published; }
            (: >"$pipe.ready"; read -r row; copy) <"$pipe" &
            exec 2>"$pipe"
            await() { until [ -e "$1" ]; do sleep 0.02; done; }
            await "$pipe.ready"
            trap 'echo row >&2; await "$pipe.on"; exit' TERM; echo on; read line
            """
                .formatted(output + ".pipe"));

    assertThat(ProcessTree.terminate(script.toHandle(), Duration.ofSeconds(1), () -> false))
        .isEmpty();

    assertThat(printed()).containsExactly("on");
  }

  /** Returns when the script has printed its first line. */
  private Process start(String script) throws IOException {
    Process process =
        new ProcessBuilder("sh", "-c", script).redirectOutput(output.toFile()).start();
    started.add(process.toHandle());
    Eventually.holds(() -> !printed().isEmpty());
    started.addAll(process.descendants().toList());
    return process;
  }

  private List<String> printed() {
    try {
      return Files.readAllLines(output);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
