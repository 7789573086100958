package io.cornerstone.testkit.host;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

class ChildProcessesIT {
  private final ChildProcesses processes = new ChildProcesses();

  @Test
  void noProcessOutlivesTheExit() throws Exception {
    ProcessBuilder sleeping = new ProcessBuilder("sleep", "60");
    Process before = processes.start(sleeping);

    processes.killAll();

    assertThat(before.waitFor(30, TimeUnit.SECONDS)).isTrue();
    assertThatThrownBy(() -> processes.start(sleeping)).hasMessageContaining("JVM exits");
  }
}
