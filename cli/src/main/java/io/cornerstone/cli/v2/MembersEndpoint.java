package io.cornerstone.cli.v2;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.gson.JsonArray;
import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import com.google.gson.JsonParseException;
import com.google.gson.JsonParser;
import io.cornerstone.cli.v2.tree.V2Error;
import io.cornerstone.cli.v2.tree.V2Exception;
import io.cornerstone.internal.environment.Completions;
import io.cornerstone.protocol.EtcdError;
import io.cornerstone.protocol.wire.ClusterGrpc;
import io.cornerstone.protocol.wire.Member;
import io.cornerstone.protocol.wire.MemberAddRequest;
import io.cornerstone.protocol.wire.MemberRemoveRequest;
import io.cornerstone.protocol.wire.MemberUpdateRequest;
import io.cornerstone.server.http.HttpCall;
import io.cornerstone.server.http.HttpExtension;
import io.cornerstone.server.member.MemberApi;
import io.cornerstone.server.membership.PeerUrlCheck;
import io.cornerstone.server.refusal.RefusedException;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;

/** Serves {@code /v2/members} and {@code /v2/machines}. Changes are calls of the v3 API. */
final class MembersEndpoint {
  static final String ROOT = "/v2/members";

  private static final int BODY_BYTES_MAX = 64 << 10;

  private final HttpExtension.Host host;
  private final MemberApi member;
  private final Replies replies;

  MembersEndpoint(HttpExtension.Host host) {
    this.host = host;
    this.member = host.member();
    this.replies = new Replies(member);
  }

  void machines(HttpCall call) {
    replies.text(
        call,
        200,
        member.members().stream()
            .flatMap(one -> one.getClientURLsList().stream())
            .sorted()
            .collect(Collectors.joining(", ")));
  }

  CompletableFuture<?> handle(HttpCall call, Caller caller) {
    String id = call.path().substring(ROOT.length()).replaceFirst("^/", "");
    String method = call.method();
    if (method.equals("GET")) {
      get(call, id);
    } else if (!method.equals("POST") && id.isEmpty()) {
      replies.text(call, 405, "Method Not Allowed\n");
    } else if (!method.equals("POST") && !id.matches("\\p{XDigit}{1,16}")) {
      replies.message(call, 404, "No such member: " + id);
    } else if (!method.equals("DELETE") && !call.mediaType().equals(Replies.JSON)) {
      replies.message(
          call, 415, "Bad Content-Type " + call.mediaType() + ", accept application/json");
    } else {
      return change(call, id, caller.token())
          .handle((done, failure) -> {
            if (failure != null) {
              fail(call, id, Completions.unwrap(failure));
            }
            return true;
          });
    }
    return Replies.SENT;
  }

  private void get(HttpCall call, String id) {
    if (id.isEmpty()) {
      JsonArray members = new JsonArray();
      member.members().forEach(one -> members.add(json(one)));
      JsonObject body = new JsonObject();
      body.add("members", members);
      replies.json(call, 200, body);
    } else if (id.equals("leader")) {
      long leader = member.raftStatus().leader();
      member.members().stream()
          .filter(one -> one.getID() == leader)
          .findAny()
          .ifPresentOrElse(
              one -> replies.json(call, 200, json(one)),
              () -> replies.message(call, 503, "During election"));
    } else {
      replies.message(call, 404, "Not found");
    }
  }

  private CompletableFuture<Void> change(HttpCall call, String id, String token) {
    if (call.method().equals("POST")) {
      MemberAddRequest add = MemberAddRequest.newBuilder().addAllPeerURLs(peerUrls(call)).build();
      return LocalCall.run(host, ClusterGrpc.getMemberAddMethod(), add, token)
          .thenAccept(added -> replies.json(call, 201, json(added.getMember())));
    }
    long memberId = Long.parseUnsignedLong(id, 16);
    CompletableFuture<?> changed =
        call.method().equals("PUT")
            ? LocalCall.run(
                host,
                ClusterGrpc.getMemberUpdateMethod(),
                MemberUpdateRequest.newBuilder()
                    .setID(memberId)
                    .addAllPeerURLs(peerUrls(call))
                    .build(),
                token)
            : LocalCall.run(
                host,
                ClusterGrpc.getMemberRemoveMethod(),
                MemberRemoveRequest.newBuilder().setID(memberId).build(),
                token);
    return changed.thenRun(() -> replies.text(call, 204, ""));
  }

  private void fail(HttpCall call, String id, Throwable failure) {
    EtcdError error = failure instanceof RefusedException refused ? refused.error() : null;
    if (error == EtcdError.MEMBER_NOT_FOUND) {
      replies.message(call, 404, "No such member: " + id);
    } else if (error == EtcdError.PEER_URL_EXIST || error == EtcdError.MEMBER_EXIST) {
      replies.message(call, 409, "membership: peerURL exists");
    } else {
      replies.fail(call, failure);
    }
  }

  private static List<String> peerUrls(HttpCall call) {
    try {
      if (call.body().length <= BODY_BYTES_MAX
          && JsonParser.parseString(new String(call.body(), UTF_8)) instanceof JsonObject body) {
        for (String name : body.keySet()) {
          if (name.equalsIgnoreCase("peerURLs")
              && body.get(name) instanceof JsonArray urls
              && urls.asList().stream().allMatch(JsonElement::isJsonPrimitive)) {
            return PeerUrlCheck.check(
                urls.asList().stream().map(JsonElement::getAsString).toList());
          }
        }
      }
    } catch (JsonParseException | RefusedException e) {
      // Refused below.
    }
    throw new V2Exception(
        V2Error.INVALID_FIELD, "peerURLs must be a list of URLs with scheme, host and port");
  }

  private static JsonObject json(Member member) {
    JsonObject json = new JsonObject();
    json.addProperty("id", Long.toHexString(member.getID()));
    json.addProperty("name", member.getName());
    json.add("peerURLs", array(member.getPeerURLsList()));
    json.add("clientURLs", array(member.getClientURLsList()));
    return json;
  }

  private static JsonArray array(List<String> texts) {
    JsonArray array = new JsonArray();
    texts.forEach(array::add);
    return array;
  }
}
