package io.cornerstone.spring;

import static org.assertj.core.api.Assertions.assertThat;

import io.cornerstone.client.Client;
import io.cornerstone.client.watch.WatchBatch;
import io.cornerstone.client.watch.WatchEvent;
import io.cornerstone.recipes.Coordinator;
import io.cornerstone.recipes.lock.Mutex;
import io.cornerstone.testkit.junit.WithCluster;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Flow;
import org.junit.jupiter.api.Test;
import reactor.adapter.JdkFlowAdapter;
import reactor.core.Disposable;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/** Runs the code of the section on Reactor in {@code docs/guide/spring-boot.md}. */
@WithCluster
class GuideReactorIT {
  private static final Duration PATIENCE = Duration.ofSeconds(60);

  private final CompletableFuture<Long> begun = new CompletableFuture<>();
  private final CompletableFuture<String> written = new CompletableFuture<>();

  @Test
  void theLockLastsUntilTheWorkHasEnded(Client client) throws Exception {
    try (Coordinator coordinator = Coordinator.of(client)) {
      var result = report(coordinator).toFuture();
      assertThat(begun).succeedsWithin(PATIENCE);
      assertThat(coordinator.lock("locks/report").runIfFree(hold -> {})).isFalse();

      written.complete("the report");

      assertThat(result).succeedsWithin(PATIENCE).isEqualTo("the report");
      assertThat(coordinator.lock("locks/report").runIfFree(hold -> {})).isTrue();
    }
  }

  @Test
  void workThatHasBegunKeepsTheLockAfterACancellation(Client client) throws Exception {
    try (Coordinator coordinator = Coordinator.of(client)) {
      Disposable subscription = report(coordinator).subscribe();
      assertThat(begun).succeedsWithin(PATIENCE);

      subscription.dispose();

      assertThat(coordinator.lock("locks/report").runIfFree(hold -> {})).isFalse();
      assertThat(written.complete("the report")).as("the work was not cancelled").isTrue();
      long nextToken = coordinator.lock("locks/report").call(PATIENCE, hold -> hold.fencingToken());
      assertThat(nextToken).isGreaterThan(begun.join());
    }
  }

  private Mono<String> report(Coordinator coordinator) {
    Mono<String> report =
        Mono.fromFuture(() -> coordinator.sessions().session())
            .map(session -> new Mutex(session, "locks/report"))
            .flatMap(mutex ->
                Mono.fromFuture(
                    mutex.callAsync(
                        Duration.ofSeconds(5),
                        hold -> writeReport(hold.fencingToken()).toFuture())))
            .timeout(Duration.ofSeconds(30));
    return report;
  }

  private Mono<String> writeReport(long fencingToken) {
    begun.complete(fencingToken);
    return Mono.fromFuture(written);
  }

  @Test
  void theFluxHasEachChangeAfterTheRevision(Client client) {
    try (Coordinator coordinator = Coordinator.of(client)) {
      long revision = client.kv().put("config/old", "1").join().revision();
      client.kv().put("config/early", "2").join();

      Flow.Publisher<WatchBatch> batches =
          coordinator.client().watch().prefix("config/").from(revision + 1).publish();
      Flux<WatchEvent> changes =
          JdkFlowAdapter.flowPublisherToFlux(batches).flatMapIterable(WatchBatch::events);
      var keys = changes.map(event -> event.key().utf8()).take(2).collectList().toFuture();
      client.kv().put("config/late", "3").join();

      assertThat(keys).succeedsWithin(PATIENCE);
      assertThat(keys.join()).containsExactly("config/early", "config/late");
    }
  }
}
