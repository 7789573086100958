package io.cornerstone.it.process;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Runs etcdctl's commands for users, roles and access control against the executable jar and a real
 * etcd, and compares exit code and output.
 */
class EtcdctlAuthIT extends OnBothServers {
  private static final String ROOT = "--user=root:root-pw ";
  private static final String ANN = "--user=ann:ann-pw ";
  private static final String BOB = "--user=bob:bob-pw ";

  @Test
  @Tag("long")
  void usersAndRoles() {
    same(
        "auth enable",
        "user add root:root-pw",
        "auth enable",
        "put pub/a 1",
        ROOT + "role add reader",
        ROOT + "role add reader",
        ROOT + "role add writer",
        ROOT + "role grant-permission reader read pub/ --prefix",
        ROOT + "role grant-permission writer readwrite pub/ pub0",
        ROOT + "role grant-permission writer write own",
        ROOT + "role get reader",
        ROOT + "role get writer",
        ROOT + "role get none",
        ROOT + "role list",
        ROOT + "user add ann:ann-pw",
        ROOT + "user add ann:ann-pw",
        ROOT + "user add bob:bob-pw",
        ROOT + "user add guest --no-password",
        ROOT + "user grant-role ann reader",
        ROOT + "user grant-role bob writer",
        ROOT + "user grant-role bob none",
        ROOT + "user get bob --detail",
        ROOT + "user list",
        BOB + "put pub/a 1",
        BOB + "put own 1",
        BOB + "get own",
        ANN + "get pub/a",
        ANN + "get pub/ --prefix",
        ANN + "get pub --prefix",
        ANN + "put pub/a 2",
        ANN + "del pub/a",
        ANN + "user get ann",
        ANN + "user get bob",
        ANN + "role get reader",
        ANN + "user add eve:pw",
        ANN + "auth disable",
        "--user=ann:wrong get pub/a",
        "--user=none:pw get pub/a",
        "--user=guest:pw get pub/a",
        "--user=ann --password=ann-pw get pub/a");
    comparePassword();
    same(
        ANN + "get pub/a",
        "--user=ann:new-pw get pub/a",
        ROOT + "role revoke-permission reader pub/",
        ROOT + "role revoke-permission reader pub/ --prefix",
        "--user=ann:new-pw get pub/a",
        ROOT + "user revoke-role bob writer",
        ROOT + "user revoke-role bob writer",
        ROOT + "role delete writer",
        ROOT + "role delete writer",
        ROOT + "role delete root",
        ROOT + "user delete root",
        ROOT + "user revoke-role root root",
        ROOT + "user delete bob",
        ROOT + "auth disable",
        "get pub/a");
  }

  private static void comparePassword() {
    String[] command = (ROOT + "user passwd ann --interactive=false").split(" ");
    assertThat(printed(Target.CORNERSTONE, "new-pw\n", command))
        .isEqualTo(printed(Target.ETCD, "new-pw\n", command));
  }

  private static void same(String... commands) {
    for (String command : commands) {
      String[] words = command.split(" ");
      assertThat(printed(Target.CORNERSTONE, "", words))
          .as(command)
          .isEqualTo(printed(Target.ETCD, "", words));
    }
  }

  private static String printed(Target target, String input, String... words) {
    CommandResult result = ctl(target).runWith(input, words);
    String errors = result.err().replaceAll("(?m)^\\{\"level\".*\n", ""); // Logs with times.
    return result.exitCode() + "\n" + result.out() + errors;
  }
}
