package io.cornerstone.examples;

import io.cornerstone.client.Client;
import io.cornerstone.client.watch.WatchBatch;
import io.cornerstone.client.watch.WatchEvent;
import java.io.PrintStream;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Flow;
import java.util.concurrent.TimeUnit;

/**
 * Shows a watch as a {@link Flow.Publisher}: the subscriber requests the next batch after it has
 * processed the last one. No event is dropped, however slow the subscriber is; events that it has
 * not requested stay on the server.
 */
final class PublishedWatch {
  private static final int EVENTS = 100;

  /** Runs on the given endpoints, or on a temporary cluster without arguments. */
  void main(String[] endpoints) throws Exception {
    Demo.run(PublishedWatch::run, endpoints);
  }

  static void run(Client client, PrintStream out) throws Exception {
    long before = client.kv().put("jobs", "").join().revision();
    for (int i = 1; i <= EVENTS; i++) {
      client.kv().put("jobs/" + i, "").join();
    }
    OneByOne subscriber = new OneByOne();
    // Starts with the first job and buffers up to two batches that are not requested yet.
    client.watch().prefix("jobs/").from(before + 1).publish(2).subscribe(subscriber);
    if (!subscriber.done.await(30, TimeUnit.SECONDS)) {
      throw new IllegalStateException("no further event after " + subscriber.last);
    }
    out.println(EVENTS + " events in order, the last is " + subscriber.last);
  }

  /** Processes one batch at a time. Signals are serial, so that the fields need no lock. */
  private static final class OneByOne implements Flow.Subscriber<WatchBatch> {
    private final CountDownLatch done = new CountDownLatch(1);
    private Flow.Subscription subscription = new NoSubscription();
    private int count;
    private volatile String last = "nothing";

    @Override
    public void onSubscribe(Flow.Subscription subscription) {
      this.subscription = subscription;
      subscription.request(1);
    }

    @Override
    public void onNext(WatchBatch batch) {
      for (WatchEvent event : batch.events()) {
        count++;
        if (!event.key().utf8().equals("jobs/" + count)) {
          throw new IllegalStateException("expected job " + count + ", not " + event.key());
        }
        last = event.key().utf8();
      }
      if (count == EVENTS) {
        subscription.cancel();
        done.countDown();
      } else {
        subscription.request(1);
      }
    }

    @Override
    public void onError(Throwable failure) {
      last = failure.toString();
      done.countDown();
    }

    @Override
    public void onComplete() {
      done.countDown();
    }
  }

  private record NoSubscription() implements Flow.Subscription {
    @Override
    public void request(long n) {}

    @Override
    public void cancel() {}
  }
}
