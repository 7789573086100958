package io.cornerstone.server.consensus;

import com.google.protobuf.ByteString;
import io.cornerstone.server.apply.Command;
import io.cornerstone.server.apply.MalformedCommandException;
import io.cornerstone.server.env.RefusalLog;
import io.cornerstone.server.peer.PeerNetwork;
import java.util.ArrayList;
import java.util.List;

/** Tells a member that there is no room for commands which it has forwarded. Any thread. */
interface Refusals {
  /** The commands must never reach a log, since their callers learn that they had no effect. */
  void refuse(long from, List<ByteString> commands, long limitBytes);

  static Refusals of(PeerNetwork peers, RaftOptions options) {
    final RefusalLog log = new RefusalLog(options.memory(), "forwarded commands");
    return (from, commands, limitBytes) -> {
      log.refused(limitBytes);
      peers.refuse(from, requestIds(commands), options.requestTimeout());
    };
  }

  private static List<Long> requestIds(List<ByteString> commands) {
    final List<Long> ids = new ArrayList<>(commands.size());
    for (ByteString command : commands) {
      try {
        ids.add(Command.decode(command).requestId());
      } catch (MalformedCommandException e) {
        // A command of a newer program. Its caller waits until its timeout.
      }
    }
    return ids;
  }
}
