package io.cornerstone.spring;

import static org.assertj.core.api.Assertions.assertThat;

import com.zaxxer.hikari.HikariDataSource;
import io.cornerstone.recipes.CoordinatedQueue;
import io.cornerstone.recipes.Coordinator;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.DataSourceTransactionManager;
import org.springframework.transaction.annotation.EnableTransactionManagement;
import org.springframework.transaction.annotation.Transactional;

/** The guide's controller and settings, on PostgreSQL with Boot's default pool. */
class PoolInOutageIT {
  private static final long ORDER_INTERVAL_MILLIS = 200;

  /** The outage lasts 8 seconds, or 15, which is longer than the session. */
  private static final int ORDERS = Boolean.getBoolean("cornerstone.long") ? 75 : 40;

  /** The outage is known one call timeout after the first order. */
  private static final int FIRST_ORDER_OF_KNOWN_OUTAGE = 30;

  @RegisterExtension final AdapterCluster cluster = new AdapterCluster();

  record Order(int number) {}

  @EnableTransactionManagement
  static class Orders {
    private final Set<Integer> shipped = ConcurrentHashMap.newKeySet();
    private final CoordinatedQueue<Order> orders;
    private final JdbcTemplate db;

    Orders(Coordinator coordinator, JsonCodecs codecs, JdbcTemplate db) {
      this.orders = coordinator.queue("orders", codecs.of(Order.class));
      this.db = db;
    }

    @Transactional
    public void accept(int number) {
      db.update("insert into orders values (?)", number);
      orders.putAfterCommit(new Order(number));
    }

    @QueueListener(value = "orders", concurrency = "2")
    public void ship(Order order) {
      shipped.add(order.number());
    }

    public Set<Integer> shipped() {
      return shipped;
    }
  }

  @Test
  void everyCommittedOrderIsShippedAndOtherRequestsFindFreeConnections(@TempDir Path directory)
      throws Exception {
    try (Postgres postgres = Postgres.start(directory);
        HikariDataSource pool = new HikariDataSource()) {
      pool.setJdbcUrl(postgres.url());
      JdbcTemplate db = new JdbcTemplate(pool);
      db.execute("create table orders (number int primary key)");
      Contexts.bare()
          .withPropertyValues(
              cluster.properties("cornerstone.after-commit-buffer=10000").toArray(String[]::new))
          .withBean(JdbcTemplate.class, () -> db)
          .withBean(DataSourceTransactionManager.class, pool)
          .withBean(Orders.class)
          .run(context -> {
            Orders orders = context.getBean(Orders.class);
            orders.accept(0);
            Contexts.until(() -> orders.shipped().contains(0));

            cluster.beginOutage();
            order(orders, db, pool);
            cluster.endOutage();

            List<@Nullable Integer> committed =
                db.queryForList("select * from orders", Integer.class);
            assertThat(committed).hasSize(ORDERS + 1);
            Contexts.until(() -> orders.shipped().containsAll(committed));
          });
    }
  }

  /** Returns when each request has succeeded. The requests do not wait for each other. */
  private static void order(Orders orders, JdbcTemplate db, HikariDataSource pool)
      throws InterruptedException {
    List<CompletableFuture<?>> requests = new ArrayList<>();
    for (int i = 1; i <= ORDERS; i++) {
      int number = i;
      requests.add(
          CompletableFuture.runAsync(
              () -> orders.accept(number), request -> new Thread(request).start()));
      Thread.sleep(ORDER_INTERVAL_MILLIS);
      if (number >= FIRST_ORDER_OF_KNOWN_OUTAGE) {
        assertThat(pool.getHikariPoolMXBean().getActiveConnections())
            .isLessThan(pool.getMaximumPoolSize());
        assertThat(db.queryForObject("select count(*) from orders", Integer.class)).isPositive();
      }
    }
    requests.forEach(CompletableFuture::join);
  }
}
