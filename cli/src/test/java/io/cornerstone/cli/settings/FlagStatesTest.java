package io.cornerstone.cli.settings;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.cornerstone.cli.flags.BadUsageException;
import io.cornerstone.cli.flags.CommandLine;
import io.cornerstone.cli.flags.ExitCode;
import io.cornerstone.cli.flags.Flag;
import io.cornerstone.cli.flags.FlagState.Kind;
import io.cornerstone.cli.flags.FlagValues;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

/** Checks each state of a flag with every flag in that state. */
class FlagStatesTest {
  private static FlagValues read(String... arguments) {
    return CommandLine.read(ServerFlags.table(), List.of(arguments), Map.of());
  }

  private static Stream<Flag<?>> flags(Kind kind) {
    return ServerFlags.table().all().stream().filter(flag -> flag.state().kind() == kind);
  }

  private static Stream<Flag<?>> all() {
    return ServerFlags.table().all().stream();
  }

  private static Stream<Flag<?>> accepted() {
    return flags(Kind.ACCEPTED);
  }

  private static Stream<Flag<?>> refused() {
    return flags(Kind.REFUSED);
  }

  private static Stream<Flag<?>> oldNames() {
    return flags(Kind.OLD_NAME);
  }

  private static Stream<Flag<?>> forgotten() {
    return flags(Kind.FORGOTTEN);
  }

  /** Returns a valid value that is not the default. */
  private static String otherValue(Flag<?> flag) {
    Stream<String> candidates =
        Stream.of("true", "false", "2", "7s", "8", "x", "jwt", "array", "gone", "TLS1.3");
    return candidates
        .filter(text -> isOther(flag, text))
        .findFirst()
        .orElseThrow(() -> new AssertionError("no other value for --" + flag.name()));
  }

  private static boolean isOther(Flag<?> flag, String text) {
    try {
      return !flag.isDefault(text, "a test");
    } catch (BadUsageException e) {
      return false;
    }
  }

  @ParameterizedTest
  @MethodSource("all")
  void everyFlagAcceptsItsDefault(Flag<?> flag) {
    if (flag.state().kind() == Kind.FORGOTTEN || flag.name().matches("help|data-dir")) {
      return; // These have no default, print and exit, or have a pattern as default.
    }
    FlagValues values = read("--" + flag.name() + "=" + flag.defaultText());
    assertThat(values.warnings()).hasSize(flag.state().kind() == Kind.OLD_NAME ? 1 : 0);
  }

  @ParameterizedTest
  @MethodSource("accepted")
  void aFlagWithoutEffectCausesAWarning(Flag<?> flag) {
    FlagValues values = read("--" + flag.name() + "=" + otherValue(flag));
    assertThat(values.isGiven(flag)).isTrue();
    assertThat(values.warnings())
        .containsExactly("flag --" + flag.name() + " has no effect: " + flag.state().note());
  }

  @ParameterizedTest
  @MethodSource("refused")
  void aFlagThatIsNotSupportedStopsTheStart(Flag<?> flag) {
    assertThatThrownBy(() -> read("--" + flag.name() + "=" + otherValue(flag)))
        .isInstanceOfSatisfying(
            BadUsageException.class, e -> assertThat(e.exitCode()).isEqualTo(ExitCode.FAILED))
        .hasMessage("flag --" + flag.name() + " is not supported: " + flag.state().note());
  }

  @ParameterizedTest
  @MethodSource("oldNames")
  void aDeprecatedNameIsReplacedByTheNewOne(Flag<?> old) {
    String newName = old.state().note();
    Flag<?> flag = Objects.requireNonNull(ServerFlags.table().find(newName), newName);
    FlagValues values = read("--" + old.name() + "=" + flag.defaultText());
    assertThat(values.given()).containsOnlyKeys(newName);
    assertThat(values.warnings())
        .containsExactly("flag --" + old.name() + " is deprecated, use --" + newName);
    assertThatThrownBy(() ->
            read(
                "--" + old.name() + "=" + flag.defaultText(),
                "--" + newName + "=" + flag.defaultText()))
        .isInstanceOf(BadUsageException.class)
        .hasMessage("both --%s and --%s are set, use --%s alone", old.name(), newName, newName);
  }

