package io.cornerstone.recipes.sync;

import static org.assertj.core.api.Assertions.assertThat;

import io.cornerstone.client.Client;
import io.cornerstone.client.kv.GetResult;
import io.cornerstone.client.kv.Kv;
import io.cornerstone.client.kv.PutOptions;
import io.cornerstone.client.txn.OpResult;
import io.cornerstone.client.txn.Txn;
import io.cornerstone.client.txn.TxnResult;
import io.cornerstone.client.watch.WatchBatch;
import io.cornerstone.client.watch.WatchEvent;
import io.cornerstone.client.watch.WatchListener;
import io.cornerstone.recipes.session.Session;
import io.cornerstone.testkit.simulation.Simulation;
import io.cornerstone.testkit.simulation.World;
import java.lang.reflect.Proxy;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Function;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class DoubleBarrierSimulationTest {
  private static final Duration TTL = Duration.ofSeconds(60);

  @Test
  void aMemberReceivesNoMoreInALargerBarrier() {
    Simulation.run(
        1,
        world -> {
          Client client = world.cluster(1).newClient();
          double few = receivedPerMember(world, client, 30);
          assertThat(receivedPerMember(world, client, 300)).isLessThan(1.3 * few);
        });
  }

  /** The other member is played by the requests that earlier releases send. */
  @Test
  void meetsAMemberThatDiesAfterTheMarkAmongForeignKeys() {
    Simulation.run(
        2,
        world -> {
          Client client = world.cluster(1).newClient();
          Session other = world.await(Session.open(client, TTL));
          DoubleBarrier member = new DoubleBarrier(world.await(Session.open(client, TTL)), "b", 2);
          world.await(client.kv().put("b/foreign", ""));
          var entered = member.enter();
          world.advance(Duration.ofSeconds(1));
          assertThat(entered).isNotDone();
          PutOptions leased = PutOptions.DEFAULT.withLease(other.leaseId());
          world.await(client.kv().put("b/" + other.leaseId().hex() + "-0", "", leased));
          List.of("x", "y", "z").forEach(name -> world.await(client.kv().put("b/" + name, "")));
          world.await(client.kv().put("b/complete", ""));
          world.await(entered);

          var left = member.leave();
          world.advance(Duration.ofSeconds(3));
          assertThat(left).isNotDone();
          other.detach();
          world.await(left);
        });
  }

  /** The bytes of the keys and values in all responses and events. */
  private static double receivedPerMember(World world, Client client, int size) {
    AtomicLong bytes = new AtomicLong();
    Session session = world.await(Session.open(counting(Client.class, client, bytes), TTL));
    var members = Stream.generate(() -> new DoubleBarrier(session, "b", size)).limit(size).toList();
    inTurn(world, members, DoubleBarrier::enter);
    List<DoubleBarrier> youngestFirst = new ArrayList<>(members);
    Collections.reverse(youngestFirst);
    inTurn(world, youngestFirst, DoubleBarrier::leave);
    assertThat(bytes).hasPositiveValue();
    return bytes.get() / (double) size;
  }

  /** Spreads the calls over three seconds; none completes before the last one. */
  private static void inTurn(
      World world,
      List<DoubleBarrier> members,
      Function<DoubleBarrier, CompletableFuture<Void>> call) {
    List<CompletableFuture<Void>> calls = new ArrayList<>();
    for (DoubleBarrier member : members) {
      assertThat(calls.stream().anyMatch(CompletableFuture::isDone)).isFalse();
      calls.add(call.apply(member));
      world.advance(Duration.ofSeconds(3).dividedBy(members.size()));
    }
    calls.forEach(world::await);
  }

  /** Also wraps the parts of a client that lead to responses, and the listeners of watchers. */
  private static <T> T counting(Class<T> type, Object target, AtomicLong bytes) {
    return type.cast(
        Proxy.newProxyInstance(
            type.getClassLoader(),
            new Class<?>[] {type},
            (proxy, method, arguments) -> {
              if (arguments != null && arguments[0] instanceof WatchListener listener) {
                arguments[0] = counting(WatchListener.class, listener, bytes);
              } else if (arguments != null && arguments[0] instanceof WatchBatch batch) {
                batch.events().forEach(event -> bytes.addAndGet(size(event)));
              }
              Object result = method.invoke(target, arguments);
              if (result instanceof CompletableFuture<?> call) {
                var _ = call.thenAccept(answer -> bytes.addAndGet(size(answer)));
              }
              Class<?> part = method.getReturnType();
              boolean isPart =
                  part == Kv.class
                      || part == Txn.class
                      || part.getPackage() == WatchListener.class.getPackage();
              return isPart && part.isInterface() ? counting(part, result, bytes) : result;
            }));
  }

  private static long size(Object received) {
    if (received instanceof GetResult read) {
      return read.kvs().stream().mapToLong(kv -> kv.key().size() + kv.value().size()).sum();
    } else if (received instanceof TxnResult txn) {
      return txn.results().stream()
          .mapToLong(result -> result instanceof OpResult.Get get ? size(get.result()) : 0)
          .sum();
    }
    return received instanceof WatchEvent event ? event.key().size() : 0; // Values are empty.
  }
}
