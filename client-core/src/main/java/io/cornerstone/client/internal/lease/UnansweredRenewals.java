package io.cornerstone.client.internal.lease;

import io.cornerstone.client.ClientConfig;
import io.cornerstone.client.internal.transport.CallSpec;
import io.cornerstone.client.internal.transport.Transport;
import io.cornerstone.internal.text.Log;
import io.cornerstone.protocol.wire.ClusterGrpc;
import io.cornerstone.protocol.wire.MemberListRequest;
import java.util.Optional;

/**
 * Names the cause if a client with a login gets no answer to its keep-alives from etcd's gRPC
 * proxy. That proxy renews leases without a token, and does not pass on the refusal of the member.
 * Its member list, unlike that of a member, has no header. Runs on the client loop.
 */
final class UnansweredRenewals {
  private static final Log LOG = Log.of(UnansweredRenewals.class);
  private static final String CAUSE =
      "etcd's gRPC proxy renews leases without a login, which a cluster with access control"
          + " refuses; connect to the members, or through cornerstone grpc-proxy";

  private final Transport transport;
  private boolean hasAsked;
  private volatile boolean isProxy;

  UnansweredRenewals(Transport transport) {
    this.transport = transport;
  }

  /** Looks for the cause, once. Call it when a keep-alive is overdue and none was ever answered. */
  void investigate() {
    ClientConfig config = transport.config();
    if (hasAsked || (config.credentials().isEmpty() && config.tokenSupplier().isEmpty())) {
      return;
    }
    hasAsked = true;
    var _ =
        transport
            .callOnLoop(
                CallSpec.read(ClusterGrpc.getMemberListMethod(), list -> !list.hasHeader()),
                MemberListRequest.getDefaultInstance(),
                config.callTimeout())
            .thenAccept(found -> {
              isProxy = found;
              if (found) {
                LOG.warn("no keep-alive is answered, so all sessions will end: {}", CAUSE);
              }
            });
  }

  /** The cause, if it was found. */
  Optional<String> cause() {
    return isProxy ? Optional.of(CAUSE) : Optional.empty();
  }
}
