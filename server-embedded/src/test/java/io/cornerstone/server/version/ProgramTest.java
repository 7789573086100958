package io.cornerstone.server.version;

import static java.util.stream.Collectors.joining;
import static org.assertj.core.api.Assertions.assertThat;

import io.cornerstone.server.apply.CommandKind;
import java.util.Arrays;
import org.junit.jupiter.api.Test;

class ProgramTest {
  /** Number, command and version. Logs contain these numbers: lines are only ever added. */
  private static final String COMMANDS =
      """
      1 PUT 1
      2 DELETE_RANGE 1
      3 TXN 1
      4 COMPACT 1
      5 LEASE_GRANT 1
      6 LEASE_REVOKE 1
      7 MEMBER_PUBLISH 1
      8 MEMBER_ADD 1
      9 MEMBER_PROMOTE 1
      10 MEMBER_UPDATE 1
      11 MEMBER_REMOVE 1
      12 ALARM 1
      13 LEASE_CHECKPOINT 1
      14 LEARNER_ADD 1
      15 AUTH_ENABLE 1
      16 AUTH_DISABLE 1
      17 AUTHENTICATE 1
      18 AUTH_USER_ADD 1
      19 AUTH_USER_DELETE 1
      20 AUTH_USER_CHANGE_PASSWORD 1
      21 AUTH_USER_GRANT_ROLE 1
      22 AUTH_USER_REVOKE_ROLE 1
      23 AUTH_ROLE_ADD 1
      24 AUTH_ROLE_DELETE 1
      25 AUTH_ROLE_GRANT_PERMISSION 1
      26 AUTH_ROLE_REVOKE_PERMISSION 1
      27 VERSION_RAISE 2
      """;

  @Test
  void commandsKeepTheirNumbersAndVersions() {
    assertThat(
            Arrays.stream(CommandKind.values())
                .map(kind -> kind.number() + " " + kind + " " + Program.CURRENT.needs(kind) + "\n")
                .collect(joining()))
        .isEqualTo(COMMANDS);
  }

  @Test
  void theProgramHasTheVersionOfItsLatestCommand() {
    assertThat(
            Arrays.stream(CommandKind.values())
                .filter(kind -> kind != CommandKind.VERSION_RAISE)
                .mapToInt(Program.CURRENT::needs)
                .max())
        .hasValue(Program.CURRENT.version());
  }
}
