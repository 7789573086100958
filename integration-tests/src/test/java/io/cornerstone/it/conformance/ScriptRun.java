package io.cornerstone.it.conformance;

import io.grpc.StatusRuntimeException;
import java.util.ArrayList;
import java.util.List;

/** Runs the commands of a script on a server and returns the responses. */
final class ScriptRun implements AutoCloseable {
  private static final int MANY = 10;

  private final Target.Running target;
  private final WatchCommands watches = new WatchCommands();
  private final LockCommands locks;
  private final AccessCommands access;
  private final Show show;

  /**
   * @param base revision that {@code +0} stands for
   */
  ScriptRun(Target.Running target, long base) {
    this.target = target;
    this.show = new Show(base);
    this.locks = new LockCommands(target);
    this.access = new AccessCommands(target);
  }

  /** Runs some lines; an indented line belongs to the command above it. */
  List<String> run(List<String> lines) throws InterruptedException {
    List<String> answers = new ArrayList<>();
    int i = 0;
    while (i < lines.size()) {
      int end = i + 1;
      while (end < lines.size() && lines.get(end).startsWith(" ")) {
        end++;
      }
      answers.addAll(run(new Words(lines.get(i), show.base()), lines.subList(i + 1, end)));
      i = end;
    }
    return shortened(answers);
  }

  /** Replaces more than ten equal lines in a row with one that has their number. */
  private static List<String> shortened(List<String> lines) {
    List<String> few = new ArrayList<>();
    int i = 0;
    while (i < lines.size()) {
      int end = i + 1;
      while (end < lines.size() && lines.get(end).equals(lines.get(i))) {
        end++;
      }
      few.add(end - i > MANY ? lines.get(i) + " (" + (end - i) + " times)" : lines.get(i));
      i = end - i > MANY ? end : i + 1;
    }
    return few;
  }

  private List<String> run(Words words, List<String> indented) throws InterruptedException {
    try {
      return dispatch(words, indented);
    } catch (StatusRuntimeException e) {
      return Show.error(e);
    }
  }

  /**
   * Returns the events that all watchers have received and that were not returned yet. Changes a
   * key of each watcher to mark the end.
   */
  List<String> drainWatches() {
    return watches.drain(target, show);
  }

  private List<String> dispatch(Words words, List<String> indented) throws InterruptedException {
    if (watches.knows(words.command())) {
      return watches.run(words, show);
    }
    return switch (words.command()) {
      case "put", "get", "del", "txn", "compact" -> KvCommands.run(target, words, indented, show);
      case "fill" -> fill(words);
      case "grant", "revoke", "ttl", "leases", "keepalive", "keepalive-refused" ->
          LeaseCommands.run(target, words, show);
      case "login", "as", "token", "auth", "user", "role" -> access.run(words, show);
      case "stream" -> watches.open(target, words.text(1));
      case "members",
          "status",
          "alarm",
          "hash-kv",
          "move-leader",
          "downgrade",
          "health",
          "health-watch",
          "range-stream",
          "call" ->
          ServiceCommands.run(target, words, show);
      default -> locks.run(words, show);
    };
  }

  /** {@code fill KEY N VALUE}: puts N keys, which are named KEY with a number appended. */
  private List<String> fill(Words words) {
    for (int i = 0; i < words.number(2); i++) {
      Words put = new Words("put " + words.text(1) + i + " " + words.text(3), show.base());
      var _ = target.kv().put(KvCommands.put(put).build());
    }
    return List.of();
  }

  @Override
  public void close() {
    watches.close();
    locks.close();
  }
}
