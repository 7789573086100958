package io.cornerstone.testkit.history;

import java.io.UncheckedIOException;

/** The answer of a check. */
public sealed interface Verdict {
  /** All results can be explained. */
  record Explained() implements Verdict {}

  /**
   * Some results cannot be explained.
   *
   * @param timeline shows the smallest part that contradicts itself
   */
  record Unexplained(Timeline timeline) implements Verdict {}

  /**
   * The check reached a limit before it found an answer.
   *
   * @param reason the limit, and what may help
   */
  record Undecided(String reason) implements Verdict {}

  /**
   * Does nothing if all results can be explained.
   *
   * @throws AssertionError with the contradiction and the file of its timeline, or with the reason
   *     why there is no answer
   */
  default void orThrow() {
    switch (this) {
      case Explained _ -> {}
      case Undecided(String reason) -> throw new AssertionError(reason);
      case Unexplained(Timeline timeline) ->
          throw new AssertionError(timeline.text() + "\nTimeline: " + location(timeline));
    }
  }

  private static String location(Timeline timeline) {
    try {
      return timeline.write().toUri() + "#" + TimelinePage.ANCHOR;
    } catch (UncheckedIOException e) {
      return "could not be written: " + e.getCause();
    }
  }
}
