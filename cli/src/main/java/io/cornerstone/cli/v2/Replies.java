package io.cornerstone.cli.v2;

import com.google.gson.JsonObject;
import io.cornerstone.cli.v2.tree.V2Error;
import io.cornerstone.cli.v2.tree.V2Exception;
import io.cornerstone.internal.environment.Completions;
import io.cornerstone.internal.text.Log;
import io.cornerstone.server.http.HttpCall;
import io.cornerstone.server.member.MemberApi;
import io.cornerstone.server.mvcc.ReadAllowance;
import io.cornerstone.server.refusal.RefusedException;
import java.util.Map;
import java.util.concurrent.CompletableFuture;

/** Sends responses with the headers and error formats of the v2 API. Thread-safe. */
final class Replies {
  static final String JSON = "application/json";
  static final String TEXT = "text/plain; charset=utf-8";

  /** The result of a handler that has responded already. */
  static final CompletableFuture<Void> SENT = CompletableFuture.allOf();

  private static final Log log = Log.of(Replies.class);
  private static final String CLUSTER_ID = "X-Etcd-Cluster-Id";
  private static final String INDEX = "X-Etcd-Index";

  private final MemberApi member;
  private final String clusterId;

  Replies(MemberApi member) {
    this.member = member;
    this.clusterId = Long.toHexString(member.header(0).getClusterId());
  }

  /** Returns the headers of a successful request for keys. */
  Map<String, String> headers(long index) {
    return Map.of(
        CLUSTER_ID,
        clusterId,
        INDEX,
        Long.toString(index),
        "X-Raft-Index",
        Long.toString(member.appliedIndex()),
        "X-Raft-Term",
        Long.toString(member.raftStatus().term()));
  }

  void json(HttpCall call, int status, JsonObject body) {
    call.respond(status, JSON, body + "\n", Map.of(CLUSTER_ID, clusterId));
  }

  void text(HttpCall call, int status, String body) {
    call.respond(status, TEXT, body, Map.of(CLUSTER_ID, clusterId));
  }

  /** Sends an error in the format of all endpoints except the keys. */
  void message(HttpCall call, int status, String message) {
    JsonObject body = new JsonObject();
    body.addProperty("message", message);
    json(call, status, body);
  }

  void fail(HttpCall call, Throwable failure) {
    V2Exception error = convert(Completions.unwrap(failure));
    if (call.path().startsWith(KeysRequest.ROOT)) {
      call.respond(
          error.error().status(),
          JSON,
          error.json() + "\n",
          Map.of(CLUSTER_ID, clusterId, INDEX, Long.toString(error.index())));
    } else {
      message(call, error.error().status(), String.valueOf(error.getMessage()));
    }
  }

  private static V2Exception convert(Throwable failure) {
    if (failure instanceof V2Exception known) {
      return known;
    }
    if (failure instanceof ReadAllowance.ExceededException) {
      return new V2Exception(V2Error.INTERNAL, String.valueOf(failure.getMessage()));
    }
    if (!(failure instanceof RefusedException refused)) {
      log.error("v2 request failed", failure);
      return new V2Exception(V2Error.INTERNAL, "internal error");
    }
    return switch (refused.error()) {
      case USER_EMPTY,
          USER_NOT_FOUND,
          AUTH_FAILED,
          NO_PASSWORD_USER,
          PERMISSION_DENIED,
          INVALID_AUTH_TOKEN,
          AUTH_OLD_REVISION ->
          new V2Exception(V2Error.UNAUTHORIZED, "Insufficient credentials");
      // Not 500, after which clients try the same request at the other members.
      case REQUEST_TOO_LARGE, TOO_MANY_OPS ->
          new V2Exception(V2Error.INVALID_FIELD, refused.error().message());
      default -> new V2Exception(V2Error.INTERNAL, refused.error().message());
    };
  }
}
