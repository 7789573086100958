package com.example.bank;

import static org.assertj.core.api.Assertions.assertThat;

import io.cornerstone.client.Client;
import io.cornerstone.client.codec.Codec;
import io.cornerstone.recipes.CoordinatedLock;
import io.cornerstone.recipes.CoordinatedQueue;
import io.cornerstone.recipes.Coordinator;
import io.cornerstone.spring.test.AutoConfigureTestCluster;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.data.jpa.test.autoconfigure.DataJpaTest;
import org.springframework.context.annotation.Import;
import org.springframework.test.context.transaction.TestTransaction;

@DataJpaTest
@AutoConfigureTestCluster
@Import(Ledger.class)
class LedgerTest {
  @Autowired Ledger ledger;
  @Autowired Client client;

  @Test
  void locksUntilTheTransactionEnds() throws Exception {
    try (Coordinator rival = Coordinator.of(client)) { // Acts as another instance.
      CoordinatedLock lock = rival.lock("accounts/anna");

      ledger.book("anna", 100);
      assertThat(lock.runIfFree(hold -> {})).isFalse();

      TestTransaction.end();
      lock.run(Duration.ofSeconds(30), hold -> {});
    }
  }

  @Test
  void locksAgainInTheSameTransaction() {
    ledger.book("bert", 100);
    assertThat(ledger.book("bert", 50)).isEqualTo(150);
  }

  @Test
  void putsAfterTheCommitOfTheTest(@Autowired Coordinator coordinator) {
    CoordinatedQueue<String> queue = coordinator.queue("statements", Codec.UTF8);
    queue.putAfterCommit("rolled back");
    TestTransaction.end();
    TestTransaction.start();
    queue.putAfterCommit("committed");
    TestTransaction.flagForCommit();
    TestTransaction.end();

    assertThat(queue.async().counts().join().waiting()).isOne();
  }
}
