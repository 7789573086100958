package io.cornerstone.server.peer;

import io.cornerstone.server.peer.wire.PeerGrpc;
import io.cornerstone.server.version.Program;
import io.grpc.Context;
import io.grpc.Contexts;
import io.grpc.Metadata;
import io.grpc.ServerCall;
import io.grpc.ServerCallHandler;
import io.grpc.ServerInterceptor;
import io.grpc.Status;
import java.net.URI;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Identifies the cluster, sender and receiver in the headers of every peer call.
 *
 * <p>Calls meant for another cluster or member are refused, since a reused port or a copied data
 * directory must never mix two logs. Calls of removed members are refused with a distinct status,
 * which tells them about their removal. Calls between programs of which one is too old for the
 * cluster are refused, and so are calls between members of different restores.
 */
final class PeerHeaders implements ServerInterceptor {
  /** Context key for the id of the calling member. */
  static final Context.Key<Long> FROM = Context.key("cornerstone-from");

  /** Context key for the version of the caller's program. */
  static final Context.Key<Integer> VERSION =
      Context.keyWithDefault("cornerstone-version", Program.FIRST);

  /** Context key for the caller's request for {@link PeerFrames}; unset if it has made none. */
  static final Context.Key<FrameReceiver.Request> FRAMES = Context.key("cornerstone-frames");

  private static final String OTHER_CLUSTER = "this member belongs to cluster ";
  private static final String OTHER_MEMBER = "this is member ";
  private static final String STRANGER = "the sender is not a member of this cluster";

  private static final Metadata.Key<String> CLUSTER = key("cornerstone-cluster");
  private static final Metadata.Key<String> SENDER = key("cornerstone-from");
  private static final Metadata.Key<String> RECEIVER = key("cornerstone-to");
  private static final Metadata.Key<String> SENDER_URLS = key("cornerstone-from-urls");

  private static final String OPEN_TO_ALL = PeerGrpc.getIntroduceMethod().getFullMethodName();

  private final PeerIdentity self;
  private final PeerTable table;
  private final PeerHandler handler;

  PeerHeaders(PeerIdentity self, PeerTable table, PeerHandler handler) {
    this.self = self;
    this.table = table;
    this.handler = handler;
  }

  /** Status that tells a removed member about its removal. */
  static Status removal(long member) {
    return Status.PERMISSION_DENIED.withDescription(
        "member " + Long.toHexString(member) + " has been removed from the cluster");
  }

  static boolean isRemoval(Status status) {
    return status.getCode() == Status.Code.PERMISSION_DENIED;
  }

  Metadata to(long member) {
    final int version = self.versions().cluster();
    final Metadata headers = VersionHeaders.of(self.versions().program().version(), version);
    headers.put(CLUSTER, Long.toHexString(self.clusterId()));
    headers.put(SENDER, Long.toHexString(self.memberId()));
    headers.put(RECEIVER, Long.toHexString(member));
    handler.restoreMark().ifPresent(mark -> headers.put(RestoreHeader.KEY, mark));
    if (!table.ownUrls().isEmpty()) {
      headers.put(SENDER_URLS, String.join(",", table.ownUrls()));
    }
    return headers;
  }

  @Override
  public <ReqT, RespT> ServerCall.Listener<ReqT> interceptCall(
      ServerCall<ReqT, RespT> call, Metadata headers, ServerCallHandler<ReqT, RespT> next) {
    final boolean isOpenToAll = call.getMethodDescriptor().getFullMethodName().equals(OPEN_TO_ALL);
    final Status refusal =
        isOpenToAll ? VersionHeaders.refusal(headers, self.versions()) : refusal(headers);
    if (refusal != null) {
      call.close(refusal, new Metadata());
      return new ServerCall.Listener<>() {};
    }
    if (isOpenToAll) {
      return next.startCall(call, headers);
    }
    final long from = id(headers, SENDER);
    final int version = VersionHeaders.program(headers);
    self.versions().peerRuns(from, version);
    self.versions().clusterHas(VersionHeaders.cluster(headers));
    final FrameReceiver.Request frames = FrameReceiver.Request.of(call.getAttributes(), headers);
    return Contexts.interceptCall(
        Context.current()
            .withValues(FROM, from, VERSION, version, FRAMES, frames)
            .withValue(RestoreHeader.CALLER, headers.get(RestoreHeader.KEY)),
        call,
        headers,
        next);
  }

  private @Nullable Status refusal(Metadata headers) {
    if (id(headers, CLUSTER) != self.clusterId()) {
      return mismatch(OTHER_CLUSTER + Long.toHexString(self.clusterId()));
    }
    if (id(headers, RECEIVER) != self.memberId()) {
      return mismatch(OTHER_MEMBER + Long.toHexString(self.memberId()));
    }
    final Status otherRestore =
        RestoreHeader.refusal(headers.get(RestoreHeader.KEY), handler.restoreMark());
    if (otherRestore != null) {
      return otherRestore; // A removal in this history says nothing about a member of another one.
    }
    final long sender = id(headers, SENDER);
    final Status tooOld = VersionHeaders.refusal(headers, self.versions());
    return switch (table.standing(sender)) {
      case MEMBER -> {
        if (handler.followsAnnouncedUrls()) {
          table.follow(sender, urls(headers));
        }
        yield tooOld;
      }
      case REMOVED -> removal(sender);
      case STRANGER ->
          tooOld != null || (sender != 0 && table.meet(sender, urls(headers)))
              ? tooOld
              : mismatch(STRANGER);
    };
  }

  private static Status mismatch(String reason) {
    return Status.FAILED_PRECONDITION.withDescription(reason);
  }

  /**
   * Parses the URLs at which the sender can be reached. Empty if the header is missing or
   * malformed.
   */
  private static List<URI> urls(Metadata headers) {
    final String text = headers.get(SENDER_URLS);
    if (text == null) {
      return List.of();
    }
    try {
      return Arrays.stream(text.split(",", -1))
          .map(URI::create)
          .filter(SocketFiles::isReachable)
          .toList();
    } catch (IllegalArgumentException e) {
      return List.of();
    }
  }

  /**
   * Parses a member or cluster id. Returns 0, which is never a valid id, if the header is missing
   * or malformed.
   */
  private static long id(Metadata headers, Metadata.Key<String> key) {
    final String text = headers.get(key);
    try {
      return text == null ? 0 : Long.parseUnsignedLong(text, 16);
    } catch (NumberFormatException e) {
      return 0;
    }
  }

  static Metadata.Key<String> key(String name) {
    return Metadata.Key.of(name, Metadata.ASCII_STRING_MARSHALLER);
  }

  /** Whether a refusal says that the two sides disagree on who is at an address. */
  static boolean isMismatch(String reason) {
    return reason.startsWith(OTHER_CLUSTER)
        || reason.startsWith(OTHER_MEMBER)
        || reason.equals(STRANGER);
  }
}
