package io.cornerstone.cli.ctl.run;

import io.cornerstone.client.Client;
import io.cornerstone.client.Diagnosis;
import io.cornerstone.client.EtcdException;
import io.cornerstone.client.maintenance.Maintenance;
import io.cornerstone.client.maintenance.StatusResult;
import io.cornerstone.protocol.EtcdError;
import io.cornerstone.protocol.StatusCode;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;

/**
 * Finds out whether a request has timed out because the cluster has no quorum.
 *
 * <p>A member without a leader keeps a request for longer than a command waits, so the error does
 * not name that cause. The member still tells its status. A login needs a quorum, though, so the
 * status cannot be read with {@code --user}.
 */
final class QuorumCheck {
  private static final Duration STATUS_TIMEOUT = Duration.ofSeconds(1);

  /** The errors of a server whose own deadline has come before that of the command. */
  private static final Set<EtcdError> SERVER_TIMEOUTS =
      Set.of(
          EtcdError.TIMEOUT,
          EtcdError.TIMEOUT_DUE_TO_LEADER_FAIL,
          EtcdError.TIMEOUT_DUE_TO_CONNECTION_LOST);

  private QuorumCheck() {}

  /** Returns whether a request has failed at a deadline. */
  static boolean isTimeout(EtcdException failure) {
    return failure.code() == StatusCode.DEADLINE_EXCEEDED
        || failure
            .error()
            .map(SERVER_TIMEOUTS::contains)
            .orElse(failure.code() == StatusCode.UNAVAILABLE);
  }

  /** Asks all endpoints at once, and returns a line for the user unless one has a leader. */
  static Optional<String> hint(Client client) {
    Maintenance calls = client.maintenance().withTimeout(STATUS_TIMEOUT);
    List<CompletableFuture<Optional<StatusResult>>> answers =
        client.diagnose().join().endpoints().stream()
            .map(Diagnosis.Endpoint::address)
            .map(address -> calls.status(address).handle((one, e) -> Optional.ofNullable(one)))
            .toList();
    return hint(answers.stream().flatMap(answer -> answer.join().stream()).toList());
  }

  private static Optional<String> hint(List<StatusResult> statuses) {
    // A learner of etcd names its last leader for ever.
    if (statuses.stream().anyMatch(status -> status.leaderId() != 0 && !status.isLearner())) {
      return Optional.empty();
    }
    if (statuses.stream().anyMatch(status -> status.leaderId() == 0)) {
      return Optional.of(
          "The endpoints that answer have no leader: the cluster has lost its quorum, or they are"
              + " cut off from it. More than half of the voters must run and reach each other.");
    }
    return Optional.of(
        "The status of the voters could not be read either. If the endpoints are right and"
            + " reachable, the cluster may have lost its quorum.");
  }
}
