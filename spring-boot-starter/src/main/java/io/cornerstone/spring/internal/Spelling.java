package io.cornerstone.spring.internal;

import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/** Finds the name that a misspelled word was meant to be. */
final class Spelling {
  private static final int EDITS_MAX = 2;
  private static final int LETTERS_PER_EDIT = 3;

  private Spelling() {}

  /**
   * Returns the nearest name, if it is one edit away for a short word, or two for a long one.
   *
   * @param word in lower case, without punctuation
   */
  static Optional<String> nearest(String word, List<String> names) {
    int allowed = Math.min(EDITS_MAX, word.length() / LETTERS_PER_EDIT);
    return names.stream()
        .filter(name -> edits(word, name) <= allowed)
        .min(Comparator.comparingInt(name -> edits(word, name)));
  }

  /** Counts the letters to insert, delete or replace. A swap of two neighbours counts once. */
  private static int edits(String word, String name) {
    String letters = name.replaceAll("[^a-z0-9]", "");
    int[][] edits = new int[word.length() + 1][letters.length() + 1];
    for (int i = 0; i <= word.length(); i++) {
      for (int k = 0; k <= letters.length(); k++) {
        if (i == 0 || k == 0) {
          edits[i][k] = i + k;
          continue;
        }
        int replaced = edits[i - 1][k - 1] + (word.charAt(i - 1) == letters.charAt(k - 1) ? 0 : 1);
        edits[i][k] = Math.min(replaced, 1 + Math.min(edits[i - 1][k], edits[i][k - 1]));
        boolean isSwap =
            i > 1
                && k > 1
                && word.charAt(i - 1) == letters.charAt(k - 2)
                && word.charAt(i - 2) == letters.charAt(k - 1);
        if (isSwap) {
          edits[i][k] = Math.min(edits[i][k], edits[i - 2][k - 2] + 1);
        }
      }
    }
    return edits[word.length()][letters.length()];
  }
}
