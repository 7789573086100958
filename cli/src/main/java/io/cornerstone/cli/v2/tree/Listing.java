package io.cornerstone.cli.v2.tree;

import java.util.ArrayDeque;
import java.util.Deque;
import org.jspecify.annotations.Nullable;

/**
 * Produces the response to a get in pieces, so that a directory of any size needs little memory.
 */
public final class Listing {
  private static final int PIECE_CHARS = 64 << 10;
  private static final int PAGE_NAMES = 256;

  private final Tree tree;
  private final boolean isRecursive;
  private final long nowMillis;
  private final Deque<Directory> open = new ArrayDeque<>();
  private final StringBuilder text = new StringBuilder("{\"action\":\"get\",\"node\":");

  private Listing(Tree tree, boolean isRecursive, long nowMillis) {
    this.tree = tree;
    this.isRecursive = isRecursive;
    this.nowMillis = nowMillis;
  }

  /** Starts the response for a path, or throws a {@link V2Exception}. */
  public static Listing of(Tree tree, String path, boolean isRecursive, long nowMillis) {
    Listing listing = new Listing(tree, isRecursive, nowMillis);
    listing.append(tree.get(path), true);
    return listing;
  }

  /** Returns the next piece. There is at least one. */
  public String next() {
    while (!open.isEmpty() && text.length() < PIECE_CHARS) {
      Directory directory = open.element();
      String name = directory.nextName();
      if (name == null) {
        text.append(open.pop().hasListed ? "]" : "").append(directory.ending);
      } else if (!name.startsWith("_")) {
        text.append(directory.hasListed ? "," : ",\"nodes\":[");
        directory.hasListed = true;
        append(tree.get(directory.path + "/" + name), isRecursive);
      }
    }
    String piece = text.append(open.isEmpty() ? "}\n" : "").toString();
    text.setLength(0);
    return piece;
  }

  /** Returns whether the piece that {@link #next} returned was the last one. */
  public boolean isComplete() {
    return open.isEmpty();
  }

  private void append(Node node, boolean listsChildren) {
    String json = node.json(nowMillis).toString();
    if (listsChildren && node.isDirectory()) {
      // As in etcd, the children precede the indexes, which the root does not have.
      int split = json.lastIndexOf(node.equals(Node.ROOT) ? "}" : ",\"modifiedIndex\"");
      text.append(json, 0, split);
      open.push(new Directory(node.path(), json.substring(split)));
    } else {
      text.append(json);
    }
  }

  /** The position in a directory whose children are being listed. */
  private final class Directory {
    private final String path;
    private final String ending; // The JSON after the children.
    private final Deque<String> page = new ArrayDeque<>();
    private @Nullable String after = ""; // Null after the last page.
    private boolean hasListed;

    Directory(String path, String ending) {
      this.path = path;
      this.ending = ending;
    }

    @Nullable String nextName() {
      if (page.isEmpty() && after != null) {
        page.addAll(tree.names(path, after, PAGE_NAMES));
        after = page.size() < PAGE_NAMES ? null : page.getLast();
      }
      return page.poll();
    }
  }
}
