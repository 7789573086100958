package io.cornerstone.server.raft;

/** The outcome of a call to {@link RaftCore#propose} or {@link RaftCore#proposeConfig}. */
public enum ProposalStatus {
  /** Appended to this leader's log. */
  APPENDED,
  /** Forwarded to the leader; the message may get lost. */
  FORWARDED,
  /** No leader is known, or a leadership transfer is running. The proposal was dropped. */
  NO_LEADER,
  /** Another configuration change is in progress. Retry once it is applied here. */
  CONFIG_PENDING,
  /** Too many bytes are waiting to be applied. The proposal was dropped. */
  TOO_MANY
}
