package io.cornerstone.client;

import static java.util.Objects.requireNonNull;

import io.cornerstone.client.internal.retry.Transience;
import io.cornerstone.protocol.EtcdError;
import io.cornerstone.protocol.StatusCode;
import java.util.Optional;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ExecutionException;
import org.jspecify.annotations.Nullable;

/**
 * A request failed.
 *
 * <p>A write that fails with this exception was <em>not applied</em>: the server refused it, or it
 * was never sent. If it may have been applied, it fails with the subclass {@link
 * IndeterminateException}. For reads the difference has no meaning.
 *
 * <p>Futures of the client complete with this exception; {@code join()} wraps it in a {@link
 * java.util.concurrent.CompletionException}. A handler such as {@code exceptionally} can get either
 * form.
 */
public class EtcdException extends CornerstoneException {
  private static final long serialVersionUID = 1;

  private final StatusCode code;
  private final @Nullable EtcdError error;

  /**
   * Creates a failure.
   *
   * @param error the etcd error with this message; null if there is none
   */
  public EtcdException(StatusCode code, @Nullable EtcdError error, String message) {
    super(requireNonNull(message, "message"));
    this.code = requireNonNull(code, "code");
    this.error = error;
  }

  /** The gRPC status code. {@code CANCELLED} means that the client, or the cache, is closed. */
  public StatusCode code() {
    return code;
  }

  /**
   * Whether the same request may succeed later, because the cluster is unavailable or overloaded.
   * False if the server refused the request itself or the size of its response, if the client is
   * closed, and for {@code NO_SPACE}, which an operator must resolve.
   *
   * <p>Before you repeat a write, use {@link #isSafeToRetry}: an {@link IndeterminateException} can
   * be transient too.
   */
  public boolean isTransient() {
    return Transience.isTransient(code, String.valueOf(getMessage()))
        && error != EtcdError.NO_SPACE;
  }

  /**
   * Whether a request that has failed in this way has had no effect, and may succeed if it is sent
   * again. This is the predicate for a library of retries. It also accepts the exceptions of {@code
   * join()} and {@code get()}.
   */
  public static boolean isSafeToRetry(Throwable failure) {
    Throwable cause = requireNonNull(failure, "failure");
    while (cause instanceof CompletionException || cause instanceof ExecutionException) {
      cause = cause.getCause();
    }
    return cause instanceof EtcdException failed
        && failed.isTransient()
        && !(failed instanceof IndeterminateException);
  }

  /** The etcd error; empty if the failure did not come from an etcd server. */
  public Optional<EtcdError> error() {
    return Optional.ofNullable(error);
  }
}
