package io.cornerstone.server.peer;

import com.google.protobuf.ByteString;
import io.cornerstone.server.raft.Entry;
import io.cornerstone.server.raft.Message;
import java.util.List;

/** Estimates the size of messages in bytes, for queue limits. */
public final class MessageSize {
  private static final long FIXED_BYTES = 32;

  private MessageSize() {}

  public static long of(Message message) {
    return FIXED_BYTES + content(message, FIXED_BYTES, 0);
  }

  /** Returns the size of the entries or commands of a message, with an overhead for each. */
  static long content(Message message, long perEntry, long perCommand) {
    return switch (message) {
      case Message.AppendRequest append -> entries(append.entries(), perEntry);
      case Message.AppendAccepted _, Message.Heartbeat _, Message.HeartbeatResponse _ -> 0;
      case Message.ForwardedProposals forward -> commands(forward.commands(), perCommand);
      case Message.ReadIndexRequest _,
          Message.ReadIndexResponse _,
          Message.AppendRejected _,
          Message.PreVoteRequest _,
          Message.PreVoteResponse _,
          Message.VoteRequest _,
          Message.VoteResponse _,
          Message.TimeoutNow _,
          Message.InstallSnapshot _ ->
          0;
      case Message.ForwardedConfig forward -> forward.command().size();
    };
  }

  private static long entries(List<Entry> entries, long overhead) {
    long bytes = 0;
    for (Entry entry : entries) {
      bytes += overhead + entry.data().size();
    }
    return bytes;
  }

  private static long commands(List<ByteString> commands, long overhead) {
    long bytes = 0;
    for (ByteString command : commands) {
      bytes += overhead + command.size();
    }
    return bytes;
  }
}
