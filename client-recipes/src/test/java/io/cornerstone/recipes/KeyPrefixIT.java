package io.cornerstone.recipes;

import static java.util.concurrent.TimeUnit.SECONDS;
import static org.assertj.core.api.Assertions.assertThat;

import io.cornerstone.client.Bytes;
import io.cornerstone.client.Client;
import io.cornerstone.client.ClientConfig;
import io.cornerstone.client.KeyRange;
import io.cornerstone.client.election.LeaderKey;
import io.cornerstone.client.kv.KeyValue;
import io.cornerstone.client.lease.LeaseId;
import io.cornerstone.client.txn.Op;
import io.cornerstone.client.txn.Txn;
import io.cornerstone.client.view.Namespace;
import io.cornerstone.recipes.lock.Mutex;
import io.cornerstone.recipes.session.Session;
import io.cornerstone.testkit.junit.WithCluster;
import io.cornerstone.testkit.namespace.TestNamespace;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@WithCluster
@Timeout(60)
class KeyPrefixIT {
  @Test
  void callsAndEventsStayUnderThePrefix(Client store, TestNamespace test) throws Exception {
    store.kv().put("calls0", "outside").join();
    ClientConfig config =
        ClientConfig.fromProperties(Map.of("key-prefix", test.prefix() + "calls/"));
    try (Client client = Client.connect(config.withEndpoints(store.config().endpoints()))) {
      CompletableFuture<Bytes> event = new CompletableFuture<>();
      client.watch().listen(change -> event.complete(change.key())).created().join();
      client.kv().put("a", "1").join();

      assertThat(event.get(30, SECONDS).utf8()).isEqualTo("a");
      assertThat(keys(client, "")).containsExactly("a");
      assertThat(keys(store, "calls")).containsExactly("calls/a", "calls0");
      client.kv().delete(KeyRange.all()).join();
      assertThat(keys(store, "calls")).containsExactly("calls0");
    }
  }

  @Test
  void aHoldGuardsTransactionsOfTheClientAndOfItsViews(Client store, TestNamespace test) {
    try (Client client = Client.connect(store.config().withKeyPrefix(test.prefix() + "guards/"));
        Session session = Session.open(client).join()) {
      Hold hold = new Mutex(session, "lock").acquire().join();
      assertThat(keys(store, "guards/lock/")).hasSize(1);
      Txn plain = client.txn().guardedBy(hold).then(Op.put("a", "1"));
      Txn inView = Namespace.of(client, "view/").txn().guardedBy(hold).then(Op.put("b", "1"));
      Op nested = new Op.Nested(List.of(), List.of(Op.put("c", "1")), List.of()).guardedBy(hold);

      plain.commit().join();
      inView.commit().join();
      client.txn().then(nested).commit().join();
      hold.close();

      assertThat(keys(store, "guards/")).containsExactly("guards/a", "guards/c", "guards/view/b");
      assertThat(plain.commit().join().succeeded()).isFalse();
    }
  }

  @Test
  void theServicesOfTheServerUseThePrefix(Client store, TestNamespace test) {
    try (Client client =
        Client.connect(store.config().withKeyPrefix(test.prefix() + "services/"))) {
      LeaseId lease = client.leases().grant(Duration.ofMinutes(1)).join().id();
      Bytes lock = client.lockService().lock("lock", lease).join().key();
      LeaderKey leader = client.electionService().campaign("vote", lease, "a").join().leader();
      client.electionService().proclaim(leader, "b").join();

      KeyValue leading = client.electionService().leader("vote").join().kv();
      assertThat(leading.key()).isEqualTo(leader.key());
      assertThat(leading.value().utf8()).isEqualTo("b");
      assertThat(keys(client, "")).containsExactly(lock.utf8(), leader.key().utf8());
      client.lockService().unlock(lock).join();
      client.electionService().resign(leader).join();
      assertThat(keys(store, "services/")).isEmpty();
    }
  }

  private static List<String> keys(Client client, String prefix) {
    return client.kv().get(KeyRange.prefix(prefix)).join().kvs().stream()
        .map(kv -> kv.key().utf8())
        .toList();
  }
}
