package io.cornerstone.recipes.usercode;

/** What the user's code does at its first call. */
enum Conduct {
  THROWS_UNCHECKED,
  THROWS_CHECKED,
  THROWS_ERROR,
  BLOCKS,
  WAITS_FOR_THE_CLIENT;

  boolean isThrowing() {
    return this != BLOCKS && this != WAITS_FOR_THE_CLIENT;
  }
}
