package io.cornerstone.it.limits;

import static org.assertj.core.api.Assertions.assertThat;

import io.cornerstone.client.Client;
import io.cornerstone.client.EtcdException;
import io.cornerstone.client.KeyRange;
import io.cornerstone.client.internal.callback.ClientFuture;
import io.cornerstone.client.internal.scan.JoinBudget;
import io.cornerstone.client.internal.scan.PagedRead;
import io.cornerstone.client.kv.GetOptions;
import io.cornerstone.client.kv.GetOptions.SortOrder;
import io.cornerstone.client.kv.GetOptions.SortTarget;
import io.cornerstone.client.kv.GetResult;
import io.cornerstone.client.txn.Compare;
import io.cornerstone.client.txn.Op;
import io.cornerstone.client.txn.TxnResult;
import io.cornerstone.protocol.StatusCode;
import io.cornerstone.server.EmbeddedServer;
import io.cornerstone.server.ServerConfig;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** A read in pages has the same result as a single request, whatever its options. */
@Timeout(120)
class PagedReadIT {
  private static final int KEYS = 30;
  private static final int WRITES = 80;

  private final Random random = new Random(Long.getLong("cornerstone.seed", 1));

  @Test
  void randomGetsAndTransactions() {
    try (EmbeddedServer server = EmbeddedServer.start(ServerConfig.DEFAULT);
        Client client = server.newClient()) {
      server.ready().join();
      for (int i = 0; i < WRITES; i++) {
        client.kv().put(key(), "v" + random.nextInt(20)).join();
      }
      SmallPages pages = new SmallPages(client);
      for (int i = 0; i < 200; i++) {
        Op.Get get = get();
        ClientFuture<GetResult> paged = new ClientFuture<>(Runnable::run);
        PagedRead.get(pages, get, JoinBudget.OF_JVM, paged);
        assertThat(paged.join())
            .as("%s", get)
            .isEqualTo(client.kv().get(get.range(), get.options()).join());
      }
      for (int i = 0; i < 20; i++) {
        Op.Nested inner = Op.when(Compare.exists(key())).then(get()).otherwise(get(), get());
        Op.Nested txn = Op.when(Compare.exists(key())).then(get(), inner).otherwise(inner, get());
        ClientFuture<TxnResult> paged = new ClientFuture<>(Runnable::run);
        PagedRead.txn(pages, txn, JoinBudget.OF_JVM, paged);
        assertThat(paged.join()).as("%s", txn).isEqualTo(pages.txn(txn).join());
      }
    }
  }

  private String key() {
    return "k" + random.nextInt(KEYS + 10);
  }

  private Op.Get get() {
    GetOptions options =
        GetOptions.DEFAULT
            .withSort(oneOf(SortTarget.values()), oneOf(SortOrder.values()))
            .withLimit(sometimes(KEYS))
            .withRevision(sometimes(WRITES))
            .withModRevision(sometimes(WRITES), sometimes(WRITES))
            .withCreateRevision(sometimes(WRITES / 4), sometimes(WRITES));
    options = random.nextBoolean() ? options.withLimit(1 + random.nextInt(KEYS)) : options;
    options = random.nextInt(4) == 0 ? options.withKeysOnly() : options;
    options = random.nextInt(20) == 0 ? options.withCountOnly() : options;
    KeyRange[] ranges = {
      KeyRange.all(), KeyRange.prefix("k"), KeyRange.from(key()), KeyRange.single(key())
    };
    return new Op.Get(oneOf(ranges), options);
  }

  private long sometimes(int max) {
    return random.nextInt(5) == 0 ? 1 + random.nextInt(max) : 0;
  }

  private <T> T oneOf(T[] choices) {
    return choices[random.nextInt(choices.length)];
  }

  /** Refuses pages of more than five keys. */
  private record SmallPages(Client client) implements PagedRead.Source {
    @Override
    public CompletableFuture<GetResult> get(KeyRange range, GetOptions options) {
      return options.limit() > 5
          ? CompletableFuture.failedFuture(
              new EtcdException(StatusCode.RESOURCE_EXHAUSTED, null, "the read exceeds"))
          : client.kv().get(range, options);
    }

    @Override
    public CompletableFuture<TxnResult> txn(Op.Nested txn) {
      return client.txn().when(txn.compares()).then(txn.then()).otherwise(txn.otherwise()).commit();
    }

    @Override
    public void afterPause(int attempts, Runnable task) {
      throw new AssertionError("the results of this test are small");
    }

    @Override
    public Object history() {
      return client;
    }
  }
}
