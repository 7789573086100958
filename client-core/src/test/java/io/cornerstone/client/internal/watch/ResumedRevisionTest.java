package io.cornerstone.client.internal.watch;

import static org.assertj.core.api.Assertions.assertThat;

import io.cornerstone.client.fake.Steps;
import io.cornerstone.client.internal.history.History;
import io.cornerstone.client.internal.wire.WatchOptions;
import io.cornerstone.client.watch.WatchBatch;
import io.cornerstone.client.watch.WatchEnd;
import io.cornerstone.client.watch.WatchListener;
import io.cornerstone.protocol.wire.Event;
import io.cornerstone.protocol.wire.KeyValue;
import io.cornerstone.protocol.wire.ResponseHeader;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Executor;
import org.junit.jupiter.api.Test;

/** A copy is compared at the revision where its watcher has resumed, so it must learn that one. */
class ResumedRevisionTest implements WatchListener, WatcherHandle.Owner {
  private final Steps steps = new Steps();
  private final List<Long> resumedAt = new ArrayList<>();
  private final WatcherHandle handle =
      new WatcherHandle(1, new History(), WatchOptions.DEFAULT, this, this);

  @Test
  void aListenerThatIsBehindLearnsWhereTheWatcherHasResumed() {
    handle.movedTo(5);
    receive(5);
    handle.movedTo(20);
    handle.onConnectionChange(false);
    handle.onConnectionChange(true);
    receive(30);
    handle.movedTo(40);

    steps.run();

    assertThat(resumedAt).containsExactly(20L);
  }

  private void receive(long revision) {
    Event put = Event.newBuilder().setKv(KeyValue.newBuilder().setModRevision(revision)).build();
    handle.onEvents(ResponseHeader.getDefaultInstance(), List.of(put));
  }

  @Override
  public void onConnectionChange(boolean isConnected) {
    if (isConnected) {
      resumedAt.add(handle.nextRevision());
    }
  }

  @Override
  public void onEvents(WatchBatch batch) {}

  @Override
  public void onClosed(WatchEnd end) {}

  @Override
  public void close(WatcherHandle closed) {}

  @Override
  public void queueChanged(WatcherHandle changed) {}

  @Override
  public Executor callbacks() {
    return steps;
  }
}
