package io.cornerstone.server.datadir;

import java.io.IOException;

/** The peers know that an id has served or was removed, so a new directory must never use it. */
public final class RefusedIdException extends IOException {
  private static final long serialVersionUID = 1;

  private final long clusterId;
  private final long memberId;

  public RefusedIdException(long clusterId, long memberId, String message) {
    super(message);
    this.clusterId = clusterId;
    this.memberId = memberId;
  }

  long clusterId() {
    return clusterId;
  }

  long memberId() {
    return memberId;
  }
}
