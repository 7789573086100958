package io.cornerstone.server.replica;

import io.cornerstone.server.apply.Command;
import io.cornerstone.server.apply.CommandKind;
import io.cornerstone.server.apply.Outcome;
import io.cornerstone.server.env.SerialExecutor;
import io.cornerstone.server.env.ServerLog;
import io.cornerstone.server.env.Warnings;
import io.cornerstone.server.raft.LogPosition;
import java.time.Duration;

/**
 * Logs commands that took long to apply, since they delay all later ones. Logs sizes, but no keys
 * or values.
 */
final class SlowApplies {
  private static final ServerLog log = ServerLog.of(SlowApplies.class);

  private final String member;
  private final Duration limit;
  private final Warnings warnings;

  SlowApplies(String member, Duration limit, SerialExecutor background) {
    this(member, limit, new Warnings(background, SlowApplies::warn));
  }

  SlowApplies(String member, Duration limit, Warnings warnings) {
    this.member = member;
    this.limit = limit;
    this.warnings = warnings;
  }

  private static void warn(String line) {
    log.warn(line);
  }

  /**
   * A command was applied.
   *
   * @param nanos how long it took
   */
  void applied(LogPosition position, Command command, Outcome outcome, long nanos) {
    if (nanos > limit.toNanos()) {
      // The text must not hold on to the command, which may be large.
      final CommandKind kind = command.kind();
      final int bytes = command.payload().size();
      final int changes = outcome.events().size();
      warnings.report(
          nanos,
          () ->
              ("slow apply: member=%s kind=%s took=%dms expected=%dms"
                      + " index=%d command-bytes=%d changes=%d")
                  .formatted(
                      member,
                      kind,
                      Duration.ofNanos(nanos).toMillis(),
                      limit.toMillis(),
                      position.index(),
                      bytes,
                      changes));
    }
  }
}
