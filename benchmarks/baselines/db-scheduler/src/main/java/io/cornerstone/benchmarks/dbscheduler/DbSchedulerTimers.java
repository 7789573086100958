package io.cornerstone.benchmarks.dbscheduler;

import com.github.kagkarlsson.scheduler.Scheduler;
import com.github.kagkarlsson.scheduler.SchedulerBuilder;
import com.github.kagkarlsson.scheduler.SchedulerClient;
import com.github.kagkarlsson.scheduler.task.TaskInstance;
import com.github.kagkarlsson.scheduler.task.helper.OneTimeTask;
import com.github.kagkarlsson.scheduler.task.helper.Tasks;
import com.zaxxer.hikari.HikariDataSource;
import io.cornerstone.benchmarks.recipes.TimerClient;
import io.cornerstone.benchmarks.recipes.TimerLoad;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.time.Instant;
import java.util.concurrent.ExecutionException;
import java.util.function.Consumer;

/**
 * db-scheduler with its default settings. With {@code -Dprefetch=N}, it polls each second in place
 * of every ten, and locks and fetches with one statement up to N rows more than it has threads.
 */
public final class DbSchedulerTimers implements TimerClient {
  private static final String TASK = "reminders";
  private static final int CONNECTIONS = 16;

  /** For polls and heartbeats, beside one for each thread of the handler. */
  private static final int SPARE_CONNECTIONS = 6;

  /** The columns and indexes that db-scheduler prescribes for PostgreSQL. */
  private static final String SCHEMA =
      """
      create table scheduled_tasks (
        task_name text not null, task_instance text not null, task_data bytea,
        execution_time timestamptz not null, picked boolean not null, picked_by text,
        last_success timestamptz, last_failure timestamptz, consecutive_failures int,
        last_heartbeat timestamptz, version bigint not null, priority smallint,
        primary key (task_name, task_instance));
      create index on scheduled_tasks (execution_time);
      create index on scheduled_tasks (last_heartbeat);
      """;

  private final HikariDataSource pool = new HikariDataSource();
  private final SchedulerClient client;
  private Runnable stop = () -> {};

  private DbSchedulerTimers(String url) {
    pool.setJdbcUrl(url);
    pool.setMaximumPoolSize(CONNECTIONS);
    try (Connection connection = pool.getConnection();
        Statement statement = connection.createStatement()) {
      statement.execute(SCHEMA);
    } catch (SQLException e) {
      throw new IllegalStateException("the table was not created", e);
    }
    this.client = SchedulerClient.Builder.create(pool).build();
  }

  /** See {@link TimerLoad#run}. */
  public static void main(String[] arguments) throws InterruptedException, ExecutionException {
    TimerLoad.run(arguments, DbSchedulerTimers::new);
  }

  @Override
  public void set(String key, Instant due, String payload) {
    if (!client.scheduleIfNotExists(new TaskInstance<>(TASK, key, payload), due)) {
      throw new IllegalStateException("the key is in use: " + key);
    }
  }

  @Override
  public void start(int threads, Consumer<Instant> handler) {
    pool.setMaximumPoolSize(Math.max(CONNECTIONS, threads + SPARE_CONNECTIONS));
    OneTimeTask<String> task =
        Tasks.oneTime(TASK, String.class)
            .execute((instance, context) -> handler.accept(context.getExecution().executionTime));
    SchedulerBuilder builder = Scheduler.create(pool, task).threads(threads);
    int prefetch = Integer.getInteger("prefetch", 0);
    if (prefetch > 0) {
      double rowsPerThread = (double) (threads + prefetch) / threads;
      builder.pollingInterval(Duration.ofSeconds(1)).pollUsingLockAndFetch(1.0, rowsPerThread);
    }
    Scheduler scheduler = builder.build();
    scheduler.start();
    stop = scheduler::stop;
  }

  @Override
  public void close() {
    stop.run();
    pool.close();
  }
}
