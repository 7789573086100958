package io.cornerstone.client.internal.scan;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.cornerstone.client.CompactedException;
import io.cornerstone.client.EtcdException;
import io.cornerstone.client.KeyRange;
import io.cornerstone.client.fake.FakeKv;
import io.cornerstone.client.internal.callback.ClientFuture;
import io.cornerstone.client.kv.GetOptions;
import io.cornerstone.client.kv.GetResult;
import io.cornerstone.client.kv.KeyValue;
import io.cornerstone.client.kv.ScanOptions;
import io.cornerstone.protocol.StatusCode;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Flow;
import java.util.function.Consumer;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Pages arrive at once, so each signal comes as early as it can. */
class ScanTest {
  private final FakeKv kv = new FakeKv(Runnable::run);
  private final List<String> signals = new ArrayList<>();
  private boolean isReleased;
  private long pageMax = Long.MAX_VALUE;
  private int pageSize = 1;
  private ScanOptions scanOptions = ScanOptions.DEFAULT;
  private final List<GetOptions> requests = new ArrayList<>();

  @BeforeEach
  void fill() {
    kv.write("a", "1");
    kv.write("b", "2");
  }

  @Test
  void signalsNothingWhileOnSubscribeRuns() {
    subscribe(subscription -> subscription.request(5));

    assertThat(signals).containsExactly("subscribed", "a", "b", "complete");
  }

  @Test
  void readsNothingWithoutDemand() {
    subscribe(subscription -> {});

    assertThat(kv.gets).isEmpty();
  }

  @Test
  void readsNothingAfterACancellationInOnSubscribe() {
    subscribe(subscription -> {
      subscription.request(1);
      subscription.cancel();
    });

    assertThat(kv.gets).isEmpty();
    assertThat(signals).containsExactly("subscribed");
  }

  @Test
  void anInvalidRequestFailsTheScanAndReleasesItsStream() {
    subscribe(subscription -> subscription.request(0));

    assertThat(signals).containsExactly("subscribed", "IllegalArgumentException");
    assertThat(isReleased).isTrue();
  }

  @Test
  void asksForFewerKeysAfterAPageThatWasTooLarge() {
    pageSize = 500;
    pageMax = 1;
    subscribe(subscription -> subscription.request(5));

    assertThat(signals).containsExactly("subscribed", "a", "b", "complete");
  }

  @Test
  void failsIfOneKeyIsTooLarge() {
    pageSize = 500;
    pageMax = 0;
    subscribe(subscription -> subscription.request(5));

    assertThat(signals).containsExactly("subscribed", "EtcdException");
  }

  @Test
  void resumesWithALinearizablePageAndKeepsItsRevision() {
    scanOptions = ScanOptions.DEFAULT.withResumeAfterCompaction().withSerializable().withKeysOnly();
    List<Flow.Subscription> scans = new ArrayList<>();
    subscribe(scans::add);
    scans.get(0).request(1);
    long first = kv.revision();
    long newest = kv.write("c", "3");
    kv.failNext(new CompactedException(StatusCode.OUT_OF_RANGE, first, "compacted"));
    scans.get(0).request(5);

    assertThat(signals).containsExactly("subscribed", "a", "b", "c", "complete");
    assertThat(requests).extracting(GetOptions::revision).containsExactly(0L, first, 0L, newest);
    assertThat(requests)
        .extracting(GetOptions::serializable)
        .containsExactly(true, true, false, false);
  }

  @Test
  void refusesToResumeAtAFixedRevision() {
    assertThatThrownBy(() -> ScanOptions.DEFAULT.withRevision(7).withResumeAfterCompaction())
        .isInstanceOf(IllegalArgumentException.class)
        .hasMessageContaining("fixed revision 7");
    assertThatThrownBy(() -> ScanOptions.DEFAULT.withResumeAfterCompaction().withRevision(7))
        .isInstanceOf(IllegalArgumentException.class)
        .hasMessageContaining("fixed revision 7");
  }

  private void subscribe(Consumer<Flow.Subscription> onSubscribe) {
    Pages pages =
        new Pages() {
          @Override
          public CompletableFuture<GetResult> page(KeyRange rest, GetOptions options) {
            requests.add(options);
            if (options.limit() <= pageMax) {
              return kv.get(rest, options);
            }
            ClientFuture<GetResult> refused = new ClientFuture<>(Runnable::run);
            refused.fail(new EtcdException(StatusCode.RESOURCE_EXHAUSTED, null, "too large"));
            return refused;
          }

          @Override
          public void cancel() {
            isReleased = true;
          }
        };
    Scan.publisher(() -> pages, KeyRange.all(), scanOptions.withPageSize(pageSize))
        .subscribe(
            new Flow.Subscriber<>() {
              @Override
              public void onSubscribe(Flow.Subscription subscription) {
                onSubscribe.accept(subscription);
                signals.add("subscribed");
              }

              @Override
              public void onNext(KeyValue item) {
                signals.add(item.key().utf8());
              }

              @Override
              public void onError(Throwable failure) {
                signals.add(failure.getClass().getSimpleName());
              }

              @Override
              public void onComplete() {
                signals.add("complete");
              }
            });
  }
}
