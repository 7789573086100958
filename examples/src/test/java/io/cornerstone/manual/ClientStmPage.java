package io.cornerstone.manual;

import io.cornerstone.client.codec.Codec;
import io.cornerstone.client.stm.Stm;
import io.cornerstone.client.stm.StmKey;
import java.util.concurrent.CompletableFuture;

/** The code of {@code docs/reference/client-stm.md}. */
@SuppressWarnings("UnusedVariable")
abstract class ClientStmPage extends Surroundings {
  void example() throws Exception {
    StmKey<Long> anna = StmKey.of("accounts/anna", Codec.DECIMAL);
    StmKey<Long> bert = StmKey.of("accounts/bert", Codec.DECIMAL);
    boolean isPaid =
        Stm.of(client)
            .call(tx -> {
              long balance = tx.get(anna).orElse(0L);
              if (balance < 7) {
                return false;
              }
              tx.put(anna, balance - 7);
              tx.put(bert, tx.get(bert).orElse(0L) + 7);
              return true;
            });
  }

  void withFutures(StmKey<Long> anna) {
    CompletableFuture<Void> deposit =
        Stm.of(client)
            .callAsync(tx -> tx.get(anna).thenAccept(old -> tx.put(anna, old.orElse(0L) + 7)));
  }
}
