package io.cornerstone.cli.v2.tree;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;

/** Paths of nodes. A clean path has a slash before each name; the root is the empty string. */
public final class NodePaths {
  /** Each level is a key that repeats the path, so the size of a write grows with its square. */
  static final int DEPTH_MAX = 512;

  private NodePaths() {}

  /** Removes empty names and {@code .}, and resolves {@code ..}, which never leaves the root. */
  public static String clean(String path) {
    Deque<String> names = new ArrayDeque<>();
    for (String name : path.split("/", -1)) {
      switch (name) {
        case "", "." -> {}
        case ".." -> names.pollLast();
        default -> names.add(name);
      }
    }
    return names.isEmpty() ? "" : "/" + String.join("/", names);
  }

  /** Returns the directories above a path, outermost first, without the root. */
  public static List<String> ancestors(String path) {
    List<String> ancestors = new ArrayList<>();
    for (int slash = path.indexOf('/', 1); slash > 0; slash = path.indexOf('/', slash + 1)) {
      ancestors.add(path.substring(0, slash));
      if (ancestors.size() == DEPTH_MAX) {
        throw new V2Exception(
            V2Error.INVALID_FIELD, "the path has more than " + DEPTH_MAX + " levels");
      }
    }
    return ancestors;
  }

  static boolean isBelow(String path, String directory) {
    return path.startsWith("/", directory.length()) && path.startsWith(directory);
  }

  /** Returns whether a name of the path below the directory starts with an underscore. */
  static boolean isHiddenIn(String path, String directory) {
    return path.indexOf("/_", directory.length()) >= 0;
  }
}
