package io.cornerstone.recipes.internal.plumbing;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.cornerstone.client.Client;
import io.cornerstone.internal.environment.Environment;
import java.lang.reflect.Proxy;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.RejectedExecutionException;
import java.util.function.Supplier;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** A wait that fails leaves no request behind, and no result without an owner. */
class BlockingTest {
  private final CompletableFuture<String> request = new CompletableFuture<>();

  private enum Wait {
    GET,
    UNINTERRUPTIBLE,
    TIMED;

    String on(Client client, CompletableFuture<String> call) throws Exception {
      return switch (this) {
        case GET -> Blocking.get(client, call);
        case UNINTERRUPTIBLE -> Blocking.getUninterruptibly(client, call);
        case TIMED -> Blocking.await(call, Deadline.never(client));
      };
    }
  }

  @ParameterizedTest
  @EnumSource
  void errorCancelsTheRequest(Wait wait) {
    Error error = new StackOverflowError();
    assertThatThrownBy(() -> wait.on(whoseWaitsThrow(() -> error), request)).isSameAs(error);
    assertThat(request).isCancelled();
  }

  @ParameterizedTest
  @EnumSource
  void exceptionCancelsTheRequest(Wait wait) {
    Exception full = new RejectedExecutionException();
    assertThatThrownBy(() -> wait.on(whoseWaitsThrow(() -> full), request)).isSameAs(full);
    assertThat(request).isCancelled();
  }

  @ParameterizedTest
  @EnumSource
  void resultThatHasArrivedReachesTheCaller(Wait wait) throws Exception {
    Client client =
        whoseWaitsThrow(() -> {
          request.complete("hold");
          return new StackOverflowError();
        });
    assertThat(wait.on(client, request)).isEqualTo("hold");
  }

  /** The client has only its callback executor, and that has only a clock and a wait. */
  private static Client whoseWaitsThrow(Supplier<Throwable> failure) {
    ClassLoader loader = Client.class.getClassLoader();
    Object environment =
        Proxy.newProxyInstance(
            loader,
            new Class<?>[] {Environment.class},
            (proxy, method, arguments) -> {
              if (method.getName().equals("nanos")) {
                return 0L;
              }
              throw failure.get();
            });
    return (Client)
        Proxy.newProxyInstance(
            loader, new Class<?>[] {Client.class}, (proxy, method, arguments) -> environment);
  }
}
