package io.cornerstone.server.upkeep;

import com.google.protobuf.ByteString;
import io.cornerstone.protocol.wire.AlarmMember;
import io.cornerstone.protocol.wire.Member;
import io.cornerstone.server.apply.CommandKind;
import io.cornerstone.server.apply.Outcome;
import io.cornerstone.server.auth.Identity;
import io.cornerstone.server.mvcc.MvccStore;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;

/** What this package asks of the member that it works for. Any thread. */
public interface MaintainedMember {
  long memberId();

  /** For log lines. */
  String name();

  boolean isLeader();

  List<Member> members();

  List<AlarmMember> alarms();

  /** The store in use; a snapshot may replace it. */
  MvccStore store();

  /** Runs a computation on a reader thread, after a read index round if {@code linearizable}. */
  <T> CompletableFuture<T> read(boolean linearizable, Supplier<T> computation);

  /** Proposes a command. Completes when this member has applied it; fails if it was refused. */
  CompletableFuture<Outcome> propose(CommandKind kind, ByteString payload, Identity identity);
}
