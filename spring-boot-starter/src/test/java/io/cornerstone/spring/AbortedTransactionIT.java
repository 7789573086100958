package io.cornerstone.spring;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.cornerstone.client.codec.Codec;
import io.cornerstone.recipes.CoordinatedQueue;
import io.cornerstone.recipes.Coordinator;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Proxy;
import java.sql.Connection;
import java.sql.DatabaseMetaData;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.springframework.aop.support.AopUtils;
import org.springframework.context.annotation.Bean;
import org.springframework.jdbc.datasource.DataSourceTransactionManager;
import org.springframework.jdbc.datasource.DriverManagerDataSource;
import org.springframework.transaction.PlatformTransactionManager;
import org.springframework.transaction.support.TransactionTemplate;

/** After a failed statement, PostgreSQL answers a commit with a rollback, and reports no error. */
class AbortedTransactionIT {
  @RegisterExtension static final SharedApplication APP = new SharedApplication(Database.class);

  private final Postgres database = APP.bean(Postgres.class);
  private final TransactionTemplate transaction =
      new TransactionTemplate(APP.bean(PlatformTransactionManager.class));
  private final CoordinatedQueue<String> queue =
      APP.bean(Coordinator.class).queue(UUID.randomUUID().toString(), Codec.UTF8);

  static class Database {
    @Bean
    Postgres postgres() {
      return new Postgres();
    }

    @Bean
    PlatformTransactionManager manager(Postgres postgres) {
      return new DataSourceTransactionManager(postgres);
    }
  }

  /** H2 with the name of PostgreSQL, and with its refusal of statements after a failure. */
  static class Postgres extends DriverManagerDataSource {
    private final List<String> calls = new ArrayList<>();
    private boolean isAborted;

    Postgres() {
      super("jdbc:h2:mem:");
    }

    @Override
    public Connection getConnection() throws SQLException {
      Connection real = super.getConnection();
      return proxy(
          Connection.class,
          (self, method, arguments) -> {
            calls.add(method.getName());
            if (method.getName().equals("getMetaData")) {
              return proxy(DatabaseMetaData.class, (data, name, none) -> "PostgreSQL");
            } else if (method.getName().equals("createStatement") && isAborted) {
              throw new SQLException("current transaction is aborted", "25P02");
            }
            return AopUtils.invokeJoinpointUsingReflection(real, method, arguments);
          });
    }

    private static <T> T proxy(Class<T> type, InvocationHandler handler) {
      return type.cast(
          Proxy.newProxyInstance(Postgres.class.getClassLoader(), new Class<?>[] {type}, handler));
    }
  }

  @BeforeEach
  void reset() {
    database.calls.clear();
    database.isAborted = false;
  }

  @Test
  void aCaughtFailureSendsNothingAndTellsTheCaller() {
    assertThatThrownBy(() ->
            transaction.executeWithoutResult(status -> {
              queue.putAfterCommit("a");
              database.isAborted = true;
            }))
        .isInstanceOf(IllegalStateException.class)
        .hasMessageContaining("PostgreSQL has aborted");
    assertThat(database.calls).contains("rollback").doesNotContain("commit");
    assertThat(queue.async().counts().join().waiting()).isZero();
  }

  @Test
  void onlyATransactionWithWritesIsChecked() {
    transaction.executeWithoutResult(status -> {});
    assertThat(database.calls).doesNotContain("getMetaData", "createStatement");

    transaction.executeWithoutResult(status -> {
      queue.putAfterCommit("a");
      queue.putAfterCommit("b");
    });
    assertThat(database.calls).containsOnlyOnce("createStatement");
    assertThat(queue.async().counts().join().waiting()).isEqualTo(2);
  }
}
