package io.cornerstone.server.apply;

import io.cornerstone.protocol.EtcdError;
import io.cornerstone.protocol.wire.AlarmRequest;
import io.cornerstone.server.auth.AccessState;
import io.cornerstone.server.auth.Identity;
import io.cornerstone.server.refusal.RefusedException;

/** Checks whether the sender of a command may run commands of its kind. */
final class CommandAccess {
  private CommandAccess() {}

  /**
   * Checks a command against the state at its place in the log. The operations on keys and leases
   * are checked separately, since they depend on the request.
   *
   * @throws RefusedException if the command must not run
   */
  static void check(CommandKind kind, Identity sender, AccessState state) {
    if (!state.isEnabled() || sender.equals(Identity.SERVER)) {
      return;
    }
    switch (kind) {
      case PUT, DELETE_RANGE, TXN, LEASE_GRANT, LEASE_REVOKE, ALARM -> state.checkLogin(sender);
      case COMPACT,
          MEMBER_ADD,
          LEARNER_ADD,
          MEMBER_PROMOTE,
          MEMBER_UPDATE,
          MEMBER_REMOVE,
          AUTH_ENABLE,
          AUTH_DISABLE,
          AUTH_USER_ADD,
          AUTH_USER_DELETE,
          AUTH_USER_CHANGE_PASSWORD,
          AUTH_USER_GRANT_ROLE,
          AUTH_USER_REVOKE_ROLE,
          AUTH_ROLE_ADD,
          AUTH_ROLE_DELETE,
          AUTH_ROLE_GRANT_PERMISSION,
          AUTH_ROLE_REVOKE_PERMISSION ->
          state.checkRoot(sender);
      case MEMBER_PUBLISH, LEASE_CHECKPOINT, AUTHENTICATE, VERSION_RAISE ->
          throw new RefusedException(EtcdError.PERMISSION_DENIED); // Only for the server itself.
    }
  }

  /** Checks an alarm request: anyone with a login may list alarms. */
  static void check(AlarmRequest request, Identity sender, AccessState state) {
    if (request.getAction() != AlarmRequest.AlarmAction.GET) {
      state.checkRoot(sender);
    }
  }
}
