package io.cornerstone.internal.text;

import com.google.common.base.CharMatcher;
import com.google.common.base.Splitter;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * Finds the setting that a misspelled variable or property was meant to be. It compares whole
 * names, without case and separators. Pure.
 */
public final class Spelling {
  private static final int EDITS_MAX = 2;
  private static final int LETTERS_PER_EDIT = 3;
  private static final CharMatcher SEPARATOR =
      CharMatcher.anyOf("._-[]").or(CharMatcher.whitespace());
  private static final Splitter WORDS = Splitter.on(SEPARATOR).omitEmptyStrings();

  private static final Pattern SERVICE_ADDRESS = Pattern.compile("(tcp|udp|sctp)://.+");
  private static final Pattern SERVICE_DETAIL =
      Pattern.compile(
          "\\w+_(SERVICE_HOST|SERVICE_PORT(_\\w+)?|PORT_\\d+_(TCP|UDP|SCTP)(_(PROTO|PORT|ADDR))?)");

  private Spelling() {}

  /**
   * Returns the nearest of the known names, if it is one edit away for a short setting, or two for
   * a long one. A name with a whole word more, as in {@code CORNERSTONE_DB_PASSWORD}, is no typo.
   *
   * @param known with dots between the groups, such as {@code cornerstone.ssl.server-name}
   */
  public static Optional<String> nearest(String name, Collection<String> known) {
    String letters = letters(name);
    return known.stream()
        .filter(setting -> isNear(letters, setting) && !hasOneMoreWord(name, setting))
        .min(Comparator.comparingInt(setting -> edits(letters, letters(setting))));
  }

  /** A quick test that all names pass which are near or below a setting that begins with a word. */
  public static boolean mayResemble(String name, String word) {
    String letters = letters(name);
    // The cut can double the edits, since each added letter pushes out another one.
    return letters.length() >= word.length()
        && edits(letters.substring(0, word.length()), word) <= 2 * EDITS_MAX;
  }

  /** Returns a name in lower case and without separators. */
  public static String letters(String name) {
    return SEPARATOR.removeFrom(name).toLowerCase(Locale.ROOT);
  }

  /** Whether this is one of the variables that Kubernetes gives a pod for each service. */
  public static boolean isOfKubernetes(String variable, String value) {
    return SERVICE_DETAIL.matcher(variable).matches()
        || (variable.endsWith("_PORT") && SERVICE_ADDRESS.matcher(value).matches());
  }

  private static boolean isNear(String letters, String setting) {
    int ownLetters = letters(setting.substring(setting.lastIndexOf('.') + 1)).length();
    int allowed = Math.min(EDITS_MAX, ownLetters / LETTERS_PER_EDIT);
    String wanted = letters(setting);
    return Math.abs(letters.length() - wanted.length()) <= allowed
        && edits(letters, wanted) <= allowed;
  }

  private static boolean hasOneMoreWord(String name, String setting) {
    List<String> words = WORDS.splitToList(name);
    for (int i = 0; i < words.size(); i++) {
      List<String> others = new ArrayList<>(words);
      others.remove(i);
      if (letters(String.join("", others)).equals(letters(setting))) {
        return true;
      }
    }
    return false;
  }

  /** Counts the letters to insert, delete or replace. A swap of two neighbours counts once. */
  private static int edits(String word, String letters) {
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
