package io.cornerstone.server.sim;

import com.google.protobuf.ByteString;
import com.google.protobuf.InvalidProtocolBufferException;
import io.cornerstone.protocol.wire.Permission;
import io.cornerstone.protocol.wire.PutRequest;
import io.cornerstone.server.apply.Command;
import io.cornerstone.server.apply.CommandKind;
import io.cornerstone.server.auth.Identity;
import io.cornerstone.server.raft.Entry;
import io.cornerstone.server.raft.LogPosition;
import io.cornerstone.server.raft.Message;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/**
 * Checks a run in which users write and read while their permissions change. At its end, the log is
 * replayed with {@link AccessRules}: a put must have taken effect if the rules at its index permit
 * it, and only then. All other writes must be changes of users and roles.
 */
final class AccessOracle {
  private record Read(Identity caller, String key, long revision) {}

  private final SimWorld world;
  private final Map<LogPosition, ByteString> log = new HashMap<>();
  private final List<Read> reads = new ArrayList<>();
  private final Map<Long, List<AccessRules>> inForce = new HashMap<>(); // By store revision.
  private int permitted;
  private int forbidden;

  /** Must be created before the members start. */
  AccessOracle(SimWorld world) {
    this.world = world;
    world
        .network()
        .observe((from, message) -> {
          world.oracles().sent(from, message);
          note(message);
        });
  }

  /** With several voters, every committed entry was sent. */
  private void note(Message message) {
    if (message instanceof Message.AppendRequest append) {
      for (Entry entry : append.entries()) {
        log.put(entry.position(), entry.data());
      }
    }
  }

  /** A member has answered a read of one key. */
  void read(Identity caller, String key, long revision) {
    reads.add(new Read(caller, key, revision));
  }

  int permitted() {
    return permitted;
  }

  int forbidden() {
    return forbidden;
  }

  /** Checks everything. All members must have applied the whole log. */
  void check() {
    AccessRules rules = AccessRules.FIRST;
    long revision = 1;
    for (Map.Entry<Long, Long> committed : world.oracles().committed().entrySet()) {
      final LogPosition position = new LogPosition(committed.getValue(), committed.getKey());
      final ByteString data = Objects.requireNonNull(log.get(position), position.toString());
      if (!data.isEmpty()) {
        final Command command = Command.decode(data);
        try {
          revision +=
              command.kind() == CommandKind.PUT ? put(position, command, rules, revision) : 0;
          rules = rules.after(command);
        } catch (InvalidProtocolBufferException e) {
          throw world.failure("a command cannot be read", e);
        }
      }
      inForce.computeIfAbsent(revision, at -> new ArrayList<>()).add(rules);
    }
    world.check(revision == world.ledger().last(), "writes without a command");
    reads.forEach(this::check);
    for (SimMember member : world.members()) {
      final SimMember.Life life = Objects.requireNonNull(member.life());
      final AccessRules known = AccessRules.of(life.member().access());
      world.check(known.equals(rules), "%s has\n%s, expected\n%s", member.name(), known, rules);
    }
  }

  /** Returns 1 if a put took effect, otherwise 0. */
  private int put(LogPosition position, Command command, AccessRules rules, long before)
      throws InvalidProtocolBufferException {
    final PutRequest put = PutRequest.parseFrom(command.payload());
    final boolean isDone =
        before < world.ledger().last()
            && world.ledger().at(before + 1).get(0).getKv().getValue().equals(put.getValue());
    final String key = put.getKey().toStringUtf8();
    final boolean isPermitted = rules.permits(command.identity(), key, Permission.Type.WRITE);
    world.check(
        isDone == isPermitted,
        "%s: a put of %s by %s %s, against\n%s",
        position,
        key,
        command.identity(),
        isDone ? "took effect" : "was refused",
        rules);
    permitted += isDone ? 1 : 0;
    forbidden += isDone ? 0 : 1;
    return isDone ? 1 : 0;
  }

  private void check(Read read) {
    world.check(
        inForce.getOrDefault(read.revision, List.of()).stream()
            .anyMatch(rules -> rules.permits(read.caller, read.key, Permission.Type.READ)),
        "%s was never permitted at that revision",
        read);
  }
}
