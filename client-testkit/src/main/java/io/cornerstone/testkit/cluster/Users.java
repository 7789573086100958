package io.cornerstone.testkit.cluster;

import io.cornerstone.client.Credentials;
import io.cornerstone.client.EtcdException;
import io.cornerstone.client.auth.Auth;
import io.cornerstone.client.auth.Permission;
import io.cornerstone.internal.environment.Waiting;
import io.cornerstone.protocol.EtcdError;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;

/**
 * The users of a cluster with access control.
 *
 * @param auth a client of the administrator
 */
record Users(Auth auth) {
  private static final String ROOT_ROLE = "root";

  /** Switches access control on in a cluster without users. */
  void enable() {
    Credentials root = TestClusterConfig.ROOT;
    Waiting.join(auth.userAdd(root.user(), root.password()));
    Waiting.join(auth.userGrantRole(root.user(), ROOT_ROLE));
    Waiting.join(auth.enable());
  }

  /**
   * Adds a user with a role of the same name, which has these permissions. Replaces both if they
   * exist.
   */
  Credentials replace(String name, Permission... permissions) {
    unlessMissing(auth.userDelete(name), EtcdError.USER_NOT_FOUND);
    unlessMissing(auth.roleDelete(name), EtcdError.ROLE_NOT_FOUND);
    Waiting.join(auth.roleAdd(name));
    for (Permission permission : permissions) {
      Waiting.join(auth.roleGrant(name, permission));
    }
    Credentials user = new Credentials(name, name);
    Waiting.join(auth.userAdd(user.user(), user.password()));
    Waiting.join(auth.userGrantRole(name, name));
    return user;
  }

  private static void unlessMissing(CompletableFuture<?> deletion, EtcdError missing) {
    try {
      var _ = Waiting.join(deletion);
    } catch (CompletionException e) {
      if (!(e.getCause() instanceof EtcdException refused)
          || !refused.error().equals(Optional.of(missing))) {
        throw e;
      }
    }
  }
}
