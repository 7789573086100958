package io.cornerstone.cli.v2.tree;

/** The kinds of changes. Stored events contain the names of the constants. */
public enum Action {
  SET("set"),
  CREATE("create"),
  UPDATE("update"),
  COMPARE_AND_SWAP("compareAndSwap"),
  DELETE("delete"),
  COMPARE_AND_DELETE("compareAndDelete"),
  EXPIRE("expire");

  private final String word;

  Action(String word) {
    this.word = word;
  }

  /** Returns the name in responses. */
  public String word() {
    return word;
  }

  public boolean removes() {
    return this == DELETE || this == COMPARE_AND_DELETE || this == EXPIRE;
  }
}
