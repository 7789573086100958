package io.cornerstone.internal.yaml;

import org.snakeyaml.engine.v2.api.LoadSettings;
import org.snakeyaml.engine.v2.exceptions.YamlEngineException;
import org.snakeyaml.engine.v2.scanner.Scanner;
import org.snakeyaml.engine.v2.scanner.ScannerImpl;
import org.snakeyaml.engine.v2.scanner.StreamReader;
import org.snakeyaml.engine.v2.tokens.Token;

/** YAML and JSON allow tabs between tokens, but the library refuses most of them. */
final class Tabs {
  private Tabs() {}

  /**
   * Replaces the tabs outside of scalars by spaces. All positions stay the same.
   *
   * @throws IllegalArgumentException if a tab indents a block, whose level would be a guess
   */
  static String toSpaces(String text) {
    final String spaced = text.replace('\t', ' ');
    final int[] original = text.codePoints().toArray(); // The library counts code points.
    final int[] result = spaced.codePoints().toArray();
    final LoadSettings settings = Yaml.settings(spaced);
    try {
      final Scanner tokens = new ScannerImpl(settings, new StreamReader(settings, spaced));
      int flowDepth = 0;
      while (tokens.hasNext()) {
        final Token token = tokens.next();
        final int from = token.getStartMark().orElseThrow().getIndex();
        final int until = token.getEndMark().orElseThrow().getIndex();
        switch (token.getTokenId()) {
          case FlowMappingStart, FlowSequenceStart -> flowDepth++;
          case FlowMappingEnd, FlowSequenceEnd -> flowDepth--;
          case Scalar -> System.arraycopy(original, from, result, from, until - from);
          case Key, BlockEntry -> {
            if (flowDepth == 0 && isIndentedByTab(original, from)) {
              throw Yaml.error("indentation by a tab", text, text.offsetByCodePoints(0, from));
            }
          }
          default -> {}
        }
      }
    } catch (YamlEngineException | NumberFormatException e) {
      throw Yaml.malformed(text, e);
    }
    return new String(result, 0, result.length);
  }

  private static boolean isIndentedByTab(int[] text, int index) {
    boolean hasTab = false;
    int at = index - 1;
    for (; at >= 0 && (text[at] == ' ' || text[at] == '\t'); at--) {
      hasTab |= text[at] == '\t';
    }
    return hasTab && (at < 0 || text[at] == '\n' || text[at] == '\r');
  }
}
