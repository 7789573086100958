package io.cornerstone.client.internal.watch;

import io.cornerstone.client.internal.retry.Failure;
import io.cornerstone.client.internal.transport.ConnectionCheck;
import io.cornerstone.protocol.EtcdError;
import io.cornerstone.protocol.wire.StatusResponse;
import java.util.EnumSet;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Asks the member of one stream for progress, so that quiet watchers keep up with compaction. It
 * first asks that member for its version, since the members of a cluster differ during an upgrade.
 * Runs on the client loop.
 */
final class ProgressRequests {
  private static final Pattern VERSION =
      Pattern.compile("([0-9]{1,4})\\.([0-9]{1,4})\\.([0-9]{1,4})");

  /** A stream outlives its token, so the question may carry one that has expired. */
  private static final Set<EtcdError> ACCESS_DENIED =
      EnumSet.of(
          EtcdError.PERMISSION_DENIED,
          EtcdError.INVALID_AUTH_TOKEN,
          EtcdError.AUTH_OLD_REVISION,
          EtcdError.USER_EMPTY);

  private enum Support {
    UNKNOWN,
    ASKING,
    SAFE,
    NONE
  }

  private final Runnable send;
  private Support support = Support.UNKNOWN;

  ProgressRequests(Runnable send) {
    this.send = send;
  }

  /**
   * Whether a server of this version answers in order with its events. Before etcd 3.4.25 and 3.5.8
   * the answer overtakes events, and before 3.4.31 and 3.5.13 it may be deferred.
   */
  static boolean areSafeOn(String version) {
    Matcher parts = VERSION.matcher(version);
    if (!parts.lookingAt()) {
      return false;
    }
    int major = Integer.parseInt(parts.group(1));
    int minor = Integer.parseInt(parts.group(2));
    int patch = Integer.parseInt(parts.group(3));
    if (major != 3) {
      return major > 3;
    }
    return minor > 5 || (minor == 5 && patch >= 13) || (minor == 4 && patch >= 31);
  }

  /** Sends a request, if that is safe. The member need not answer it. */
  void request(ConnectionCheck member) {
    if (support == Support.SAFE) {
      send.run();
    } else if (support == Support.UNKNOWN) {
      support = Support.ASKING;
      member.askStatus(this::answered);
    }
  }

  /** The stream has ended, so a late answer of its member must cause no request. */
  void close() {
    support = Support.NONE;
  }

  private void answered(@Nullable StatusResponse status, @Nullable Failure failure) {
    if (support != Support.ASKING) {
      return;
    }
    if (status != null) {
      support = areSafeOn(status.getVersion()) ? Support.SAFE : Support.NONE;
    } else if (failure != null && ACCESS_DENIED.contains(failure.error())) {
      support = Support.SAFE; // The old versions answer every caller.
    } else {
      support = Support.UNKNOWN;
    }
    if (support == Support.SAFE) {
      send.run();
    }
  }
}
