package io.cornerstone.internal.text;

import java.util.regex.Pattern;

/** Detects the line around a block of code in Markdown, which people copy with the block. */
public final class MarkdownFence {
  /** Names the problem in a message, before its position. */
  public static final String PROBLEM = "a Markdown code fence, which must be removed,";

  private static final Pattern LINE = Pattern.compile("\\h*+(`{3,}+|~{3,}+)\\h*+\\w*+\\h*+");

  private MarkdownFence() {}

  public static boolean is(String line) {
    return LINE.matcher(line).matches();
  }
}
