package io.cornerstone.recipes.internal.plumbing;

import io.cornerstone.client.IndeterminateException;
import io.cornerstone.internal.environment.ParkingFuture;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * How a {@linkplain Retry repeated} request has ended.
 *
 * @param <T> the response
 */
public sealed interface Outcome<T> {
  /** The failure of an attempt that may have taken effect, or still may; null if there is none. */
  @Nullable IndeterminateException doubt();

  /** The last attempt has a response. With a doubt, that may show the effect of an earlier one. */
  record Answered<T>(T response, @Nullable IndeterminateException doubt) implements Outcome<T> {
    @Override
    public void accept(Consumer<? super T> onResponse, Consumer<Throwable> onFailure) {
      onResponse.accept(response);
    }

    @Override
    public Outcome<T> after(IndeterminateException earlier) {
      return new Answered<>(response, earlier);
    }
  }

  /** No attempt has a response. */
  sealed interface Failed<T> extends Outcome<T> {
    /** The failure of the last attempt. */
    Throwable cause();

    @Override
    default void accept(Consumer<? super T> onResponse, Consumer<Throwable> onFailure) {
      onFailure.accept(cause());
    }

    @Override
    default Outcome<T> after(IndeterminateException earlier) {
      return new Unknown<>(cause(), earlier);
    }
  }

  /** No attempt has had an effect. */
  record NotApplied<T>(Throwable cause) implements Failed<T> {
    @Override
    public @Nullable IndeterminateException doubt() {
      return null;
    }
  }

  /** An attempt may have had an effect. */
  record Unknown<T>(Throwable cause, IndeterminateException doubt) implements Failed<T> {}

  /** Passes the response, or the failure of the last attempt. */
  void accept(Consumer<? super T> onResponse, Consumer<Throwable> onFailure);

  /** Returns the outcome as it is after an earlier attempt that may have taken effect. */
  Outcome<T> after(IndeterminateException earlier);

  /** A future with the response, or with the failure of the last attempt. */
  default CompletableFuture<T> toFuture() {
    CompletableFuture<T> result = new ParkingFuture<>();
    accept(result::complete, result::completeExceptionally);
    return result;
  }
}
