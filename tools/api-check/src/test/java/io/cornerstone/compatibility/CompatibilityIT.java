package io.cornerstone.compatibility;

import io.cornerstone.cli.server.CommandLines;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;

/** The product keeps all that its baselines have. The script {@code record} updates them. */
@Timeout(120)
class CompatibilityIT {
  private static final Path ROOT = Path.of(System.getProperty("cornerstone.root", "../.."));

  private static Baseline baseline(String name) throws IOException {
    String changelog = Files.readString(ROOT.resolve("CHANGELOG.md"));
    return new Baseline(
        Path.of("baseline", name + ".txt"),
        Boolean.getBoolean("api.record"),
        AcceptedBreaks.of(System.getProperty("api.accept", ""), changelog));
  }

  @Test
  void keepsTheJavaApi() throws Exception {
    baseline("java").check(new PublishedApi(ROOT).types());
  }

  @Test
  void keepsTheProtocol() throws Exception {
    baseline("protocol").check(new PublishedApi(ROOT).protocol());
  }

  @Test
  void keepsCommandsAndFlags() throws Exception {
    baseline("commands").check(CommandLines.list());
  }

  @Test
  void keepsHttpRoutes() throws Exception {
    Baseline baseline = baseline("routes");
    try (RunningProgram program = new RunningProgram()) {
      baseline.check(program.routes(baseline.read(), ROOT.resolve("docs/reference")));
    }
  }

  @Test
  @EnabledOnOs(value = OS.LINUX, disabledReason = "other systems lack some metrics of the process")
  void keepsMetrics() throws Exception {
    Listing metrics = new Listing();
    try (RunningProgram program = new RunningProgram()) {
      program.addMetrics(metrics);
    }
    Metrics.addRareEvents(metrics);
    Metrics.addClient(metrics);
    baseline("metrics").check(metrics);
  }
}
