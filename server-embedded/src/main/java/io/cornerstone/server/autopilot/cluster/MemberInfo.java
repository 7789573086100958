package io.cornerstone.server.autopilot.cluster;

import java.util.List;

/** A member as the cluster has registered it. */
public record MemberInfo(
    long id, String name, List<String> peerUrls, List<String> clientUrls, boolean isLearner) {
  public MemberInfo {
    peerUrls = List.copyOf(peerUrls);
    clientUrls = List.copyOf(clientUrls);
  }

  public static boolean contains(List<MemberInfo> members, long id) {
    return members.stream().anyMatch(member -> member.id() == id);
  }

  public static List<MemberInfo> voters(List<MemberInfo> members) {
    return members.stream().filter(member -> !member.isLearner()).toList();
  }
}
