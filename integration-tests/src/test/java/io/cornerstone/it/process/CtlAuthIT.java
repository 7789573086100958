package io.cornerstone.it.process;

import io.cornerstone.testkit.cluster.process.ServerProcess;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Runs the same commands for users and roles with etcdctl and with {@code ctl}, each on its own
 * real etcd, and compares their output.
 */
class CtlAuthIT {
  @ParameterizedTest
  @ValueSource(strings = {"simple", "json", "fields"})
  void printsUsersAndRolesLikeEtcdctl(String form) {
    try (ServerProcess theirs = Target.ETCD.startQuickly();
        ServerProcess ours = Target.ETCD.startQuickly()) {
      SameOutput same = new SameOutput(theirs.clientUrl(), ours.clientUrl());
      same.all(
          form,
          "user add u:pw",
          "user add u:pw",
          "user add :pw",
          "role add r",
          "role grant-permission r readwrite a b",
          "role grant-permission r read p --prefix",
          "role grant-permission r write z --from-key",
          "role grant-permission r write k",
          "role grant-permission r bad k",
          "role grant-permission none read k",
          "role get r",
          "role get none",
          "role list",
          "user grant-role u r",
          "user grant-role u",
          "user get u --detail",
          "user get none",
          "user passwd u --interactive=false",
          "role revoke-permission r a b",
          "role revoke-permission r k",
          "role revoke-permission r k",
          "role revoke-permission r z --from-key",
          "role revoke-permission r p --prefix",
          "user revoke-role u r",
          "role delete r",
          "user delete u",
          "user delete",
          "auth disable",
          "auth enable",
          "user add root:pw",
          "auth enable",
          "--user=root:pw get a",
          "--user=root --password=pw auth disable");
      if (!form.equals("fields")) { // etcdctl does not support it here.
        same.all(form, "user list", "user get root");
      }
    }
  }
}
