package io.cornerstone.server.peer;

import com.google.protobuf.ByteString;
import com.google.protobuf.InvalidProtocolBufferException;
import io.cornerstone.protocol.wire.Member;
import io.cornerstone.server.peer.wire.Introduction;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;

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
