package io.cornerstone.client.watch;

import static org.assertj.core.api.Assertions.assertThat;

import io.cornerstone.client.Bytes;
import io.cornerstone.client.Header;
import io.cornerstone.client.fake.Eventually;
import io.cornerstone.client.fake.FakeWatch;
import io.cornerstone.client.kv.KeyValue;
import io.cornerstone.client.lease.LeaseId;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Flow;
import org.junit.jupiter.api.Test;

class SlowSubscriberTest {
  @Test
  void pausesAtItsBytesAndResumesAtTheNextRevision() {
    List<FakeWatch.Started> watchers = new CopyOnWriteArrayList<>();
    CompletableFuture<Flow.Subscription> subscription = new CompletableFuture<>();
    FakeWatch.into(watchers)
        .publish()
        .subscribe(
            new Flow.Subscriber<>() {
              @Override
              public void onSubscribe(Flow.Subscription given) {
                subscription.complete(given);
              }

              @Override
              public void onNext(WatchBatch batch) {}

              @Override
              public void onError(Throwable failure) {}

              @Override
              public void onComplete() {}
            });
    FakeWatch.Started first = watchers.get(0);

    first.listener().onEvents(batch(2, 17 << 20));
    assertThat(first.ended()).isNotDone();
    first.listener().onEvents(batch(3, 1));
    assertThat(first.ended()).isDone();

    first.listener().onClosed(new WatchEnd.Closed());
    assertThat(watchers).hasSize(1);
    subscription.join().request(1);
    Eventually.holds(() -> watchers.size() == 2);
    assertThat(watchers.get(1).nextRevision()).isEqualTo(4);
  }

  private static WatchBatch batch(long revision, int bytes) {
    KeyValue kv =
        new KeyValue(Bytes.of("k"), Bytes.of(new byte[bytes]), 2, revision, 1, LeaseId.NONE);
    return new WatchBatch(Header.NONE, List.of(new WatchEvent.Put(kv, Optional.empty())));
  }
}
