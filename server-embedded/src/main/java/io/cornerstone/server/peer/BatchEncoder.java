package io.cornerstone.server.peer;

import io.cornerstone.server.peer.wire.Append;
import io.cornerstone.server.peer.wire.AppendNo;
import io.cornerstone.server.peer.wire.AppendYes;
import io.cornerstone.server.peer.wire.Beat;
import io.cornerstone.server.peer.wire.BeatAnswer;
import io.cornerstone.server.peer.wire.Forward;
import io.cornerstone.server.peer.wire.Handover;
import io.cornerstone.server.peer.wire.LogEntry;
import io.cornerstone.server.peer.wire.PeerBatch;
import io.cornerstone.server.peer.wire.PeerMessage;
import io.cornerstone.server.peer.wire.Position;
import io.cornerstone.server.peer.wire.ReadAnswer;
import io.cornerstone.server.peer.wire.ReadAsk;
import io.cornerstone.server.peer.wire.VoteAnswer;
import io.cornerstone.server.peer.wire.VoteCall;
import io.cornerstone.server.raft.Entry;
import io.cornerstone.server.raft.LogPosition;
import io.cornerstone.server.raft.Message;
import java.nio.ByteBuffer;
import java.util.List;

/**
 * Encodes Raft messages as a {@link PeerBatch}, in one pass and one array. The bytes are those that
 * the generated classes would produce; only their field numbers are used. Fields are written in
 * reverse order, see {@link WireWriter}.
 */
final class BatchEncoder {
  /** The most that a message needs beside its entries and commands. */
  private static final int MESSAGE_BYTES_MAX = 64;

  /** The most that an entry or a command needs beside its data. */
  private static final int ELEMENT_BYTES_MAX = 36;

  private final WireWriter out;

  private BatchEncoder(int bytesMax) {
    this.out = new WireWriter(bytesMax);
  }

  static ByteBuffer encode(List<Message> messages) {
    long bytesMax = 0;
    for (Message message : messages) {
      bytesMax +=
          MESSAGE_BYTES_MAX + MessageSize.content(message, ELEMENT_BYTES_MAX, ELEMENT_BYTES_MAX);
    }
    final BatchEncoder encoder = new BatchEncoder(Math.toIntExact(bytesMax));
    for (int i = messages.size() - 1; i >= 0; i--) {
      encoder.message(messages.get(i));
    }
    return encoder.out.written();
  }

  /**
   * The frequent types come first, since the cases are tried in order. Each {@code fields} method
   * writes the fields of a message, and returns its field number in a {@link PeerMessage}.
   */
  private void message(Message message) {
    final int end = out.mark();
    switch (message) {
      case Message.AppendRequest m -> out.embed(fields(m), end);
      case Message.AppendAccepted m -> out.embed(fields(m), end);
      case Message.Heartbeat m -> out.embed(fields(m), end);
      case Message.HeartbeatResponse m -> out.embed(fields(m), end);
      case Message.ForwardedProposals m -> out.embed(fields(m), end);
      case Message.ReadIndexRequest m -> out.embed(fields(m), end);
      case Message.ReadIndexResponse m -> out.embed(fields(m), end);
      case Message.AppendRejected m -> out.embed(fields(m), end);
      case Message.PreVoteRequest m -> out.embed(fields(m), end);
      case Message.PreVoteResponse m -> out.embed(fields(m), end);
      case Message.VoteRequest m -> out.embed(fields(m), end);
      case Message.VoteResponse m -> out.embed(fields(m), end);
      case Message.TimeoutNow m -> out.embed(fields(m), end);
      case Message.ForwardedConfig m ->
          out.bytes(PeerMessage.FORWARDED_CONFIG_FIELD_NUMBER, m.command());
      case Message.InstallSnapshot _ ->
          throw new IllegalArgumentException("InstallSnapshot is not sent as a peer message");
    }
    out.embed(PeerBatch.MESSAGES_FIELD_NUMBER, end);
  }

  private int fields(Message.AppendRequest m) {
    out.number(Append.COMMIT_INDEX_FIELD_NUMBER, m.commitIndex());
    for (int i = m.entries().size() - 1; i >= 0; i--) {
      entry(m.entries().get(i));
    }
    position(Append.PREVIOUS_FIELD_NUMBER, m.previous());
    out.number(Append.TERM_FIELD_NUMBER, m.term());
    return PeerMessage.APPEND_REQUEST_FIELD_NUMBER;
  }

  private int fields(Message.AppendAccepted m) {
    out.number(AppendYes.MATCH_INDEX_FIELD_NUMBER, m.matchIndex());
    out.number(AppendYes.TERM_FIELD_NUMBER, m.term());
    return PeerMessage.APPEND_ACCEPTED_FIELD_NUMBER;
  }

