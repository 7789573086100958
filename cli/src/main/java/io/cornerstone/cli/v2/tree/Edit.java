package io.cornerstone.cli.v2.tree;

import io.cornerstone.cli.v2.tree.Write.Option;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** Applies the rules of the v2 API to one write, and computes its effect on the v3 keys. */
public final class Edit {
  // The deletes take effect before the puts.
  final List<String> deletes = new ArrayList<>();
  final List<String> deletedPrefixes = new ArrayList<>();
  final Map<String, byte[]> puts = new TreeMap<>();

  private final Tree tree;
  private final Write write;
  private final long nowMillis;
  private final long index;
  private @Nullable Change change;

  private Edit(Tree tree, Write write, long nowMillis) {
    this.tree = tree;
    this.write = write;
    this.nowMillis = nowMillis;
    this.index = tree.index() + 1;
  }

  /** Computes the effect of a write, or throws a {@link V2Exception}. */
  public static Edit of(Keys keys, Write write, long nowMillis) {
    Edit edit = new Edit(new Tree(keys), write, nowMillis);
    edit.run();
    return edit;
  }

  /** Returns the event; empty for the expiry of a node that was changed or removed before. */
  public Optional<Change> change() {
    return Optional.ofNullable(change);
  }

  private void run() {
    String path =
        write.has(Option.IN_ORDER) ? write.path() + "/" + Layout.padded(index) : write.path();
    if (path.isEmpty() && write.action() != Action.COMPARE_AND_DELETE) {
      throw tree.error(V2Error.ROOT_READ_ONLY, "/");
    }
    switch (write.action()) {
      case SET, CREATE -> create(path);
      case UPDATE -> update(tree.get(path));
      case COMPARE_AND_SWAP -> update(compared(tree.get(path)));
      case DELETE -> delete(tree.get(path));
      case COMPARE_AND_DELETE -> remove(compared(tree.get(path)));
      case EXPIRE -> expire(path);
    }
  }

  private boolean isRefresh() {
    return write.has(Option.REFRESH)
        && write.action() != Action.CREATE
        && !write.action().removes();
  }

  private void create(String path) {
    Node previous = isRefresh() ? tree.get(path) : tree.find(path);
    if (previous == null) {
      tree.missingAbove(path)
          .forEach(above -> put(new Node(above, null, index, index, Node.NEVER)));
    } else if (write.action() == Action.CREATE) {
      throw tree.error(V2Error.KEY_EXISTS, path);
    } else if (previous.isDirectory()) {
      throw tree.error(V2Error.NOT_A_FILE, path);
    }
    String value = previous != null && isRefresh() ? previous.value() : write.value();
    Node node =
        new Node(
            path, write.has(Option.DIRECTORY) ? null : value, index, index, write.expiresMillis());
    put(node);
    publish(node, previous);
  }

  private void update(Node previous) {
    String path = previous.path();
    if (previous.isDirectory() && !write.value().isEmpty()) {
      throw tree.error(V2Error.NOT_A_FILE, path);
    }
    String value = previous.isDirectory() || isRefresh() ? previous.value() : write.value();
    // As in etcd, a directory keeps its modifiedIndex, although its event has the new one.
    long stored = previous.isDirectory() ? previous.modifiedIndex() : index;
    put(new Node(path, value, previous.createdIndex(), stored, write.expiresMillis()));
    publish(new Node(path, value, previous.createdIndex(), index, write.expiresMillis()), previous);
  }

  private Node compared(Node node) {
    if (node.isDirectory()) {
      throw tree.error(V2Error.NOT_A_FILE, node.path());
    }
    List<String> differences = new ArrayList<>();
    if (!write.prevValue().isEmpty() && !write.prevValue().equals(node.value())) {
      differences.add("[" + write.prevValue() + " != " + node.value() + "]");
    }
    if (write.prevIndex() != 0 && write.prevIndex() != node.modifiedIndex()) {
      differences.add(
          "[" + Long.toUnsignedString(write.prevIndex()) + " != " + node.modifiedIndex() + "]");
    }
    if (!differences.isEmpty()) {
      throw tree.error(V2Error.COMPARE_FAILED, String.join(" ", differences));
    }
    return node;
  }

  private void delete(Node node) {
    if (node.isDirectory() && !write.has(Option.RECURSIVE)) {
      if (!write.has(Option.DIRECTORY)) {
        throw tree.error(V2Error.NOT_A_FILE, node.path());
      }
      if (!tree.names(node.path(), "", 1).isEmpty()) {
        throw tree.error(V2Error.DIRECTORY_NOT_EMPTY, node.path());
      }
    }
    remove(node);
  }

  /** A deadline may have no node: the removal of a directory leaves those of its descendants. */
  private void expire(String path) {
    Node node;
    try {
      node = tree.find(path);
    } catch (V2Exception e) {
      node = null; // The deadline of a damaged node must not block the later ones.
    }
    if (node != null && node.expiresMillis() == write.expiresMillis()) {
      remove(node);
    } else {
      deletes.add(Layout.deadline(write.expiresMillis(), path));
    }
  }

  private void remove(Node node) {
    deletes.add(Layout.node(node.path()));
    if (node.isDirectory()) {
      deletedPrefixes.add(Layout.descendants(node.path()));
    }
    publish(
        new Node(
            node.path(), node.isDirectory() ? null : "", node.createdIndex(), index, Node.NEVER),
        node);
  }

  private void put(Node node) {
    puts.put(Layout.node(node.path()), Layout.encode(node));
    if (node.expiresMillis() != Node.NEVER) {
      puts.put(Layout.deadline(node.expiresMillis(), node.path()), new byte[0]);
    }
  }

  private void publish(Node node, @Nullable Node previous) {
    if (previous != null && previous.expiresMillis() != Node.NEVER) {
      deletes.add(Layout.deadline(previous.expiresMillis(), previous.path()));
    }
    change = new Change(write.action(), node, previous, isRefresh(), nowMillis);
    if (change.isRefresh()) {
      deletes.add(Layout.event(index));
    } else {
      puts.put(Layout.event(index), Layout.encode(change));
    }
    puts.put(Layout.INDEX, Layout.encode(index));
  }
}
