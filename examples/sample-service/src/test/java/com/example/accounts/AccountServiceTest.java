package com.example.accounts;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.cornerstone.client.Client;
import io.cornerstone.testkit.cluster.Capability;
import io.cornerstone.testkit.cluster.Faults;
import io.cornerstone.testkit.cluster.TestCluster;
import io.cornerstone.testkit.cluster.TestMember;
import io.cornerstone.testkit.fault.Fault;
import io.cornerstone.testkit.junit.WithCluster;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Tests the service on a cluster of three members, with three faults. */
@WithCluster(members = 3, needs = Capability.LINKS)
@Timeout(value = 120, unit = TimeUnit.SECONDS)
class AccountServiceTest {
  private static final int PAYMENTS = 30;

  private AccountService one;
  private AccountService other;

  @BeforeEach
  void start(Client client) {
    one = new AccountService(client, "one");
    other = new AccountService(client, "other");
  }

  @AfterEach
  void stop() {
    one.close();
    other.close();
  }

  @Test
  void booksPaymentsWithoutTheLeaderOfTheCluster(TestCluster cluster, Faults faults)
      throws Exception {
    one.pay("rent-1", "anna", 700);

    try (Fault down = faults.kill(cluster.awaitLeader())) {
      other.pay("rent-2", "anna", 700);
    }

    assertEquals(1_400, one.balance("anna"));
  }

  @Test
  void booksEachPaymentOnceIfConnectionsBreak(TestCluster cluster, Faults faults) throws Exception {
    AtomicInteger paid = new AtomicInteger();
    Thread payments =
        new Thread(() -> {
          for (int i = 0; i < PAYMENTS; i++) {
            pay("payment-" + i, "bert");
            paid.incrementAndGet();
          }
        });
    payments.start();

    for (int before = 0; before < PAYMENTS; before = paid.get()) {
      int last = before;
      for (TestMember member : cluster.members()) {
        faults.clients(member).cut().close(); // The calls in progress get no answer.
      }
      cluster.await("another payment", () -> paid.get() > last);
    }

    assertEquals(PAYMENTS, other.balance("bert"));
  }

  private void pay(String id, String account) {
    try {
      one.pay(id, account, 1);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  @Test
  void theOtherInstanceClosesTheDayIfTheLeaderLosesItsSession(TestCluster cluster, Faults faults) {
    cluster.await("a leader", () -> leader() != null);
    AccountService first = leader();
    AccountService second = first == one ? other : one;
    assertTrue(first.closeDay("monday"));

    faults.expire(first.leadership().orElseThrow().fencingToken());

    cluster.await("the other instance to lead", () -> second.leadership().isPresent());
    assertFalse(second.closeDay("monday"));
    assertFalse(first.closeDay("tuesday"));
    assertTrue(second.closeDay("tuesday"));
  }

  private AccountService leader() {
    return one.leadership().isPresent() ? one : other.leadership().isPresent() ? other : null;
  }
}
