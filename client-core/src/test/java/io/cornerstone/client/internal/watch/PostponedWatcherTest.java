package io.cornerstone.client.internal.watch;

import static org.assertj.core.api.Assertions.assertThat;

import io.cornerstone.client.Bytes;
import io.cornerstone.client.KeyRange;
import io.cornerstone.client.fake.FakeEnv;
import io.cornerstone.client.fake.FakeStream;
import io.cornerstone.client.fake.Interleaving;
import io.cornerstone.client.fake.TestSeeds;
import io.cornerstone.client.internal.history.History;
import io.cornerstone.client.internal.scan.JoinBudget;
import io.cornerstone.client.internal.wire.WatchOptions;
import io.cornerstone.client.watch.WatchBatch;
import io.cornerstone.client.watch.WatchEnd;
import io.cornerstone.client.watch.WatchListener;
import io.cornerstone.protocol.wire.WatchRequest;
import io.cornerstone.protocol.wire.WatchResponse;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** A watcher whose fragments find no room, because other reads hold the budget. */
class PostponedWatcherTest {
  private final Interleaving threads = new Interleaving(new Random(TestSeeds.vary(1)));
  private final FakeEnv loop = new FakeEnv(threads.threads(1));
  private final ModelWatchServer server = new ModelWatchServer(new AlwaysZero());
  private final FakeStream<WatchRequest, WatchResponse> stream =
      new FakeStream<>(loop, server::request);
  private final JoinBudget.Claim others = JoinBudget.OF_JVM.claim();

  @AfterEach
  void releaseBudget() {
    others.release();
  }

  @Test
  void continuesByItselfWhenThereIsRoom() {
    List<Long> revisions = new ArrayList<>();
    WatchStream watches = new WatchStream(loop.transport(threads.threads(1)), stream::servedTo);
    assertThat(others.resize(Runtime.getRuntime().maxMemory() / 2)).isTrue();
    server.write("a", 3);
    watches.start(
        KeyRange.single(Bytes.of("a")),
        WatchOptions.DEFAULT.withFragment(),
        1,
        new History(),
        new WatchListener() {
          @Override
          public void onEvents(WatchBatch batch) {
            batch.events().forEach(event -> revisions.add(event.modRevision()));
          }

          @Override
          public void onClosed(WatchEnd end) {
            revisions.clear();
          }
        });
    pass(Duration.ZERO);
    assertThat(revisions).isEmpty();

    others.release();
    pass(Duration.ofMinutes(1));

    assertThat(revisions).containsExactly(2L, 2L, 2L);
  }

  private void pass(Duration time) {
    loop.execute(() -> loop.pass(time.toNanos()));
    threads.run();
    while (server.hasResponse()) {
      loop.execute(() -> stream.receive(server.nextResponse()));
      threads.run();
    }
  }

  /** Makes the server send each event as a fragment. */
  private static final class AlwaysZero extends Random {
    private static final long serialVersionUID = 1;

    @Override
    public int nextInt(int bound) {
      return 0;
    }
  }
}
