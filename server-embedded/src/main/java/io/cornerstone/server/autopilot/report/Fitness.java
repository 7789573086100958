package io.cornerstone.server.autopilot.report;

/** Whether an instance gets its work done on its disk. The order is part of the wire format. */
public enum Fitness {
  /** The instance works. */
  FIT,

  /**
   * An entry has waited too long for its member's disk or for being applied, while a majority of
   * other voters is much quicker. So no instance reports this if all disks are slow.
   */
  STALLED,

  /**
   * The instance's member was lately removed because of a stall. As a voter, it would probably be
   * no better than the stalled one that it replaces.
   */
  ON_PROBATION
}
