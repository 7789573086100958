package io.cornerstone.it.flow;

import java.util.concurrent.Flow;
import java.util.function.Consumer;

/** Passes all signals on unchanged, and acts after two of them. */
record Tap<T>(
    Flow.Subscriber<? super T> subscriber,
    Consumer<Flow.Subscription> afterSubscribe,
    Runnable afterNext)
    implements Flow.Subscriber<T> {
  @Override
  public void onSubscribe(Flow.Subscription subscription) {
    subscriber.onSubscribe(subscription);
    afterSubscribe.accept(subscription);
  }

  @Override
  public void onNext(T item) {
    subscriber.onNext(item);
    afterNext.run();
  }

  @Override
  public void onError(Throwable failure) {
    subscriber.onError(failure);
  }

  @Override
  public void onComplete() {
    subscriber.onComplete();
  }
}