  private int fields(Message.Heartbeat m) {
    out.number(Beat.ROUND_FIELD_NUMBER, m.round());
    out.number(Beat.COMMIT_INDEX_FIELD_NUMBER, m.commitIndex());
    out.number(Beat.TERM_FIELD_NUMBER, m.term());
    return PeerMessage.HEARTBEAT_FIELD_NUMBER;
  }

  private int fields(Message.HeartbeatResponse m) {
    out.number(BeatAnswer.ROUND_FIELD_NUMBER, m.round());
    out.number(BeatAnswer.TERM_FIELD_NUMBER, m.term());
    return PeerMessage.HEARTBEAT_RESPONSE_FIELD_NUMBER;
  }

  private int fields(Message.ForwardedProposals m) {
    for (int i = m.commands().size() - 1; i >= 0; i--) {
      out.bytes(Forward.COMMANDS_FIELD_NUMBER, m.commands().get(i));
    }
    return PeerMessage.FORWARDED_PROPOSALS_FIELD_NUMBER;
  }

  private int fields(Message.ReadIndexRequest m) {
    out.number(ReadAsk.CONTEXT_FIELD_NUMBER, m.context());
    return PeerMessage.READ_INDEX_REQUEST_FIELD_NUMBER;
  }

  private int fields(Message.ReadIndexResponse m) {
    out.number(ReadAnswer.INDEX_FIELD_NUMBER, m.index());
    out.number(ReadAnswer.CONTEXT_FIELD_NUMBER, m.context());
    out.number(ReadAnswer.TERM_FIELD_NUMBER, m.term());
    return PeerMessage.READ_INDEX_RESPONSE_FIELD_NUMBER;
  }

  private int fields(Message.AppendRejected m) {
    position(AppendNo.HINT_FIELD_NUMBER, m.hint());
    out.number(AppendNo.PREVIOUS_INDEX_FIELD_NUMBER, m.previousIndex());
    out.number(AppendNo.TERM_FIELD_NUMBER, m.term());
    return PeerMessage.APPEND_REJECTED_FIELD_NUMBER;
  }

  private int fields(Message.PreVoteRequest m) {
    position(VoteCall.LAST_FIELD_NUMBER, m.last());
    out.number(VoteCall.TERM_FIELD_NUMBER, m.term());
    return PeerMessage.PRE_VOTE_REQUEST_FIELD_NUMBER;
  }

  private int fields(Message.PreVoteResponse m) {
    position(VoteAnswer.COMMITTED_FIELD_NUMBER, m.committed());
    out.flag(VoteAnswer.GRANTED_FIELD_NUMBER, m.granted());
    out.number(VoteAnswer.TERM_FIELD_NUMBER, m.term());
    return PeerMessage.PRE_VOTE_RESPONSE_FIELD_NUMBER;
  }

  private int fields(Message.VoteRequest m) {
    out.flag(VoteCall.TRANSFER_FIELD_NUMBER, m.isTransfer());
    position(VoteCall.LAST_FIELD_NUMBER, m.last());
    out.number(VoteCall.TERM_FIELD_NUMBER, m.term());
    return PeerMessage.VOTE_REQUEST_FIELD_NUMBER;
  }

  private int fields(Message.VoteResponse m) {
    out.flag(VoteAnswer.GRANTED_FIELD_NUMBER, m.granted());
    out.number(VoteAnswer.TERM_FIELD_NUMBER, m.term());
    return PeerMessage.VOTE_RESPONSE_FIELD_NUMBER;
  }

  private int fields(Message.TimeoutNow m) {
    out.number(Handover.TERM_FIELD_NUMBER, m.term());
    return PeerMessage.TIMEOUT_NOW_FIELD_NUMBER;
  }

  private void entry(Entry entry) {
    final int end = out.mark();
    if (!entry.data().isEmpty()) {
      out.bytes(LogEntry.DATA_FIELD_NUMBER, entry.data());
    }
    out.number(LogEntry.TYPE_FIELD_NUMBER, entry.type().ordinal());
    out.number(LogEntry.INDEX_FIELD_NUMBER, entry.index());
    out.number(LogEntry.TERM_FIELD_NUMBER, entry.term());
    out.embed(Append.ENTRIES_FIELD_NUMBER, end);
  }

  private void position(int field, LogPosition position) {
    final int end = out.mark();
    out.number(Position.INDEX_FIELD_NUMBER, position.index());
    out.number(Position.TERM_FIELD_NUMBER, position.term());
    out.embed(field, end);
  }
}
