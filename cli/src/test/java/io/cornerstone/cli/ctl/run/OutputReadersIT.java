package io.cornerstone.cli.ctl.run;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.cornerstone.client.fake.Eventually;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A request to stop spares the readers of a command's output while the command cleans up. */
@EnabledOnOs(OS.LINUX)
@Timeout(60)
class OutputReadersIT {
  /**
   * {@code watcher NAME} creates the file NAME.on, and NAME.term when it gets SIGTERM. It outlives
   * its input. The script ends with 0 only if SIGKILL has not been needed.
   */
  private static final String FUNCTIONS =
      """
      cd "$0"
      await() { until [ -e "$1" ]; do sleep 0.02; done; }
      watcher() { trap ": >$1.term; exit" TERM; : >"$1.on"; while :; do sleep 0.02; done; }
      serve() { trap "$1; exit 0" TERM; : >script.on; while :; do sleep 0.02; done; }
      """;

  private final PrintStream out = new PrintStream(OutputStream.nullOutputStream(), true, UTF_8);
  private final Console console = Console.of(InputStream.nullInputStream(), out, out, Map.of());
  private final CompletableFuture<Void> leaseLost = new CompletableFuture<>();
  private final Path directory;

  OutputReadersIT(@TempDir Path directory) {
    this.directory = directory;
  }

