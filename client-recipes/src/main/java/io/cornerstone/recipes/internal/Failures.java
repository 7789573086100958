package io.cornerstone.recipes.internal;

import io.cornerstone.client.EtcdException;
import io.cornerstone.protocol.EtcdError;
import io.cornerstone.protocol.StatusCode;
import java.util.Optional;
import java.util.concurrent.CompletionException;
import org.jspecify.annotations.Nullable;

/** Classifies the failures of requests. */
public final class Failures {
  private Failures() {}

  /** Returns the original failure of a future, without {@link CompletionException}. */
  public static Throwable unwrap(Throwable failure) {
    Throwable cause = failure.getCause();
    return failure instanceof CompletionException && cause != null ? cause : failure;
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

  public static boolean isClientClosed(Throwable failure) {
    return has(failure, StatusCode.CANCELLED);
  }

  private static boolean has(Throwable failure, StatusCode code) {
    return unwrap(failure) instanceof EtcdException e && e.code() == code;
  }
}
