package io.cornerstone.client.internal.transport;

import io.cornerstone.client.Credentials;
import io.cornerstone.client.EtcdException;
import io.cornerstone.client.TlsFiles;
import io.cornerstone.client.internal.env.ClientSeams;
import io.cornerstone.client.internal.env.Loop;
import io.cornerstone.client.internal.retry.Failure;
import io.cornerstone.client.internal.retry.FailureKind;
import io.cornerstone.internal.environment.Completions;
import io.cornerstone.internal.text.Log;
import io.cornerstone.internal.text.TokenText;
import io.cornerstone.protocol.EtcdError;
import io.cornerstone.protocol.StatusCode;
import io.grpc.Metadata;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * The authentication token of the client.
 *
 * <p>Only one login runs at a time, and all waiting calls share it. A token is discarded by value:
 * a call that reports the rejection of an older token does not cause another login.
 *
 * <p>A {@linkplain SuppliedTokens supplier} takes the place of the login. A {@link FixedToken} is
 * never discarded or renewed.
 *
 * <p>A token with a known lifetime is renewed after 60 % of it. It stays in use until the new token
 * has arrived. A failed renewal is repeated.
 *
 * <p>While access control is off, a client with a certificate repeats its login. Nothing else tells
 * it of a change: a server accepts a request without a token as one of the certificate's user.
 *
 * <p>The current token can be read on all threads. Logins run on the client loop.
 */
final class Tokens {
  private static final Log LOG = Log.of(Tokens.class);
  private static final Metadata.Key<String> KEY =
      Metadata.Key.of("token", Metadata.ASCII_STRING_MARSHALLER);

  /** Stands for a server with authentication disabled, which issues and needs no token. */
  private static final String NONE = "";

  /** A simple token of etcd ends with an index of the Raft log. */
  private static final Pattern SIMPLE = Pattern.compile("[^.]+\\.\\d+");

  private static final double RENEWED_AT = 0.6;

  private static final long RENEWAL_NANOS_MIN = TimeUnit.SECONDS.toNanos(1);

  /** Calls share a wrong login for this time, since each login costs the member a hash. */
  private static final long REFUSAL_NANOS = TimeUnit.SECONDS.toNanos(1);

  private final Transport transport;
  private final @Nullable Credentials credentials;
  private final @Nullable Logins logins;
  private final @Nullable SuppliedTokens supplied;
  private final List<Runnable> renewed = new ArrayList<>();
  private final List<Consumer<@Nullable EtcdException>> waiting = new ArrayList<>();
  private volatile @Nullable String current;
  private Loop.Timer renewal = Loop.Timer.NONE;
  private boolean loggingIn;
  private boolean isChecking;
  private boolean isRefusalLogged;
  private @Nullable EtcdException wrongLogin;
  private long wrongLoginAt;
  private boolean ends;
  private long endsAt;

  Tokens(Transport transport) {
    this.transport = transport;
    this.credentials = transport.config().credentials().orElse(null);
    this.logins = credentials == null ? null : new Logins(transport, credentials);
    Supplier<String> supplier = transport.config().tokenSupplier().orElse(null);
    this.current = supplier instanceof FixedToken fixed ? fixed.token() : null;
    this.supplied =
        supplier == null || current != null ? null : new SuppliedTokens(transport, supplier);
  }

  /**
   * Whether the error is a rejection of the token that a request carried, so that the request may
   * succeed with another one.
   */
  boolean isRejected(@Nullable String token, @Nullable EtcdError error) {
    if (!areUsed()) {
      return false;
    }
    // A request without a token gets USER_EMPTY once access control is switched on.
    return error == EtcdError.INVALID_AUTH_TOKEN
        || error == EtcdError.AUTH_OLD_REVISION
        || (error == EtcdError.USER_EMPTY && (token == null || token.equals(NONE)));
  }

  /** Whether a call without a token has failed for that reason. */
  static boolean demandsUser(Throwable failure) {
    EtcdError error = unwrapped(failure).error().orElse(null);
    return error == EtcdError.USER_EMPTY || error == EtcdError.PERMISSION_DENIED;
  }

  /** Whether the client can get another token. */
  boolean areUsed() {
    return credentials != null || supplied != null;
  }

  /** Whether a request must wait for {@link #login}. */
  boolean isNeeded() {
    return areUsed() && current == null;
  }

  /** The current token; null if there is none. */
  @Nullable String current() {
    return current;
  }

  static Metadata headers(@Nullable String token) {
    Metadata headers = new Metadata();
    if (token != null && !token.equals(NONE)) {
      headers.put(KEY, token);
    }
    return headers;
  }

  /** Discards a token if it is still the current one. */
  void discard(@Nullable String token) {
    String now = current;
    if (now != null && now.equals(token)) {
      current = null;
    }
  }

  /**
   * Discards the simple token of a stream whose member has failed: members keep it in memory only,
   * and etcd holds its requests after a restore. A JSON web token stays valid, and a new one would
   * cost the member a hash for each client. The issuer of a supplied token may be down too.
   */
  void memberFailed(@Nullable String token) {
    if (credentials != null && token != null && TokenText.claims(token).isEmpty()) {
      discard(token);
    }
  }

  /**
   * Checks the token of a request that got no answer, and renews it if a local read gets none
   * either. etcd holds a request until its log has reached the index in the token. After a restore
   * that may never happen, and the token is not rejected. Thread-safe.
   */
  void unanswered(@Nullable String token, Endpoint endpoint) {
    if (token != null && areUsed() && SIMPLE.matcher(token).matches()) {
      transport.seams().loop().execute(() -> check(token, endpoint));
    }
  }

