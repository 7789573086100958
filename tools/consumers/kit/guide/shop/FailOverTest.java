package shop;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.cornerstone.client.ClientConfig;
import io.cornerstone.client.codec.Codec;
import io.cornerstone.recipes.CoordinatedHold;
import io.cornerstone.recipes.CoordinatedQueue;
import io.cornerstone.recipes.Coordinator;
import io.cornerstone.recipes.LeaderTask;
import io.cornerstone.testkit.cluster.TestCluster;
import io.cornerstone.testkit.fault.Fault;
import io.cornerstone.testkit.junit.WithCluster;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.sql.SQLIntegrityConstraintViolationException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.FutureTask;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

@WithCluster
class FailOverTest {
  static final Duration WAIT = Duration.ofSeconds(30);

  static Coordinator instance(TestCluster cluster) {
    return Coordinator.connect(ClientConfig.DEFAULT.withEndpoints(cluster.endpoints()));
  }

  /** Your code. It returns how many instances were writing. */
  static int writeReport(Coordinator coordinator, AtomicInteger writers) throws Exception {
    return coordinator
        .lock("locks/report")
        .call(
            WAIT,
            hold -> {
              writers.incrementAndGet();
              Thread.sleep(10); // The work.
              return writers.getAndDecrement();
            });
  }

  @Test
  void twoInstancesNeverOverlap(TestCluster cluster) throws Exception {
    AtomicInteger writers = new AtomicInteger();
    try (Coordinator anna = instance(cluster);
        Coordinator bert = instance(cluster)) {
      for (int round = 0; round < 20; round++) {
        FutureTask<Integer> ofBert = new FutureTask<>(() -> writeReport(bert, writers));
        new Thread(ofBert).start();
        assertEquals(1, writeReport(anna, writers));
        assertEquals(1, ofBert.get());
      }
    }
  }

  /** Your code. */
  static class Scheduler implements LeaderTask.Listener {
    volatile boolean isRunning;

    @Override
    public void onElected(CoordinatedHold hold) {
      isRunning = true;
    }

    @Override
    public void onRevoked(CoordinatedHold hold) {
      isRunning = false;
    }
  }

  @Test
  void theOtherInstanceTakesOver(TestCluster cluster) throws Exception {
    Scheduler first = new Scheduler();
    Scheduler second = new Scheduler();
    try (Coordinator leader = instance(cluster);
        Coordinator successor = instance(cluster)) {
      leader.lead("leaders/scheduler", first).awaitLeadership(WAIT);
      successor.lead("leaders/scheduler", second);
      cluster.awaitCandidates("leaders/scheduler", 2);

      cluster.faults().expire("leaders/scheduler");

      cluster.await("the fail-over", () -> second.isRunning && !first.isRunning);
    }
  }

  /** Your code. Its first statement fails if a newer holder has written. */
  static void saveReport(Connection database, CoordinatedHold hold) throws SQLException {
    try (PreparedStatement fence =
        database.prepareStatement(
            """
            merge into fence using (values (?, cast(? as bigint))) mine (name, token) on fence.name = mine.name
            when not matched then insert values (mine.name, mine.token)
            when matched then update set token = case when fence.token <= mine.token then mine.token end
            """)) {
      fence.setString(1, "locks/report");
      fence.setLong(2, hold.fencingToken());
      fence.executeUpdate();
    }
    // Write the report here, in the same transaction.
    database.commit();
  }

  @Test
  void theDatabaseRefusesALateWrite(TestCluster cluster) throws Exception {
    try (Connection database = DriverManager.getConnection("jdbc:h2:mem:;AUTOCOMMIT=OFF");
        Coordinator anna = instance(cluster);
        Coordinator bert = instance(cluster);
        CoordinatedHold old = anna.lock("locks/report").acquire(WAIT)) {
      database
          .createStatement()
          .execute("create table fence (name varchar(255) primary key, token bigint not null)");

      try (Fault paused = cluster.faults().expireUnnoticed("locks/report")) {
        bert.lock("locks/report").run(WAIT, hold -> saveReport(database, hold));

        assertTrue(old.isHeld()); // Anna still believes that she has the lock.
        assertThrows(
            SQLIntegrityConstraintViolationException.class, () -> saveReport(database, old));
      }
      assertFalse(old.isHeld());
    }
  }

  /** Your code. */
  static class Payments {
    final List<String> charged = new ArrayList<>();

    synchronized void charge(String order) {
      if (!charged.contains(order)) {
        charged.add(order);
      }
    }
  }

  @Test
  void aSecondDeliveryChargesNothing(TestCluster cluster) throws Exception {
    Payments payments = new Payments();
    AtomicInteger deliveries = new AtomicInteger();
    try (Coordinator anna = instance(cluster)) {
      CoordinatedQueue<String> orders = anna.queue("orders", Codec.UTF8);
      orders.put("order 7");
      orders.onItem(
          1,
          order -> {
            payments.charge(order);
            if (deliveries.incrementAndGet() == 1) {
              Thread.sleep(WAIT.toMillis()); // Holds back the acknowledgement.
            }
          });
      cluster.await("the first delivery", () -> deliveries.get() == 1);

      cluster.faults().expire("orders");

      cluster.await("the second delivery", () -> deliveries.get() == 2);
      assertEquals(List.of("order 7"), payments.charged);
    }
  }
}
