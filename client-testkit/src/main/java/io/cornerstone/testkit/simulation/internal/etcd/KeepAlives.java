package io.cornerstone.testkit.simulation.internal.etcd;

import io.cornerstone.protocol.wire.LeaseKeepAliveResponse;
import io.cornerstone.protocol.wire.LeaseRevokeRequest;
import io.cornerstone.server.apply.CommandKind;
import io.cornerstone.server.auth.Identity;
import io.cornerstone.server.member.MemberApi;
import java.io.IOException;

/** The differences of one stream of keep-alives. */
final class KeepAlives implements Rewrite {
  /** If sessions end early, the member revokes the lease after one of so many renewals. */
  private static final int RENEWALS_PER_END = 8;

  private final Imitation imitation;
  private final MemberApi member;

  KeepAlives(Imitation imitation, MemberApi member) {
    this.imitation = imitation;
    this.member = member;
  }

  @Override
  public byte[] response(byte[] message) throws IOException {
    final LeaseKeepAliveResponse response = LeaseKeepAliveResponse.parseFrom(message);
    if (response.getTTL() == 0 && imitation.shows(Difference.KEEP_ALIVES_OF_THE_PROXY)) {
      return response.toBuilder().setTTL(-1).build().toByteArray();
    }
    if (response.getTTL() > 0
        && imitation.shows(Difference.SESSIONS_END_EARLY)
        && imitation.random().nextInt(RENEWALS_PER_END) == 0) {
      final var revoke = LeaseRevokeRequest.newBuilder().setID(response.getID()).build();
      var _ = member.propose(CommandKind.LEASE_REVOKE, revoke, Identity.SERVER);
    }
    return message;
  }
}
