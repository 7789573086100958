package io.cornerstone.server.peer;

import com.google.protobuf.ByteString;
import com.google.protobuf.InvalidProtocolBufferException;
import io.cornerstone.protocol.Member;
import io.cornerstone.server.peer.wire.IntroduceCall;
import io.cornerstone.server.peer.wire.Introduction;
import io.cornerstone.server.peer.wire.PeerGrpc;
import io.cornerstone.server.version.Program;
import io.grpc.ManagedChannel;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.grpc.stub.MetadataUtils;
import java.io.IOException;
import java.net.URI;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;

/**
 * Description of the cluster for a member that is about to join.
 *
 * @param members current members, as applied by the answering member
 * @param founders initial members at the start of the cluster's log; empty if the log starts with a
 *     snapshot
 */
public record ClusterIntroduction(long clusterId, List<Member> members, List<Member> founders) {
  public ClusterIntroduction {
    members = List.copyOf(members);
    founders = List.copyOf(founders);
  }

  /** Queries the member at {@code peerUrl} with the version of this program. Blocks. */
  static ClusterIntroduction ask(EventLoops loops, URI peerUrl, Duration timeout)
      throws IOException {
    return ask(loops, peerUrl, Program.CURRENT, timeout);
  }

  /**
   * Queries the member at {@code peerUrl}. Blocks.
   *
   * @throws IOException if the member does not answer in time, the answer is malformed, or the
   *     program is too old for the cluster
   */
  public static ClusterIntroduction ask(
      EventLoops loops, URI peerUrl, Program program, Duration timeout) throws IOException {
    final ManagedChannel channel = loops.channel(peerUrl, timeout).build();
    try {
      return decode(
          PeerGrpc.newBlockingStub(channel)
              .withInterceptors(
                  MetadataUtils.newAttachHeadersInterceptor(
                      VersionHeaders.of(program.version(), Program.FIRST)))
              .withDeadlineAfter(timeout.toNanos(), TimeUnit.NANOSECONDS)
              .introduce(IntroduceCall.getDefaultInstance()));
    } catch (StatusRuntimeException e) {
      if (e.getStatus().getCode() == Status.Code.FAILED_PRECONDITION) {
        throw new IOException(peerUrl + " refused: " + e.getStatus().getDescription(), e);
      }
      throw new IOException(peerUrl + " did not answer: " + e.getStatus().getCode(), e);
    } finally {
      channel.shutdownNow();
    }
  }

  Introduction encode() {
    final Introduction.Builder wire = Introduction.newBuilder().setClusterId(clusterId);
    members.forEach(member -> wire.addMembers(member.toByteString()));
    founders.forEach(founder -> wire.addFounders(founder.toByteString()));
    return wire.build();
  }

  static ClusterIntroduction decode(Introduction wire) throws IOException {
    return new ClusterIntroduction(
        wire.getClusterId(), decode(wire.getMembersList()), decode(wire.getFoundersList()));
  }

  private static List<Member> decode(List<ByteString> encoded) throws IOException {
    final List<Member> members = new ArrayList<>();
    for (ByteString bytes : encoded) {
      try {
        members.add(Member.parseFrom(bytes));
      } catch (InvalidProtocolBufferException e) {
        throw new IOException("malformed member", e);
      }
    }
    return members;
  }
}
