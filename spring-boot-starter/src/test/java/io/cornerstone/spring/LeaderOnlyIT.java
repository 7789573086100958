package io.cornerstone.spring;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.cornerstone.client.Client;
import io.cornerstone.client.KeyRange;
import io.cornerstone.client.txn.Op;
import io.cornerstone.recipes.HoldLostException;
import io.cornerstone.testkit.junit.WithCluster;
import io.cornerstone.testkit.namespace.TestNamespace;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;

@WithCluster
class LeaderOnlyIT {
  static class Relay {
    @LeaderOnly("${election:relay}")
    public Optional<Long> run(Callable<?> work) throws Exception {
      var _ = work.call();
      return Optional.of(CurrentHold.get().fencingToken());
    }
  }

  private static boolean leads(Relay relay) throws Exception {
    return relay.run(() -> 1).isPresent();
  }

  private static CompletableFuture<Optional<Long>> runElsewhere(Relay relay, Callable<?> work)
      throws InterruptedException {
    CountDownLatch begun = new CountDownLatch(1);
    CompletableFuture<Optional<Long>> result = new CompletableFuture<>();
    Callable<?> announced =
        () -> {
          begun.countDown();
          return work.call();
        };
    new Thread(
            () -> {
              try {
                result.complete(relay.run(announced));
              } catch (Exception e) {
                result.completeExceptionally(e);
              }
            })
        .start();
    assertThat(begun.await(30, TimeUnit.SECONDS)).isTrue();
    return result;
  }

  @Test
  void runsOnOneInstanceAndMovesWhenThatStops(TestNamespace keys) {
    ApplicationContextRunner runner = Contexts.on(keys).withBean(Relay.class);
    runner.run(first -> {
      Contexts.until(() -> leads(first.getBean(Relay.class)));
      runner.run(second -> {
        assertThat(leads(second.getBean(Relay.class))).isFalse();
        first.stop();
        assertThat(leads(first.getBean(Relay.class))).isFalse();
        Contexts.until(() -> leads(second.getBean(Relay.class)));
        first.start();
      });
      Contexts.until(() -> leads(first.getBean(Relay.class)));
    });
  }

  @Test
  void resignsOnlyAfterARunningCall(TestNamespace keys, Client client) {
    Contexts.on(keys)
        .withPropertyValues("cornerstone.close-timeout=60s")
        .withBean(Relay.class)
        .run(context -> {
          Relay relay = context.getBean(Relay.class);
          Contexts.until(() -> leads(relay));
          CompletableFuture<Void> mayEnd = new CompletableFuture<>();
          CompletableFuture<Optional<Long>> call =
              runElsewhere(
                  relay,
                  () -> {
                    mayEnd.get();
                    return CurrentHold.get().write(Op.put("last", "word"));
                  });
          CompletableFuture<Void> closed =
              CompletableFuture.runAsync(context::close, task -> new Thread(task).start());
          Contexts.until(() -> !leads(relay));
          mayEnd.complete(null);
          assertThat(call.get()).isPresent();
          closed.get();
          assertThat(client.kv().get(KeyRange.prefix("relay/")).join().kvs()).isEmpty();
        });
  }

  @Test
  void interruptsACallThatOutlastsTheGrace(TestNamespace keys) {
    Contexts.on(keys)
        .withPropertyValues("cornerstone.close-timeout=200ms")
        .withBean(Relay.class)
        .run(context -> {
          Relay relay = context.getBean(Relay.class);
          Contexts.until(() -> leads(relay));
          CompletableFuture<?> call = runElsewhere(relay, new CompletableFuture<>()::get);
          context.stop();
          assertThatThrownBy(() -> call.get(30, TimeUnit.SECONDS))
              .hasRootCauseInstanceOf(InterruptedException.class);
        });
  }

  @Test
  void interruptsACallAfterALossAndLeadsAgain(TestNamespace keys, Client client) {
    Contexts.on(keys)
        .withBean(Relay.class)
        .run(context -> {
          Relay relay = context.getBean(Relay.class);
          Contexts.until(() -> leads(relay));
          CompletableFuture<?> call = runElsewhere(relay, new CompletableFuture<>()::get);
          client.kv().delete(KeyRange.prefix("relay/")).join();
          assertThatThrownBy(() -> call.get(30, TimeUnit.SECONDS))
              .cause()
              .isInstanceOf(HoldLostException.class)
              .satisfies(lost ->
                  assertThat(String.valueOf(lost.getCause())).doesNotContain("MethodFailure"));
          Contexts.until(() -> leads(relay));
        });
  }

  @Test
  void campaignsForABeanThatTheStartHasNotSeen(TestNamespace keys) {
    Contexts.on(keys)
        .run(context -> {
          Relay relay = context.getAutowireCapableBeanFactory().createBean(Relay.class);
          Contexts.until(() -> leads(relay));
          context.stop();
          assertThat(leads(relay)).isFalse();
        });
  }
}
