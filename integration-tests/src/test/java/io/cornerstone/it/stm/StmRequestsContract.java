package io.cornerstone.it.stm;

import static io.cornerstone.it.view.LiveTarget.await;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.cornerstone.client.Bytes;
import io.cornerstone.client.Client;
import io.cornerstone.client.EtcdException;
import io.cornerstone.client.KeyRange;
import io.cornerstone.client.Keyspace;
import io.cornerstone.client.codec.Codec;
import io.cornerstone.client.fake.Tap;
import io.cornerstone.client.kv.KeyValue;
import io.cornerstone.client.kv.Kv;
import io.cornerstone.client.kv.PutOptions;
import io.cornerstone.client.lease.LeaseId;
import io.cornerstone.client.stm.BlockingTransaction;
import io.cornerstone.client.stm.Isolation;
import io.cornerstone.client.stm.Stm;
import io.cornerstone.client.stm.StmKey;
import io.cornerstone.client.stm.StmResult;
import io.cornerstone.client.txn.Compare;
import io.cornerstone.client.view.Namespace;
import io.cornerstone.it.view.LiveTarget;
import io.cornerstone.protocol.EtcdError;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests of batches, leases, guards and limits, which depend on how a server runs requests. */
abstract class StmRequestsContract {
  private static final List<StmKey<String>> KEYS =
      IntStream.range(0, 200).mapToObj(i -> StmKey.of("k/" + i, Codec.UTF8)).toList();

  private final AtomicInteger runs = new AtomicInteger();

  protected abstract LiveTarget target();

  @ParameterizedTest
  @EnumSource(names = {"SERIALIZABLE_SNAPSHOT", "READ_COMMITTED"})
  void readsManyKeysAtOneRevision(Isolation isolation) throws Exception {
    target().put("n/k/199", "old");
    AtomicInteger requests = new AtomicInteger();
    Keyspace changing =
        new Tap(
            Namespace.of(target().client(), "n/"),
            call -> {
              if ((call.is("commit") || call.is("get")) && requests.incrementAndGet() == 2) {
                target().put("n/k/199", "new");
              }
              return call.proceed();
            });
    List<Optional<String>> values =
        Stm.of(changing).withIsolation(isolation).call(tx -> tx.getAll(KEYS));
    assertThat(values).hasSize(200).last().isEqualTo(Optional.of("old"));
    assertThat(requests).hasValue(2);
  }

  @Test
  void aBatchHasMixedTypesAndOwnWrites() {
    target().put("number", "7");
    StmKey<Long> number = StmKey.of("number", Codec.DECIMAL);
    StmResult<List<Optional<Object>>> result =
        await(
            Stm.of(target().client())
                .run(tx -> {
                  tx.put(KEYS.get(0), "mine");
                  return tx.getAll(List.of(number, KEYS.get(0), KEYS.get(1), number));
                }));
    assertThat(result.orElseThrow())
        .map(value -> value.orElse("none"))
        .containsExactly(7L, "mine", "none", 7L);
  }

  @Test
  void repeatsACallOnItsThreadIfABatchIsCompacted() throws Exception {
    Kv kv = target().client().kv();
    Thread caller = Thread.currentThread();
    List<Optional<String>> values =
        Stm.of(target().client())
            .call(tx -> {
              assertThat(Thread.currentThread()).isSameAs(caller);
              if (tx.range(KeyRange.prefix("k/")).isEmpty()) {
                await(kv.compact(await(kv.put("k/0", "new")).revision()));
              }
              return tx.getAll(KEYS);
            });
    assertThat(values.get(0)).contains("new");
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void keepsALeaseOnlyOnRequest(boolean readsFirst) throws Exception {
    Client client = target().client();
    LeaseId lease = await(client.leases().grant(Duration.ofMinutes(5))).id();
    for (String key : List.of("k/0", "k/1", "k/2")) {
      await(client.kv().put(key, "old", PutOptions.DEFAULT.withLease(lease)));
    }
    Stm.of(client)
        .call(tx -> {
          tx.getAll(KEYS.subList(0, readsFirst ? 5 : 0));
          tx.put("k/0", "new");
          tx.delete("k/2");
          tx.put(Bytes.of("k/4"), Bytes.EMPTY, lease);
          KEYS.subList(1, 5).forEach(key -> tx.putKeepingLease(key, "new"));
          return true;
        });
    assertThat(await(client.kv().get(KeyRange.prefix("k/"))).kvs())
        .allMatch(kv -> kv.value().utf8().equals("new"))
        .map(KeyValue::lease)
        .containsExactly(LeaseId.NONE, lease, LeaseId.NONE, LeaseId.NONE, lease);
  }

  @Test
  void tellsALostGuardFromAConflict() throws Exception {
    target().put("owner", "me");
    Stm stm =
        Stm.of(Namespace.of(target().client(), "n/"))
            .guardedBy(() -> List.of(Compare.exists("owner")))
            .guardedBy(() -> List.of(Compare.missing("frozen")));
    Stm.Body<Integer, RuntimeException> body =
        tx -> {
          if (tx.get("x").isEmpty()) {
            target().put("n/x", "theirs");
          }
          tx.put("x", "mine");
          return runs.incrementAndGet();
        };
    assertThat(stm.call(body)).isEqualTo(2);
    Optional<Bytes> written = stm.call(tx -> tx.get("x"));
    assertThat(written).contains(Bytes.of("mine"));

    target().put("frozen", "yes");
    assertThatThrownBy(() -> stm.call(body)).hasMessageContaining("guard no longer holds");
    assertThatThrownBy(() -> stm.call(tx -> tx.get("x"))).hasMessageContaining("guard");
    assertThat(runs).hasValue(3);
  }

  @Test
  void aGuardLowersTheLimitByItsConditions() throws Exception {
    Stm stm =
        Stm.of(target().client())
            .guardedBy(() -> List.of(Compare.missing("frozen"), Compare.missing("closed")));
    stm.call(tx -> writeKeys(tx, 126));
    assertThatThrownBy(() -> stm.call(tx -> writeKeys(tx, 127)))
        .hasMessageContainingAll("127 conditions and 127 writes", "the guards leave 126");
  }

  private static int writeKeys(BlockingTransaction tx, int count) throws InterruptedException {
    tx.getAll(KEYS.subList(0, count));
    KEYS.subList(0, count).forEach(key -> tx.put(key, "new"));
    return count;
  }

  @Test
  void countsTheConditionsOfACommitThatIsTooLarge() throws Exception {
    Stm.Body<Integer, RuntimeException> body =
        tx -> {
          tx.getAll(KEYS);
          tx.put(KEYS.get(0), "new");
          return runs.incrementAndGet();
        };
    Stm stm = Stm.of(target().client());
    assertThatThrownBy(() -> stm.call(body))
        .hasMessageContainingAll("200 conditions", "Isolation.SNAPSHOT", "--max-txn-ops")
        .isInstanceOfSatisfying(
            EtcdException.class, e -> assertThat(e.error()).contains(EtcdError.TOO_MANY_OPS));
    assertThat(stm.withIsolation(Isolation.SNAPSHOT).call(body)).isEqualTo(2);
  }
}
