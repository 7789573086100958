package io.cornerstone.server.membership;

import io.cornerstone.protocol.wire.MemberAddResponse;
import io.cornerstone.protocol.wire.MemberPromoteResponse;
import io.cornerstone.protocol.wire.MemberRemoveResponse;
import io.cornerstone.protocol.wire.MemberUpdateResponse;
import io.cornerstone.server.auth.Identity;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/**
 * Changes the members of the cluster. Any thread; nothing blocks. Responses have no header, and
 * arrive when the change is in effect on this member. Refused changes fail with {@link
 * io.cornerstone.server.refusal.RefusedException}.
 */
public interface MembershipApi {
  /**
   * Adds a member, which is started afterwards.
   *
   * @param peerUrls well formed and sorted
   */
  CompletableFuture<MemberAddResponse> add(
      List<String> peerUrls, boolean isLearner, Identity identity);

  /** Removes a member permanently. It then stops by itself. */
  CompletableFuture<MemberRemoveResponse> remove(long memberId, Identity identity);

  /** Changes the peer URLs of a member. */
  CompletableFuture<MemberUpdateResponse> update(
      long memberId, List<String> peerUrls, Identity identity);

  /** Promotes a learner to voter. The leader refuses it unless the learner has caught up. */
  CompletableFuture<MemberPromoteResponse> promote(long memberId, Identity identity);
}
