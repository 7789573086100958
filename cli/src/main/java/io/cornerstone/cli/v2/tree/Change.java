package io.cornerstone.cli.v2.tree;

import com.google.gson.JsonObject;
import org.jspecify.annotations.Nullable;

/**
 * An event: the response to a write, and what watchers receive.
 *
 * @param isRefresh whether only the TTL was renewed, which watchers do not see
 * @param atMillis time of the change, from which the remaining TTLs are computed
 */
public record Change(
    Action action, Node node, @Nullable Node previous, boolean isRefresh, long atMillis) {
  /** The part of a change that decides which watchers receive it. */
  public record Scope(String path, boolean removesDirectory) {
    public boolean reaches(String watched, boolean isRecursive) {
      return path.equals(watched)
          || (isRecursive
              && NodePaths.isBelow(path, watched)
              && !NodePaths.isHiddenIn(path, watched))
          || (removesDirectory && NodePaths.isBelow(watched, path));
    }
  }

  public long index() {
    return node.modifiedIndex();
  }

  public Scope scope() {
    return new Scope(node.path(), action.removes() && node.isDirectory());
  }

  public JsonObject json() {
    JsonObject shown = node.json(atMillis);
    if (action.removes()) {
      shown.remove("value");
    }
    JsonObject json = new JsonObject();
    json.addProperty("action", action.word());
    json.add("node", shown);
    if (previous != null) {
      json.add("prevNode", previous.json(atMillis));
    }
    return json;
  }
}
