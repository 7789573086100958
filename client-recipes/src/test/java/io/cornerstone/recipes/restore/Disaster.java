package io.cornerstone.recipes.restore;

/** What happens to the data of a cluster. */
enum Disaster {
  /** It is restored from a backup, with the revision of that. */
  RESTORE,
  /** It is restored with a raised revision and the compaction mark. */
  RAISED_RESTORE,
  /** It is lost. */
  WIPE;

  static final long INCREASE = 1_000_000;

  long revisionIncrease() {
    return this == RAISED_RESTORE ? INCREASE : 0;
  }
}
