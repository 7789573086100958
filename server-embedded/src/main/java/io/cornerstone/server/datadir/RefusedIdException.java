package io.cornerstone.server.datadir;

import io.cornerstone.server.env.RefusedStartException;
import io.cornerstone.server.env.SettingNames;
import java.util.function.Function;

/** The peers know that an id has served or was removed, so a new directory must never use it. */
public final class RefusedIdException extends RefusedStartException {
  private static final long serialVersionUID = 1;

  private final long clusterId;
  private final long memberId;

  public RefusedIdException(long clusterId, long memberId, Function<SettingNames, String> text) {
    super(text);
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