  private void check(String token, Endpoint endpoint) {
    if (!isChecking && !loggingIn && token.equals(current) && !transport.isClosed()) {
      isChecking = true;
      Duration timeout = transport.config().connectTimeout();
      Probe.checkToken(
          transport, endpoint.connection(), token, timeout, failure -> checked(token, failure));
    }
  }

  private void checked(String token, @Nullable Failure failure) {
    isChecking = false;
    if (failure != null
        && (failure.kind() == FailureKind.UNKNOWN_OUTCOME || isRejected(token, failure.error()))) {
      renew(token);
    }
  }

  /** Logs in if necessary, on the client loop. Then calls back there, with the failure or null. */
  void login(Consumer<@Nullable EtcdException> then) {
    if (!isNeeded()) {
      then.accept(null);
      return;
    }
    EtcdException recent = wrongLogin;
    if (recent != null && transport.seams().clock().nanos() - wrongLoginAt < REFUSAL_NANOS) {
      transport.seams().loop().execute(() -> then.accept(recent));
      return;
    }
    waiting.add(then);
    request();
  }

  /**
   * Adds a listener that is called on the client loop after a token was replaced before its end.
   */
  void onRenewed(Runnable listener) {
    transport.seams().loop().execute(() -> renewed.add(listener));
  }

  /** What a call has waited for if no request for a token has ended. */
  String describeWait() {
    return supplied == null
        ? "; endpoints: " + transport.pool().describe()
        : ": " + supplied.whyMissing();
  }

  /** Stops renewals. Runs on the client loop. */
  void close() {
    renewal.cancel();
  }

  private void request() {
    if (loggingIn) {
      return;
    }
    loggingIn = true;
    if (supplied != null) {
      supplied.request(this::answered);
    } else {
      Objects.requireNonNull(logins).request(this::answered);
    }
  }

  private void answered(@Nullable String token, @Nullable Throwable failure) {
    loggingIn = false;
    EtcdException refused = failure == null ? null : unwrapped(failure);
    wrongLogin = refused != null && Logins.isWrongLogin(refused) ? refused : null;
    wrongLoginAt = transport.seams().clock().nanos();
    if (refused != null && refused.error().equals(Optional.of(EtcdError.AUTH_NOT_ENABLED))) {
      current = NONE;
      refused = null;
      askAgainLater();
    } else if (refused == null) {
      boolean replaced = current != null;
      current = token;
      note(token);
      renewLater(token);
      if (replaced) {
        renewed.forEach(Runnable::run);
      }
    } else if (NONE.equals(current) && isRefusal(refused) && !transport.isClosed()) {
      current = null; // Calls must fail, and not go on as the user of the certificate.
      renewed.forEach(Runnable::run);
    } else if (NONE.equals(current)) {
      askAgainLater();
    } else if (current != null) {
      renewLater(current);
    }
    if (credentials != null) {
      log(credentials, refused);
    }
    List<Consumer<@Nullable EtcdException>> all = List.copyOf(waiting);
    waiting.clear();
    for (Consumer<@Nullable EtcdException> one : all) {
      one.accept(refused);
    }
  }

  /** Logs when logins begin and cease to be refused. Endpoints log that they do not answer. */
  private void log(Credentials who, @Nullable EtcdException failure) {
    // What follows a colon may be a password, written as for etcdctl.
    String user = TokenText.hide(who.user().replaceFirst("(?s):.*", ":***"));
    if (failure == null) {
      if (isRefusalLogged) {
        LOG.info("the login of {} is accepted again", user);
      }
      isRefusalLogged = false;
    } else if (!isRefusalLogged && isRefusal(failure) && !transport.isClosed()) {
      isRefusalLogged = true;
      LOG.warn("the login of {} is refused: {}", user, failure.getMessage());
    }
  }

  private static boolean isRefusal(EtcdException failure) {
    return !failure.isTransient() || Logins.isWrongLogin(failure);
  }

  private void note(@Nullable String token) {
    ClientSeams seams = transport.seams();
    OptionalLong nanos =
        token == null
            ? OptionalLong.empty()
            : TokenLifetime.nanos(
                token, transport.config().tokenTtl().orElse(null), seams.wallMillis().getAsLong());
    ends = nanos.isPresent();
    endsAt = seams.clock().nanos() + nanos.orElse(0);
  }

  /** Schedules the renewal after 60 % of the remaining lifetime, also after a failed renewal. */
  private void renewLater(@Nullable String token) {
    renewal.cancel();
    long left = endsAt - transport.seams().clock().nanos();
    if (ends && left > 0 && !transport.isClosed()) {
      long pause = transport.backoff().jittered((long) (left * RENEWED_AT));
      renewal =
          transport.seams().loop().schedule(Math.max(RENEWAL_NANOS_MIN, pause), () -> renew(token));
    }
  }

  private void askAgainLater() {
    renewal.cancel();
    TlsFiles tls = transport.config().tls();
    boolean hasCertificate =
        tls.certificate().isPresent()
            || tls.keyManager().isPresent()
            || tls.sharedSecretKey().isPresent();
    if (hasCertificate && !transport.isClosed()) {
      long pause = transport.backoff().jittered(RENEWAL_NANOS_MIN);
      renewal = transport.seams().loop().schedule(pause, () -> renew(NONE));
    }
  }

  private void renew(@Nullable String token) {
    if (areUsed() && Objects.equals(current, token)) {
      request();
    }
  }

  static EtcdException unwrapped(Throwable failure) {
    Throwable cause = Completions.unwrap(failure);
    return cause instanceof EtcdException refused
        ? refused
        : new EtcdException(StatusCode.INTERNAL, null, "the login failed: " + cause);
  }
}
