package io.cornerstone.recipes.internal.watch;

import static org.assertj.core.api.Assertions.assertThat;

import io.cornerstone.client.Client;
import io.cornerstone.client.watch.WatchBatch;
import io.cornerstone.client.watch.WatchEnd;
import io.cornerstone.client.watch.WatchListener;
import java.lang.reflect.Proxy;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class WatchRetryTest implements WatchListener {
  private final List<WatchEnd> ends = new ArrayList<>();

  /** Members of 0.2.0 cancel a watcher even if it asks for fragments. */
  @Test
  void aRevisionThatTheServerCannotDeliverIsAGap() {
    Client unused =
        (Client)
            Proxy.newProxyInstance(
                getClass().getClassLoader(),
                new Class<?>[] {Client.class},
                (proxy, method, arguments) -> {
                  throw new AssertionError(method);
                });
    WatchEnd denied = new WatchEnd.Refused("etcdserver: permission denied", Optional.empty());
    WatchRetry retry = new WatchRetry(unused, this);

    retry.onClosed(new WatchEnd.Refused("etcdserver: revision 7 exceeds 9", Optional.empty()));
    retry.onClosed(denied);

    assertThat(ends).containsExactly(new WatchEnd.Compacted(0, 0), denied);
  }

  @Override
  public void onEvents(WatchBatch batch) {}

  @Override
  public void onClosed(WatchEnd end) {
    ends.add(end);
  }
}
