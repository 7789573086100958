package io.cornerstone.cli.proxy.upstream;

import io.grpc.Metadata;
import org.jspecify.annotations.Nullable;

/**
 * The metadata of a call that changes the answers of a member. Only equal callers share a stream or
 * a cached answer.
 *
 * @param token null if the client has not logged in
 * @param needsLeader whether the call must fail if the member has no leader
 */
public record Caller(@Nullable String token, boolean needsLeader) {
  private static final Metadata.Key<String> TOKEN = key("token");
  private static final Metadata.Key<String> AUTHORIZATION = key("authorization");
  private static final Metadata.Key<String> HAS_LEADER = key("hasleader");

  /** Reads the metadata by the rules of a member: the first token counts. */
  public static Caller of(Metadata headers) {
    Iterable<String> tokens = headers.getAll(headers.containsKey(TOKEN) ? TOKEN : AUTHORIZATION);
    return new Caller(
        tokens == null ? null : tokens.iterator().next(), "true".equals(headers.get(HAS_LEADER)));
  }

  /** Returns the metadata for a call of this caller. */
  public Metadata headers() {
    Metadata headers = new Metadata();
    if (token != null) {
      headers.put(TOKEN, token);
    }
    if (needsLeader) {
      headers.put(HAS_LEADER, "true");
    }
    return headers;
  }

  /** Returns a text without the token. */
  @Override
  public String toString() {
    return "Caller[needsLeader=" + needsLeader + "]";
  }

  private static Metadata.Key<String> key(String name) {
    return Metadata.Key.of(name, Metadata.ASCII_STRING_MARSHALLER);
  }
}
