package io.cornerstone.cli.v2.tree;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Reads one state of the tree. */
public final class Tree {
  /** Not 0: clients start watches after an index that they have read, and 0 means "from now on". */
  private static final long EMPTY_INDEX = 1;

  private static final Pattern DEADLINE = Pattern.compile("(00\\d{18})(/.+)", Pattern.DOTALL);

  private final Keys keys;
  private final long index;

  public Tree(Keys keys) {
    byte[] stored = keys.get(Layout.INDEX);
    this.keys = keys;
    this.index = stored == null ? EMPTY_INDEX : Layout.decodeIndex(stored);
  }

  /** Returns the index of the latest change. */
  public long index() {
    return index;
  }

  /** Returns the lowest index from which a watcher can start. */
  public long firstIndex() {
    return Math.max(EMPTY_INDEX, index - Layout.WINDOW + 1);
  }

  /** Returns a node, or throws the error for the first part of its path that is wrong. */
  public Node get(String path) {
    Node node = find(path);
    if (node == null) {
      List<String> missing = missingAbove(path);
      throw error(V2Error.KEY_NOT_FOUND, missing.isEmpty() ? path : missing.get(0));
    }
    return node;
  }

  @Nullable Node find(String path) {
    if (path.isEmpty()) {
      return Node.ROOT;
    }
    byte[] stored = keys.get(Layout.node(path));
    return stored == null ? null : Layout.decodeNode(path, stored);
  }

  /** Returns the missing directories above a path, outermost first; refuses a path below a key. */
  List<String> missingAbove(String path) {
    List<String> ancestors = NodePaths.ancestors(path);
    for (int level = ancestors.size(); level > 0; level--) {
      Node found = find(ancestors.get(level - 1));
      if (found != null) {
        if (!found.isDirectory()) {
          throw error(V2Error.NOT_A_DIRECTORY, found.path());
        }
        return ancestors.subList(level, ancestors.size());
      }
    }
    return ancestors;
  }

  /** Returns the first names in a directory that are greater than {@code after}. */
  List<String> names(String directory, String after, int limit) {
    String prefix = Layout.children(directory);
    return keys.list(prefix, prefix + after, limit).stream()
        .map(key -> key.substring(prefix.length()))
        .toList();
  }

  /** Returns the event of an index in the window; null for a refresh or a damaged event. */
  public @Nullable Change change(long at) {
    byte[] stored = keys.get(Layout.event(at));
    try {
      Change change = stored == null ? null : Layout.decodeChange(at, stored);
      return change != null && change.index() == at ? change : null;
    } catch (V2Exception e) {
      return null; // It must not block the watchers of all other keys.
    }
  }

  /**
   * Returns the writes that remove the nodes whose TTL has ended, earliest first. Skips keys that
   * are not deadlines, however many a v3 client has written.
   */
  public List<Write> expiries(long nowMillis, int limit) {
    String future = Layout.deadline(nowMillis + 1, "");
    List<Write> due = new ArrayList<>();
    String after = Layout.DEADLINES + "00";
    while (due.isEmpty() && after.compareTo(future) < 0) {
      List<String> page = keys.list(Layout.DEADLINES, after, limit);
      for (String key : page) {
        Matcher parts = DEADLINE.matcher(key.substring(Layout.DEADLINES.length()));
        long deadline = parts.matches() ? Long.parseLong(parts.group(1)) : Node.NEVER;
        if (deadline <= nowMillis) {
          due.add(new Write(Action.EXPIRE, parts.group(2), "", deadline, "", 0, Set.of()));
        }
      }
      after = page.size() < limit ? future : page.get(limit - 1);
    }
    return due;
  }

  V2Exception error(V2Error error, String cause) {
    return new V2Exception(error, cause, index);
  }
}
