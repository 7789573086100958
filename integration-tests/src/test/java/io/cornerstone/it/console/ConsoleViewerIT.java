package io.cornerstone.it.console;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.cornerstone.cli.console.model.KeyTree;
import io.cornerstone.cli.console.model.RecipeDetail;
import io.cornerstone.cli.console.model.Viewer;
import io.cornerstone.cli.inspect.RecipeId;
import io.cornerstone.client.Bytes;
import io.cornerstone.client.Client;
import io.cornerstone.client.EtcdException;
import io.cornerstone.client.maintenance.StatusResult;
import io.cornerstone.client.observe.CallObserver;
import io.cornerstone.client.observe.ClientObserver;
import io.cornerstone.client.txn.Op;
import io.cornerstone.recipes.internal.quota.QuotaWarning;
import io.cornerstone.testkit.cluster.TestCluster;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** The reads of pages, with a clock that stands still: no page ends early, and no probe is due. */
class ConsoleViewerIT {
  private final TestCluster cluster = TestCluster.start(1);
  private final Client client = Client.connect(RunningConsole.config(cluster));
  private final Viewer viewer =
      new Viewer(client, InstantSource.fixed(Instant.ofEpochSecond(1000)));

  @AfterEach
  void stop() {
    viewer.close();
    cluster.close();
  }

  private boolean isLive() {
    return viewer.changes(0, key -> true, Duration.ZERO).problem() == null;
  }

  @Test
  void aFollowedRecipeIsNotShownFromMemoryDuringAnOutage() {
    RecipeId id = new RecipeId(RecipeId.Shape.LINE, "job");
    cluster.await("a probe", this::isLive);
    long start = viewer.changes(0, key -> true, Duration.ZERO).log().position();
    client.kv().put("ping", "").join();
    cluster.await(
        "a connected watch",
        () -> !viewer.changes(start, key -> true, Duration.ZERO).log().changes().isEmpty());
    RecipeDetail.read(viewer, id, 0);
    cluster.member(0).kill();
    cluster.await("the outage", () -> !isLive());
    assertThatThrownBy(() -> RecipeDetail.read(viewer, id, 0))
        .isInstanceOfSatisfying(EtcdException.class, e -> assertThat(e.isTransient()).isTrue());
  }

  @Test
  void theSizeOfAFolderCostsNoRequest() {
    for (String start : List.of("a/1", "a/2", "b/1", "b/2", "b/3", "c/1")) {
      List<Op> puts = IntStream.range(0, 120).mapToObj(i -> Op.put(start + i, "")).toList();
      client.txn().then(puts).commit().join();
    }
    client.txn().then(Op.put("a", ""), Op.put("a0", "")).commit().join();
    AtomicInteger reads = new AtomicInteger();
    var _ =
        client.observe(
            new ClientObserver() {
              @Override
              public CallObserver callStarted(String method) {
                reads.addAndGet(method.endsWith("/Range") ? 1 : 0);
                return CallObserver.NONE;
              }
            });
    assertThat(new KeyTree(viewer, Bytes.of("")).list(Bytes.of("")).entries())
        .map(entry -> entry.key().utf8() + "=" + entry.keys())
        .containsExactly("a=0", "a/=240", "a0=0", "b/=360", "c/=120");
    assertThat(reads).hasValue(3);
  }

  @Test
  void aFullStoreIsToldWhetherItWasEverCompacted() {
    StatusResult real = client.maintenance().status().join();
    StatusResult.Storage full = new StatusResult.Storage(80, 80, 100, "");
    List<StatusResult> members =
        List.of(real, new StatusResult(real.header(), "", 1, false, real.raft(), full, List.of()));

    assertThat(QuotaWarning.read(client, viewer.readableKey())).isEmpty();
    assertThat(QuotaWarning.read(client, viewer.readableKey(), members).orElseThrow())
        .contains("never been compacted");
    client.kv().compact(client.kv().put("a", "").join().revision()).join();
    assertThat(QuotaWarning.read(client, viewer.readableKey(), members).orElseThrow())
        .doesNotContain("never");
  }
}