  @AfterEach
  void endTheScript() {
    leaseLost.complete(null);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "exec > >(: >reader.on; exec tee log) 2>&1",
        "exec 2> >(: >reader.on; exec tee log) >/dev/null",
        "trap : EXIT TERM; exec > >(exec tee log reader.on) 2>&1",
        "exec > >(cat | { : >reader.on; tee log; }) 2>&1",
        "mkfifo pipe; { : >reader.on; exec tee log; } <pipe & exec >pipe 2>&1"
      })
  void aTrapCanWriteThroughItsReader(String logging) throws Exception {
    CompletableFuture<Integer> exit =
        start(
            logging
                + "; serve 'echo stopping >&2; until grep -q stopping log; do sleep 0.02; done'");
    await("reader.on");

    console.requestStop();

    assertThat(exit.get()).isZero();
    assertThat(Files.readAllLines(directory.resolve("log"))).contains("stopping");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "exec > >(: >reader.on; exec tee log); serve \"wait $!\"",
        "mkfifo pipe; { : >reader.on; exec tee log; } <pipe & exec >pipe; serve wait",
        "mkfifo pipe; { : >reader.on; exec tee log; } <pipe & exec >pipe; serve 'exec >&-; wait'"
      })
  void aTrapThatWaitsForItsReaderRunsToItsEnd(String script) throws Exception {
    CompletableFuture<Integer> exit = start(script);
    await("reader.on");

    console.requestStop();

    assertThat(exit.get()).isZero();
  }

  @Test
  void aReaderThatFeedsAnotherChildOfTheScriptIsNotSpared() throws Exception {
    CompletableFuture<Integer> exit =
        start(
            """
            mkfifo pipe
            tee reader.on <pipe | (trap '' TERM; exec cat >copy) &
            exec >pipe
            serve wait
            """);
    List.of("reader.on", "copy").forEach(this::await);

    console.requestStop();

    assertThat(exit.get()).isZero();
  }

  /** Such a reader would publish a dump that lacks its end. */
  @Test
  void aReaderDoesNotTakeTheStopForTheEndOfItsInput() throws Exception {
    CompletableFuture<Integer> exit =
        start(
            """
            (trap 'sleep 0.3; exit' TERM; : >slow.on; while :; do sleep 0.02; done) &
            exec > >(: >reader.on; while read -r row; do :; done; : >published)
            serve :
            """);
    List.of("reader.on", "slow.on").forEach(this::await);

    console.requestStop();

    assertThat(exit.get()).isZero();
    assertThat(directory.resolve("published")).doesNotExist();
  }

  @Test
  void aTrapThatClosesItsOutputAndWaitsPublishesNothing() throws Exception {
    CompletableFuture<Integer> exit =
        start(
            """
            exec > >(: >reader.on; while read -r row; do :; done; : >published)
            serve "exec >&-; wait $!"
            """);
    await("reader.on");

    console.requestStop();

    assertThat(exit.get()).isZero();
    assertThat(directory.resolve("published")).doesNotExist();
  }

  /** Like a JVM, such a reader may need the time of the trap to stop before its input ends. */
  @ParameterizedTest
  @ValueSource(strings = {"watcher reader", "cat | watcher reader"})
  void aReaderThatHandlesTheSignalGetsItAtOnce(String reader) throws Exception {
    CompletableFuture<Integer> exit = start("exec > >(" + reader + "); serve 'await reader.term'");
    await("reader.on");

    console.requestStop();

    assertThat(exit.get()).isZero();
  }

  @ParameterizedTest
  @ValueSource(strings = {":", "''"})
  void aReaderThatOutlivesTheSignalSeesTheTrapCloseItsOutput(String handler) throws Exception {
    CompletableFuture<Integer> exit =
        start(
            """
            copy() { trap '' TERM; : >reader.on; cat >log; : >flushed; }
            exec > >(trap %s TERM; copy <&0 & until wait; do :; done)
            serve 'echo last; exec >&-; await flushed'
            """
                .formatted(handler));
    await("reader.on");

    console.requestStop();

    assertThat(exit.get()).isZero();
    assertThat(directory.resolve("log")).hasContent("last");
  }

  @Test
  void aTrapThatClosesItsOutputCanPollForTheEndOfItsReader() throws Exception {
    CompletableFuture<Integer> exit =
        start(
            """
            exec > >(: >reader.on; exec tee log)
            serve "exec >&-; while kill -0 $! 2>/dev/null; do sleep 0.2; done"
            """);
    await("reader.on");

    console.requestStop();

    assertThat(exit.get()).isZero();
  }

  /** The pause gives a wrong signal the time to arrive. */
  @ParameterizedTest
  @ValueSource(strings = {"{ sleep 0.2; } >/dev/null; say", "(sleep 0.2; say) & exec >&-; wait $!"})
  void theReaderStaysWhileAnotherDescriptorOrAChildHasThePipe(String trap) throws Exception {
    CompletableFuture<Integer> exit =
        start(
            """
            say() { echo stopping; until [ -s log ]; do sleep 0.02; done; }
            exec > >(: >reader.on; exec cat >log)
            serve '%s'
            """
                .formatted(trap));
    await("reader.on");

    console.requestStop();

    assertThat(exit.get()).isZero();
    assertThat(directory.resolve("log")).hasContent("stopping");
  }

  /** Unlike a shell, most programs collect only the child that they wait for. */
  @Test
  void aChildThatHasEndedDoesNotHideTheWaitForTheReader() throws Exception {
    assumeTrue(Files.isExecutable(Path.of("/usr/bin/perl")), "needs Perl");
    CompletableFuture<Integer> exit =
        start(
            """
            exec > >(: >reader.on; exec tee log)
            reader=$!
            sleep 60 &
            exec /usr/bin/perl -e '
              $SIG{TERM} = sub { close STDOUT; waitpid $ARGV[0], 0; exit 0 };
              open my $on, ">", "script.on";
              sleep 1 while 1' "$reader"
            """);
    await("reader.on");

    console.requestStop();

    assertThat(exit.get()).isZero();
  }

  @Test
  void aReaderThatIgnoresTheSignalSeesTheEndOfItsInput() throws Exception {
    CompletableFuture<Integer> exit =
        start("exec > >(trap '' TERM; : >reader.on; cat >log; : >flushed); serve 'echo last'");
    await("reader.on");

    console.requestStop();

    assertThat(exit.get()).isZero();
    assertThat(directory.resolve("flushed")).exists();
    assertThat(directory.resolve("log")).hasContent("last");
  }

  @Test
  void otherDescendantsGetTheSignalAtOnceAndReadersAfterThem() throws Exception {
    CompletableFuture<Integer> exit =
        start(
            """
            exec > >(: >reader.on; exec sleep 60) 2>/dev/null
            reader=$!
            watcher idle </dev/null &
            : | watcher piped &
            serve 'await idle.term; await piped.term; sleep 0.2; kill -0 $reader || exit 3
              wait $reader; echo $? >reader.code'
            """);
    List.of("reader.on", "idle.on", "piped.on").forEach(this::await);

    console.requestStop();

    assertThat(exit.get()).isZero();
    assertThat(directory.resolve("reader.code")).hasContent("143");
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void aLostLeaseSparesNobody(boolean isStopping) throws Exception {
    CompletableFuture<Integer> exit =
        start(
            """
            exec > >(: >reader.on; exec tee log)
            serve ": >script.term; while kill -0 $! 2>/dev/null; do sleep 0.02; done"
            """);
    await("reader.on");
    if (isStopping) {
      console.requestStop();
      await("script.term");
    }

    leaseLost.complete(null);

    assertThat(exit.get()).isZero();
  }

  private CompletableFuture<Integer> start(String script) {
    List<String> command = List.of("bash", "-c", FUNCTIONS + script, directory.toString());
    CompletableFuture<Integer> exit =
        Console.inBackground("holder", () -> console.run(command, Map.of(), leaseLost));
    await("script.on");
    return exit;
  }

  private void await(String file) {
    Eventually.holds(() -> Files.exists(directory.resolve(file)));
  }
}
