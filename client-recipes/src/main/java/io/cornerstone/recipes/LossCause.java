package io.cornerstone.recipes;

/** Why a {@link Hold} was lost. */
public enum LossCause {
  /**
   * The session ended, and its lease with it: it expired, was revoked, or the client was closed.
   * Also reported if the cluster has another history; see {@link Hold#lossDetail}.
   */
  SESSION_ENDED,

  /**
   * The key was deleted or replaced by another client. Also reported if the cluster has deleted the
   * key together with the lease, and this process sees the deletion before the end of its session.
   */
  KEY_DELETED,

  /**
   * The cluster does not allow this client to watch or read the key, so the hold cannot be
   * confirmed.
   */
  ACCESS_REFUSED
}
