package io.cornerstone.recipes.sync;

import static org.assertj.core.api.Assertions.assertThat;

import io.cornerstone.client.Client;
import io.cornerstone.client.kv.GetResult;
import io.cornerstone.client.kv.Kv;
import io.cornerstone.client.kv.PutOptions;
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

  /** Counts the keys of all reads and the messages of all watchers. */
  private static double receivedPerMember(World world, Client client, int size) {
    AtomicLong keys = new AtomicLong();
    Session session = world.await(Session.open(counting(Client.class, client, keys), TTL));
    long before = world.await(client.diagnose()).watches().received();
    var members = Stream.generate(() -> new DoubleBarrier(session, "b", size)).limit(size).toList();
    inTurn(world, members, DoubleBarrier::enter);
    List<DoubleBarrier> youngestFirst = new ArrayList<>(members);
    Collections.reverse(youngestFirst);
    inTurn(world, youngestFirst, DoubleBarrier::leave);
    long messages = world.await(client.diagnose()).watches().received() - before;
    return (keys.get() + messages) / (double) size;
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

  private static <T> T counting(Class<T> type, Object target, AtomicLong keys) {
    return type.cast(
        Proxy.newProxyInstance(
            type.getClassLoader(),
            new Class<?>[] {type},
            (proxy, method, arguments) -> {
              Object result = method.invoke(target, arguments);
              if (result instanceof CompletableFuture<?> call) {
                var unused =
                    call.thenAccept(
                        answer ->
                            keys.addAndGet(
                                answer instanceof GetResult read ? read.kvs().size() : 0));
              }
              return method.getReturnType() == Kv.class ? counting(Kv.class, result, keys) : result;
            }));
  }
}
