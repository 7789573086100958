package io.cornerstone.client.internal.transport;

import io.cornerstone.client.Credentials;
import io.cornerstone.client.EtcdException;
import io.cornerstone.client.internal.env.Loop;
import io.cornerstone.internal.text.Log;
import io.cornerstone.internal.text.PasswordFile;
import io.cornerstone.internal.text.PasswordHint;
import io.cornerstone.protocol.EtcdError;
import io.cornerstone.protocol.wire.AuthGrpc;
import io.cornerstone.protocol.wire.AuthenticateRequest;
import io.cornerstone.protocol.wire.AuthenticateResponse;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;

/**
 * Logs in with the user's password. {@link Tokens} makes one login at a time.
 *
 * <p>A password file is read before each login. It changes before the cluster's password does, so
 * if its password is refused, the last one that worked is tried.
 *
 * <p>Runs on the client loop.
 */
final class Logins {
  private static final Log LOG = Log.of(Logins.class);

  /** A login waits this long for the file, which may be on a disk that hangs. */
  private static final long READ_NANOS_MAX = TimeUnit.SECONDS.toNanos(1);

  private final Transport transport;
  private final String user;
  private final @Nullable Path file;
  private String lastRead;
  private String lastAccepted;
  private boolean wasRefused;
  private boolean isReading;
  private boolean isReadFailureLogged;

  /** The login that waits for the file. */
  private @Nullable Runnable afterRead;

  Logins(Transport transport, Credentials credentials) {
    this.transport = transport;
    this.user = credentials.user();
    this.file = transport.config().passwordFile().orElse(null);
    this.lastRead = credentials.password();
    this.lastAccepted = lastRead;
  }

  /** Whether a login failed because of the user name or the password. */
  static boolean isWrongLogin(EtcdException failure) {
    EtcdError error = failure.error().orElse(null);
    return error == EtcdError.AUTH_FAILED || error == EtcdError.NO_PASSWORD_USER;
  }

  /** Calls back on the client loop, with a token or with a failure. */
  void request(BiConsumer<@Nullable String, @Nullable Throwable> then) {
    if (file == null || isReading || transport.isClosed()) {
      send(passwords(), then);
      return;
    }
    isReading = true;
    afterRead = () -> send(passwords(), then);
    Loop.Timer limit =
        transport.pauses().begin(READ_NANOS_MAX, () -> goOn(file + " was not read in time"));
    transport.seams().blocking().execute(() -> read(file, limit));
  }

  /** Runs on a thread for blocking tasks. */
  private void read(Path from, Loop.Timer limit) {
    Runnable outcome;
    try {
      String password = PasswordFile.read(from);
      outcome = () -> adopt(password);
    } catch (RuntimeException | OutOfMemoryError e) {
      outcome = () -> goOn(String.valueOf(e.getMessage()));
    }
    Runnable report = outcome;
    transport
        .seams()
        .loop()
        .execute(() -> {
          isReading = false;
          limit.cancel();
          report.run();
        });
  }

  private void adopt(String password) {
    if (!password.equals(lastRead) || isReadFailureLogged) {
      LOG.info("password reloaded: file={}", file);
    }
    lastRead = password;
    isReadFailureLogged = false;
    resume();
  }

  private void goOn(String problem) {
    if (!isReadFailureLogged && !transport.isClosed()) {
      isReadFailureLogged = true;
      LOG.warn("cannot read the password file, so the last password stays in use: {}", problem);
    }
    resume();
  }

  private void resume() {
    Runnable login = afterRead;
    afterRead = null;
    if (login != null) {
      login.run();
    }
  }

  /**
   * The passwords to try, in order. The cluster may get the new one between the first two attempts,
   * so that both are refused. Hence a third attempt, unless the previous login was refused too.
   */
  private List<String> passwords() {
    if (lastRead.equals(lastAccepted)) {
      return List.of(lastRead);
    }
    return wasRefused ? List.of(lastRead, lastAccepted) : List.of(lastRead, lastAccepted, lastRead);
  }

  /** The hint concerns the configured password, not an earlier one that was tried after it. */
  private EtcdException withHint(EtcdException failure) {
    String hint = PasswordHint.of(lastRead);
    return hint.isEmpty() || failure.error().orElse(null) != EtcdError.AUTH_FAILED
        ? failure
        : new EtcdException(failure.code(), EtcdError.AUTH_FAILED, failure.getMessage() + hint);
  }

  private void send(
      List<String> passwords, BiConsumer<@Nullable String, @Nullable Throwable> then) {
    String password = passwords.get(0);
    BiConsumer<@Nullable String, @Nullable Throwable> answered =
        (token, failure) -> {
          boolean isWrong = failure != null && isWrongLogin(Tokens.unwrapped(failure));
          if (isWrong && passwords.size() > 1) {
            send(passwords.subList(1, passwords.size()), then);
            return;
          }
          wasRefused = isWrong;
          if (failure == null) {
            lastAccepted = password;
          }
          then.accept(token, failure == null ? null : withHint(Tokens.unwrapped(failure)));
        };
    var _ =
        transport
            .callWithoutToken(
                CallSpec.read(AuthGrpc.getAuthenticateMethod(), AuthenticateResponse::getToken),
                AuthenticateRequest.newBuilder().setName(user).setPassword(password).build())
            .whenComplete((token, failure) ->
                transport.seams().loop().execute(() -> answered.accept(token, failure)));
  }
}
