package io.cornerstone.server.autopilot;

import java.util.List;

/**
 * The value that forming agrees on.
 *
 * @param founders the first voters; empty if the cluster was not formed by its instances
 */
public record Charter(long clusterId, List<Seat> founders) {
  /** No cluster. */
  public static final Charter NONE = new Charter(0, List.of());

  public Charter {
    founders = List.copyOf(founders);
  }

  public boolean exists() {
    return clusterId != 0;
  }
}