  @ParameterizedTest
  @MethodSource("forgotten")
  void flagsOfEtcd2AreIgnored(Flag<?> flag) {
    for (String argument : List.of("--" + flag.name(), "-" + flag.name() + "=whatever")) {
      FlagValues values = read(argument, "--name=a");
      assertThat(values.given()).containsOnlyKeys("name");
      assertThat(values.warnings())
          .containsExactly("flag --" + flag.name() + " is no longer supported: ignored");
    }
  }

  @Test
  void aDeprecatedNameSetsTheNewFlag() {
    assertThat(
            read("--experimental-warning-apply-duration=7ms")
                .get(MonitoringFlags.WARNING_APPLY_DURATION))
        .isEqualTo(Duration.ofMillis(7));
    assertThat(
            CommandLine.read(
                    ServerFlags.table(),
                    List.of(),
                    Map.of("ETCD_EXPERIMENTAL_SNAPSHOT_CATCHUP_ENTRIES", "9"))
                .get(MemberFlags.SNAPSHOT_CATCHUP_ENTRIES))
        .isEqualTo(9);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "--proxy=off",
        "--debug",
        "--log-output=stderr",
        "--experimental-enable-v2v3=x",
      })
  void aFlagThatEtcdHasRemovedIsUnknown(String argument) {
    assertThatThrownBy(() -> read(argument))
        .isInstanceOfSatisfying(
            BadUsageException.class, e -> assertThat(e.exitCode()).isEqualTo(ExitCode.USAGE))
        .hasMessageStartingWith(
            "flag provided but not defined: " + argument.replaceFirst("=.*", ""));
  }

  @Test
  void featuresAreSetByGatesAndBySwitches() {
    assertThat(features("--feature-gates=InitialCorruptCheck=true, LeaseCheckpoint=true"))
        .containsEntry(Feature.INITIAL_CORRUPT_CHECK, true)
        .containsEntry(Feature.LEASE_CHECKPOINT, true)
        .containsEntry(Feature.COMPACT_HASH_CHECK, false)
        .containsEntry(Feature.TXN_MODE_WRITE_WITH_SHARED_BUFFER, true);
    assertThat(features("--experimental-initial-corrupt-check"))
        .containsEntry(Feature.INITIAL_CORRUPT_CHECK, true);
    assertThat(features("--feature-gates=AllBeta=false"))
        .containsEntry(Feature.TXN_MODE_WRITE_WITH_SHARED_BUFFER, false)
        .containsEntry(Feature.INITIAL_CORRUPT_CHECK, false);
  }

  @Test
  void theGatesOfEtcd37AreAcceptedWithAWarning() {
    assertThat(
            Features.warnings(
                read(
                    "--feature-gates=FastLeaseKeepAlive=false,PriorityRequest=true,CompactHashCheck=true")))
        .satisfiesExactly(
            line -> assertThat(line).startsWith("feature gate FastLeaseKeepAlive has no effect: "),
            line -> assertThat(line).startsWith("feature gate PriorityRequest has no effect: "));
    assertThat(
            Features.warnings(
                read("--feature-gates=FastLeaseKeepAlive=true,PriorityRequest=false")))
        .isEmpty();
  }

  private static Map<Feature, Boolean> features(String argument) {
    return Features.of(read(argument));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "--feature-gates=Nope=true | unrecognized feature gate: Nope",
        "--feature-gates=InitialCorruptCheck | missing bool value for InitialCorruptCheck",
        "--feature-gates=InitialCorruptCheck=maybe | must be true or false",
        "--feature-gates=LeaseCheckpointPersist=true | requires enabling feature gate"
            + " LeaseCheckpoint",
        "--feature-gates=SetMemberLocalAddr=true | SetMemberLocalAddr is not supported",
        "--feature-gates=InitialCorruptCheck=true --experimental-initial-corrupt-check"
            + " | cannot specify both",
      })
  void rejectsInvalidFeatureGates(String arguments, String reason) {
    assertThatThrownBy(() -> Features.of(read(arguments.split(" "))))
        .isInstanceOf(BadUsageException.class)
        .hasMessageContaining(reason);
  }
}
