package io.cornerstone.client;

import static org.assertj.core.api.Assertions.assertThat;

import io.cornerstone.protocol.EtcdError;
import io.cornerstone.protocol.StatusCode;
import java.util.List;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeoutException;
import org.junit.jupiter.api.Test;

class EtcdExceptionTest {
  private static final EtcdException UNSENT =
      new EtcdException(StatusCode.UNAVAILABLE, null, "down");

  @Test
  void aRequestWithoutEffectIsSafeToRetryAlsoFromAFuture() {
    assertThat(List.of(UNSENT, new CompletionException(UNSENT), new ExecutionException(UNSENT)))
        .allMatch(EtcdException::isSafeToRetry);
  }

  @Test
  void noOtherFailureIsSafeToRetry() {
    assertThat(
            List.of(
                new CompletionException(
                    new IndeterminateException(StatusCode.UNAVAILABLE, null, "lost")),
                new EtcdException(StatusCode.NOT_FOUND, EtcdError.LEASE_NOT_FOUND, "no lease"),
                new IllegalStateException("the second step has failed", UNSENT),
                new CompletionException(null),
                new TimeoutException()))
        .noneMatch(EtcdException::isSafeToRetry);
  }
}
