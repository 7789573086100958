package io.cornerstone.cli.ctl.run;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.cornerstone.client.fake.Eventually;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.PrintStream;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(30)
class ConsoleIT {
  @Test
  void aCommandThatIsStoppedBeforeItsOutputIsReadEndsWithTheCodeOfTheSignal() throws IOException {
    PrintStream out = new PrintStream(OutputStream.nullOutputStream(), true, UTF_8);
    Console console = Console.of(InputStream.nullInputStream(), out, out, Map.of());
    console.requestStop();

    assertThat(console.run(List.of("sleep", "60"), Map.of())).isEqualTo(143);
  }

  @Test
  void aStopSparesTheChildOfACommandThatHasJustSucceeded() throws Exception {
    assertThat(survivesStop("sleep 60 >/dev/null & echo $$ $!; sleep 1.5", 0)).isTrue();
  }

  @Test
  void aStopSparesAProcessThatHasJustLeftARunningCommand() throws Exception {
    String script = "sh -c 'sleep 60 >/dev/null & echo $$ $!; sleep 1.5'; exec sleep 60";

    assertThat(survivesStop(script, 143)).isTrue();
  }

  /**
   * Asks to stop as soon as a parent has ended, and returns whether its child still runs. The
   * parent prints both ids, and lives until the console has listed the child.
   */
  private static boolean survivesStop(String script, int exitCode) throws Exception {
    ByteArrayOutputStream printed = new ByteArrayOutputStream();
    PrintStream out = new PrintStream(printed, true, UTF_8);
    Console console = Console.of(InputStream.nullInputStream(), out, out, Map.of());
    CompletableFuture<Void> stop = console.stopRequest();
    CompletableFuture<Integer> exit =
        Console.inBackground("run", () -> console.run(List.of("sh", "-c", script), Map.of(), stop));
    Eventually.holds(() -> printed.toString(UTF_8).endsWith("\n"));
    String[] ids = printed.toString(UTF_8).strip().split(" ");
    ProcessHandle child = ProcessHandle.of(Long.parseLong(ids[1])).orElseThrow();
    try {
      Eventually.holds(() -> ProcessHandle.of(Long.parseLong(ids[0])).isEmpty());
      console.requestStop();
      assertThat(exit.get()).isEqualTo(exitCode);
      return child.info().command().isPresent();
    } finally {
      child.destroy();
    }
  }
}
