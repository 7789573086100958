package io.cornerstone.server.replica;

import io.cornerstone.protocol.wire.AuthUserChangePasswordRequest;
import io.cornerstone.protocol.wire.AuthUserDeleteRequest;
import io.cornerstone.server.apply.Command;
import io.cornerstone.server.auth.AccessState;
import io.cornerstone.server.auth.Login;
import io.cornerstone.server.env.ServerLog;
import io.cornerstone.server.token.Tokens;
import java.io.IOException;

/**
 * Activates and revokes the tokens of this member when logins and users change. Apply thread only.
 */
record LoginTracker(Tokens tokens) {
  private static final ServerLog log = ServerLog.of(LoginTracker.class);

  /** A command was applied and not refused. */
  void applied(Command command) {
    try {
      switch (command.kind()) {
        case AUTHENTICATE -> {
          final Login login = Login.decode(command.payload());
          if (!login.token().isEmpty()) {
            tokens.activate(login.token(), login.user());
          }
        }
        case AUTH_USER_DELETE ->
            tokens.revoke(AuthUserDeleteRequest.parseFrom(command.payload()).getName());
        case AUTH_USER_CHANGE_PASSWORD ->
            tokens.revoke(AuthUserChangePasswordRequest.parseFrom(command.payload()).getName());
        case AUTH_ENABLE -> log.info("enabled authentication");
        case AUTH_DISABLE -> {
          tokens.revokeAll();
          log.info("disabled authentication");
        }
        default -> {}
      }
    } catch (IOException e) {
      throw new IllegalStateException("a command that was applied cannot be read", e);
    }
  }

  /** A snapshot has replaced the users; this member does not apply the commands before it. */
  void replaced(AccessState before, AccessState now) {
    if (now.isEnabled()) {
      now.loggedOutSince(before).forEach(tokens::revoke);
    } else {
      tokens.revokeAll();
    }
    before.outdate();
  }
}
