package io.cornerstone.recipes.internal.plumbing;

import io.cornerstone.client.EtcdException;
import io.cornerstone.internal.environment.Completions;
import io.cornerstone.internal.text.SizeErrors;
import io.cornerstone.protocol.EtcdError;
import io.cornerstone.protocol.StatusCode;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletionException;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Classifies and describes failures. */
public final class Failures {
  private static final int CAUSES_MAX = 16; // A chain of causes can be a circle.
  private static final int LINES_MAX = 5;
  private static final int LINE_CHARS_MAX = 400;

  private Failures() {}

  /** A failure and its causes. */
  public static Stream<Throwable> causes(Throwable failure) {
    return Stream.iterate(failure, Objects::nonNull, Throwable::getCause)
        .limit(CAUSES_MAX)
        .distinct();
  }

  /** A bounded text to store: a line for the failure, its first causes and its root cause. */
  public static String describe(Throwable failure) {
    List<Throwable> chain = causes(unwrap(failure)).toList();
    return IntStream.range(0, chain.size())
        .filter(i -> i < LINES_MAX - 1 || i == chain.size() - 1)
        .mapToObj(i -> line(chain.get(i), LINE_CHARS_MAX))
        .collect(Collectors.joining("\ncaused by "));
  }

  /** A short text to store often: the start of the first line of {@link #describe}. */
  public static String summarize(Throwable failure) {
    return line(unwrap(failure), LINE_CHARS_MAX / 2);
  }

  private static String line(Throwable failure, int charsMax) {
    String text;
    try {
      text = failure.toString().replaceAll("\\R", " ");
    } catch (Throwable e) { // The message is the user's code.
      return failure.getClass().getName();
    }
    return text.codePointCount(0, text.length()) <= charsMax
        ? text
        : text.substring(0, text.offsetByCodePoints(0, charsMax)) + "...";
  }

  /** Returns the original failure of a future, without {@link CompletionException}. */
  public static Throwable unwrap(Throwable failure) {
    return Completions.unwrap(failure);
  }

  /** Whether the cluster has answered with this error. */
  public static boolean is(@Nullable Throwable failure, EtcdError error) {
    return failure != null
        && unwrap(failure) instanceof EtcdException e
        && e.error().equals(Optional.of(error));
  }

  public static boolean isDenied(Throwable failure) {
    return has(failure, StatusCode.PERMISSION_DENIED);
  }

  /** Whether a write was refused for its own size, so that a smaller one may be sent. */
  public static boolean isTooLarge(Throwable failure) {
    return unwrap(failure) instanceof EtcdException e && SizeErrors.isRequestTooLarge(e);
  }

  /**
   * As {@link #isTooLarge}, but also if etcd's size error may concern the response, as behind a
   * proxy with a namespace. That is a reason to give a write up, and none to send it again.
   */
  public static boolean mayBeTooLarge(Throwable failure) {
    return isTooLarge(failure)
        || (unwrap(failure) instanceof EtcdException e
            && SizeErrors.isReceiveLimitOfGo(e.code(), String.valueOf(e.getMessage())));
  }

  /** Whether no member has answered the call. */
  public static boolean isUnanswered(Throwable failure) {
    return has(failure, StatusCode.UNAVAILABLE) || isTimeout(failure);
  }

  public static boolean isTimeout(Throwable failure) {
    return has(failure, StatusCode.DEADLINE_EXCEEDED);
  }

  public static boolean isClientClosed(Throwable failure) {
    return has(failure, StatusCode.CANCELLED);
  }

  private static boolean has(Throwable failure, StatusCode code) {
    return unwrap(failure) instanceof EtcdException e && e.code() == code;
  }
}
