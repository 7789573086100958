package io.cornerstone.it.flow;

import static java.util.concurrent.TimeUnit.MILLISECONDS;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.concurrent.CountDownLatch;
import org.reactivestreams.Publisher;
import org.reactivestreams.tck.TestEnvironment;

/** Times for the TCK with which a slow machine cannot fail a rule. */
final class PatientEnvironment extends TestEnvironment {
  private static final long SIGNAL_MILLIS = 60_000;

  /** How long a rule looks for a signal that must not come. */
  private static final long SILENCE_MILLIS = 5;

  private static final long POLL_MILLIS = 1;

  PatientEnvironment() {
    super(SIGNAL_MILLIS, SILENCE_MILLIS, POLL_MILLIS);
  }

  @Override
  public <T> ManualSubscriber<T> newManualSubscriber(Publisher<T> publisher, long timeoutMillis)
      throws InterruptedException {
    ManualSubscriber<T> subscriber = new PatientSubscriber<>(this);
    subscribe(publisher, subscriber, timeoutMillis);
    return subscriber;
  }

  /** The TCK 1.0.4 gives up on an expected error after one poll, whatever its timeout. */
  private static final class PatientSubscriber<T>
      extends ManualSubscriberWithSubscriptionSupport<T> {
    private final CountDownLatch failed = new CountDownLatch(1);

    PatientSubscriber(TestEnvironment environment) {
      super(environment);
    }

    @Override
    public void onError(Throwable cause) {
      try {
        super.onError(cause);
      } finally {
        failed.countDown();
      }
    }

    @Override
    public <E extends Throwable> E expectError(
        Class<E> expected, long timeoutMillis, long pollMillis, String message) throws Exception {
      assertThat(failed.await(timeoutMillis, MILLISECONDS)).as(message).isTrue();
      return super.expectError(expected, timeoutMillis, pollMillis, message);
    }
  }
}
