package io.cornerstone.spring;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import io.cornerstone.client.Client;
import io.cornerstone.recipes.Hold;
import io.cornerstone.recipes.HoldLostException;
import io.cornerstone.testkit.junit.WithCluster;
import io.cornerstone.testkit.namespace.TestNamespace;
import java.io.IOException;
import java.nio.file.Path;
import java.util.concurrent.CountDownLatch;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.context.ApplicationContext;
import org.springframework.core.task.SimpleAsyncTaskExecutor;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.DataSourceTransactionManager;
import org.springframework.jdbc.datasource.DriverManagerDataSource;
import org.springframework.transaction.annotation.EnableTransactionManagement;
import org.springframework.transaction.annotation.Transactional;

/** An interrupt closes the socket that a virtual thread waits for. */
@WithCluster
@Timeout(120)
class InterruptedRollbackIT {
  @EnableTransactionManagement
  static class Methods {
    @UnderLock("outer")
    @Transactional
    public void outer(Runnable body) {
      body.run();
    }

    @UnderLock("inner")
    public void inner(Runnable stop) throws InterruptedException {
      stop.run();
      new CountDownLatch(1).await();
    }
  }

  @Test
  void theCallerOfAStoppedMethodLearnsOfTheLoss(TestNamespace keys, @TempDir Path directory)
      throws IOException {
    try (Postgres server = Postgres.start(directory)) {
      DriverManagerDataSource source = new DriverManagerDataSource(server.url());
      JdbcTemplate db = new JdbcTemplate(source);
      db.execute("create table bookings(cents int)");
      Contexts.on(keys)
          .withBean(DataSourceTransactionManager.class, source)
          .withBean(JdbcTemplate.class, () -> db)
          .withBean(Methods.class)
          .run(context -> {
            Methods bean = context.getBean(Methods.class);
            Consumer<Runnable> inInnerLock =
                stop -> {
                  var _ = catchThrowable(() -> bean.inner(stop));
                };
            assertThat(book(context, inInnerLock))
                .isInstanceOf(HoldLostException.class)
                .cause()
                .hasMessageContaining("the transaction is rolled back");

            // The connection is closed, so the rollback fails. Still, nothing has committed.
            Consumer<Runnable> inStatement =
                stop -> {
                  stop.run();
                  db.execute("select pg_sleep(60)");
                };
            assertThat(book(context, inStatement)).isInstanceOf(HoldLostException.class);
          });

      assertThat(db.queryForList("select * from bookings")).isEmpty();
    }
  }

  /** Writes a row on a virtual thread, and gives the rest of the work a way to lose its lock. */
  private static Throwable book(ApplicationContext context, Consumer<Runnable> rest)
      throws Exception {
    Runnable body =
        () -> {
          Hold hold = CurrentHold.get();
          context.getBean(JdbcTemplate.class).update("insert into bookings values (1)");
          rest.accept(() -> context.getBean(Client.class).kv().delete(hold.key()).join());
        };
    try (SimpleAsyncTaskExecutor callers = new SimpleAsyncTaskExecutor()) {
      callers.setVirtualThreads(true);
      Methods bean = context.getBean(Methods.class);
      return callers.submit(() -> catchThrowable(() -> bean.outer(body))).get();
    }
  }
}
