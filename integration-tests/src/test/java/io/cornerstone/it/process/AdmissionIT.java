package io.cornerstone.it.process;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.cornerstone.cli.flags.BadUsageException;
import io.cornerstone.cli.flags.CommandLine;
import io.cornerstone.cli.flags.Flag;
import io.cornerstone.cli.settings.ServerFlags;
import io.cornerstone.cli.settings.ServerSettings;
import io.cornerstone.it.process.AdmissionCase.Input;
import io.cornerstone.it.process.AdmissionRow.Outcome;
import io.cornerstone.server.EmbeddedServer;
import io.cornerstone.server.ServerStartException;
import io.cornerstone.testkit.cluster.RealEtcd;
import io.cornerstone.testkit.cluster.ServerBinary;
import io.cornerstone.testkit.cluster.TestPorts;
import io.cornerstone.testkit.cluster.process.ServerProcess;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Runs {@code admission.txt} against our server and against etcd 3.7. Only the rows with a star
 * run, unless {@code -Dcornerstone.admission.all=true} is set.
 */
@Execution(ExecutionMode.CONCURRENT) // Only with -Djunit.jupiter.execution.parallel.enabled=true.
class AdmissionIT {
  private static final String ALL_ROWS = "cornerstone.admission.all";

  /** The only kinds of difference in which we may admit a caller whom etcd refuses. */
  private static final Set<String> ADMITTING_MORE =
      Set.of(
          "spaces around an entry",
          "a comma within an entry",
          "a top-level key",
          "a revocation list in PEM",
          "a certificate for another address");

  @TempDir private static Path files;
  private static AdmissionCallers callers;

  private final Map<String, Integer> ports = new LinkedHashMap<>();
  private final Path directory;

  AdmissionIT(@TempDir Path directory) {
    this.directory = directory;
    for (String port : List.of("client", "client-http", "metrics", "peer")) {
      ports.put(port, TestPorts.some(1).get(0));
    }
  }

  @BeforeAll
  static void issueCertificates() throws IOException, GeneralSecurityException {
    callers = new AdmissionCallers(files);
  }

  static Stream<AdmissionCase> cases() throws IOException {
    return AdmissionRow.readAll().stream()
        .filter(row -> Boolean.getBoolean(ALL_ROWS) || row.isQuick())
        .flatMap(AdmissionCase::of);
  }

  static Stream<AdmissionCase> quickCases() throws IOException {
    return cases().filter(one -> one.row().isQuick());
  }

  /** Makes the calls of the program's main class in this JVM, which saves the start of a JVM. */
  @ParameterizedTest
  @MethodSource("cases")
  void cornerstone(AdmissionCase one) throws IOException {
    Input input = one.input(files, directory, ports);
    EmbeddedServer server;
    try {
      server =
          EmbeddedServer.start(
              ServerSettings.toConfig(
                  CommandLine.read(ServerFlags.table(), input.arguments(), input.variables())));
    } catch (BadUsageException | ServerStartException e) {
      assertStops(one.row().ours(), String.valueOf(e.getMessage()));
      return;
    }
    try (server) {
      server.ready().orTimeout(ServerProcess.PATIENCE.toSeconds(), TimeUnit.SECONDS).join();
      assertAdmits(one, one.row().ours());
    }
  }

  /** Shows that the program itself does the same as those calls. */
  @ParameterizedTest
  @MethodSource("quickCases")
  @EnabledIfSystemProperty(named = ALL_ROWS, matches = "true")
  void program(AdmissionCase one) throws IOException {
    judge(Target.checkoutJar(), one, one.row().ours(), "ready to serve client requests");
  }

  @ParameterizedTest
  @MethodSource("cases")
  void etcd(AdmissionCase one) throws IOException {
    Optional<RealEtcd> etcd = InstalledEtcd.ofMinor(7);
    assumeTrue(etcd.isPresent(), "the PATH has no etcd 3.7");
    judge(
        ServerBinary.of(etcd.orElseThrow()),
        one,
        one.row().etcd(),
        "now serving peer/client/metrics",
        "serving client traffic");
  }

  @Test
  void weAdmitNoCallerWhomEtcdRefuses() throws IOException {
    assertThat(AdmissionRow.readAll())
        .filteredOn(AdmissionRow::admitsMore)
        .extracting(AdmissionRow::kind)
        .hasSameElementsAs(ADMITTING_MORE);
  }

  @Test
  void eachDifferenceHasAKindThatTheManualLists() throws IOException {
    String page =
        Files.readString(
            Path.of(System.getProperty("cornerstone.root", ".."), "docs/reference/differences.md"));
    for (AdmissionRow row : AdmissionRow.readAll()) {
      assertThat(row.kind().isEmpty()).as("%s has no kind", row).isEqualTo(!row.differs());
      if (row.differs()) {
        assertThat(page).containsPattern("(?m)^\\| \\Q" + row.kind() + "\\E");
      }
    }
  }

  @Test
  void eachRowHasCasesAndEachFlagForSecurityHasARow() throws IOException {
    assertThat(AdmissionRow.readAll()).allMatch(row -> AdmissionCase.of(row).findAny().isPresent());
    List<String> covered =
        AdmissionRow.readAll().stream()
            .flatMap(AdmissionCase::of)
            .flatMap(AdmissionCase::flags)
            .toList();
    assertThat(ServerFlags.table().all())
        .filteredOn(flag -> flag.group() == Flag.Group.SECURITY)
        .extracting(Flag::name)
        .filteredOn(name -> !covered.contains(name))
        .containsExactlyInAnyOrder("cors", "self-signed-cert-validity"); // No row has an origin.
  }

  /**
   * Runs a server as a process.
   *
   * @param whenReady the texts that it has logged when it serves
   */
  private void judge(ServerBinary binary, AdmissionCase one, Outcome expected, String... whenReady)
      throws IOException {
    Input input = one.input(files, directory, ports);
    try (RunningCommand server =
        RunningCommand.start(binary.with(input.arguments()), input.variables(), "")) {
      Until.holds(
          "the server serves or exits",
          ServerProcess.PATIENCE,
          () -> !server.isAlive() || Stream.of(whenReady).allMatch(server.printed()::contains),
          server::printed);
      if (server.isAlive()) {
        assertAdmits(one, expected);
      } else {
        assertStops(expected, server.printed());
      }
    }
  }

  private static void assertStops(Outcome expected, String error) {
    assertThat(expected.starts()).as("the server must start, but: %s", error).isFalse();
    // An error may name the variable instead of the flag.
    assertThat(error.toLowerCase(Locale.ROOT).replace('_', '-'))
        .containsIgnoringCase(expected.error());
  }

  private void assertAdmits(AdmissionCase one, Outcome expected) {
    Map<String, List<String>> admitted = new LinkedHashMap<>();
    for (String port : one.ports()) {
      admitted.put(port, one.row().callers().stream().filter(who -> admits(port, who)).toList());
    }
    assertThat(expected.starts()).as("the server must stop, but admits %s", admitted).isTrue();
    assertThat(admitted.values()).as("%s", admitted).containsOnly(expected.admitted());
    // So a refusal is not that of a dead server, and a setting applies only to its own side.
    assertThat(admits(one.side().other().word(), "none")).as("the other side is open").isTrue();
  }

  private boolean admits(String port, String caller) {
    return callers.isAdmitted(caller, port, requireNonNull(ports.get(port)));
  }
}
