package io.cornerstone.server.rpc;

import com.google.protobuf.ByteString;
import io.cornerstone.internal.environment.Completions;
import io.cornerstone.protocol.EtcdError;
import io.cornerstone.protocol.wire.AuthenticateResponse;
import io.cornerstone.server.auth.AccessState;
import io.cornerstone.server.auth.Login;
import io.cornerstone.server.member.MemberApi;
import io.cornerstone.server.refusal.RefusedException;
import io.cornerstone.server.rpc.caller.Callers;
import io.cornerstone.server.rpc.check.AdmissionCheck;
import io.cornerstone.server.rpc.check.KvValidation;
import io.grpc.Context;
import java.util.concurrent.CompletableFuture;

/** Logs users in: checks the password, and makes a new token known to all members. */
final class Logins {
  /** Each further attempt needs a change of the password during the one before. */
  private static final int ATTEMPTS_MAX = 3;

  /** Longer than any name that exists. */
  private static final int NAME_CHARS_MAX = AuthService.NAME_BYTES_MAX + 1;

  /** The hash of a user's password, and the auth revision at which it was read. */
  private record Secret(ByteString hash, long authRevision) {}

  private final MemberApi member;
  private final Passwords passwords;

  Logins(MemberApi member, Passwords passwords) {
    this.member = member;
    this.passwords = passwords;
  }

  /**
   * Returns a response without a header. Refused with AUTH_NOT_ENABLED, AUTH_FAILED or
   * NO_PASSWORD_USER.
   *
   * <p>Anyone may call this, and many calls can wait. Therefore a waiting call keeps only the part
   * of a long name or password that matters.
   */
  CompletableFuture<AuthenticateResponse> logIn(String user, String password) {
    return attempt(
        start(user, NAME_CHARS_MAX), start(password, Passwords.CHARS_MAX), 1, Context.current());
  }

  private static String start(String text, int charsMax) {
    return text.length() <= charsMax ? text : text.substring(0, charsMax);
  }

  private CompletableFuture<AuthenticateResponse> attempt(
      String user, String password, int number, Context call) {
    return Callers.cancelWithCall(member.read(true, () -> secret(user)))
        .thenCompose(secret -> Callers.in(call, () -> compare(user, password, secret)))
        .exceptionallyCompose(failure ->
            number < ATTEMPTS_MAX && hasChanged(failure)
                ? Callers.in(call, () -> attempt(user, password, number + 1, call))
                : CompletableFuture.failedFuture(failure));
  }

  private Secret secret(String user) {
    AccessState access = member.access();
    return new Secret(access.passwordHash(user), access.revision());
  }

  private CompletableFuture<AuthenticateResponse> compare(
      String user, String password, Secret secret) {
    return passwords
        .matches(password, secret.hash())
        .thenCompose(matches -> {
          KvValidation.refuseIf(!matches, EtcdError.AUTH_FAILED);
          String token = member.tokens().create(user, secret.authRevision(), member.appliedIndex());
          return confirm(user, token, secret.authRevision());
        });
  }

  private CompletableFuture<AuthenticateResponse> confirm(
      String user, String token, long authRevision) {
    String logged = member.tokens().needActivation() ? token : "";
    return member
        .logIn(new Login(user, logged, authRevision))
        .thenApply(outcome -> AdmissionCheck.response(outcome, AuthenticateResponse.class))
        .thenApply(response -> response.toBuilder().setToken(token).build());
  }

  private static boolean hasChanged(Throwable failure) {
    Throwable cause = Completions.unwrap(failure);
    return cause instanceof RefusedException refused
        && refused.error() == EtcdError.AUTH_OLD_REVISION;
  }
}
