package io.cornerstone.server.version;

import io.cornerstone.protocol.EtcdError;

/** A command was not proposed, because the cluster cannot rise to the version that it needs. */
public final class NotCapableException extends RuntimeException {
  private static final long serialVersionUID = 1;

  NotCapableException(int needed, String reason) {
    super(
        "%s: the request needs version %d on all members, but %s"
            .formatted(EtcdError.NOT_CAPABLE.message(), needed, reason),
        null,
        false,
        false);
  }
}
