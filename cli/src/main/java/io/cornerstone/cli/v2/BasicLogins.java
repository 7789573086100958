package io.cornerstone.cli.v2;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.common.hash.Hashing;
import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.cornerstone.protocol.EtcdError;
import io.cornerstone.protocol.wire.AuthGrpc;
import io.cornerstone.protocol.wire.AuthenticateRequest;
import io.cornerstone.server.http.HttpExtension;
import io.cornerstone.server.member.MemberApi;
import io.cornerstone.server.refusal.RefusedException;
import java.util.Base64;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/**
 * Turns HTTP Basic credentials into v3 logins. Clients send the password with every request, so the
 * token of a login is reused while the server accepts it. Thread-safe.
 */
final class BasicLogins {
  private static final String BASIC = "Basic ";

  /** Beyond this, the least recently used login is forgotten. */
  private static final int LOGINS_MAX = 1024;

  private final HttpExtension.Host host;

  /** Tokens by the hash of the credentials. Concurrent requests share a login in progress. */
  @GuardedBy("this")
  private final Map<String, CompletableFuture<String>> tokens =
      new LinkedHashMap<>(16, 0.75f, true);

  BasicLogins(HttpExtension.Host host) {
    this.host = host;
  }

  /** Returns the caller for an Authorization header, which is ignored without access control. */
  CompletableFuture<Caller> identify(String header) {
    if (!host.member().access().isEnabled()) {
      return CompletableFuture.completedFuture(Caller.ANONYMOUS);
    }
    AuthenticateRequest credentials = parse(header);
    String key = hash(credentials.toByteArray());
    CompletableFuture<String> login = login(key, credentials);
    return login.thenCompose(token -> {
      Optional<Caller> current =
          caller(token)
              .filter(
                  caller -> caller.identity().authRevision() >= host.member().access().revision());
      if (current.isPresent()) {
        return CompletableFuture.completedFuture(current.get());
      }
      forget(key, login);
      return login(key, credentials)
          .thenApply(fresh ->
              caller(fresh).orElseThrow(() -> new RefusedException(EtcdError.INVALID_AUTH_TOKEN)));
    });
  }

  private Optional<Caller> caller(String token) {
    MemberApi member = host.member();
    return member
        .tokens()
        .identify(token, member.access().revision())
        .map(identity -> new Caller(token, identity));
  }

  private CompletableFuture<String> login(String key, AuthenticateRequest credentials) {
    CompletableFuture<String> login = new CompletableFuture<>();
    CompletableFuture<String> known = remember(key, login);
    if (known != null) {
      return known;
    }
    var _ =
        LocalCall.run(host, AuthGrpc.getAuthenticateMethod(), credentials, "")
            .whenComplete((response, failure) -> {
              if (failure == null) {
                login.complete(response.getToken());
              } else {
                forget(key, login);
                login.completeExceptionally(failure);
              }
            });
    return login;
  }

  private synchronized @Nullable CompletableFuture<String> remember(
      String key, CompletableFuture<String> login) {
    if (tokens.size() > LOGINS_MAX) {
      tokens.keySet().remove(tokens.keySet().iterator().next());
    }
    return tokens.putIfAbsent(key, login);
  }

  private synchronized void forget(String key, CompletableFuture<String> login) {
    tokens.remove(key, login);
  }

  private static AuthenticateRequest parse(String header) {
    try {
      if (header.regionMatches(true, 0, BASIC, 0, BASIC.length())) {
        byte[] decoded = Base64.getDecoder().decode(header.substring(BASIC.length()).strip());
        String[] parts = new String(decoded, UTF_8).split(":", 2);
        if (parts.length == 2) {
          return AuthenticateRequest.newBuilder().setName(parts[0]).setPassword(parts[1]).build();
        }
      }
    } catch (IllegalArgumentException e) {
      // Refused below.
    }
    throw new RefusedException(EtcdError.USER_EMPTY);
  }

  private static String hash(byte[] credentials) {
    return Hashing.sha256().hashBytes(credentials).toString();
  }
}
