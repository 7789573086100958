package io.cornerstone.spring;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.cornerstone.client.codec.Codec;
import io.cornerstone.client.txn.Op;
import io.cornerstone.recipes.CoordinatedJob;
import io.cornerstone.recipes.CoordinatedQueue;
import io.cornerstone.recipes.Coordinator;
import io.cornerstone.recipes.HoldLostException;
import io.cornerstone.recipes.JobRun;
import io.cornerstone.recipes.Schedule;
import io.cornerstone.recipes.queue.Delivery;
import io.cornerstone.spring.Transacting.Code;
import java.time.Duration;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.DataSourceTransactionManager;
import org.springframework.transaction.support.TransactionTemplate;

/** Calls that record work as done are refused while a rollback could still undo that work. */
class RefusedInTransactionIT {
  private static final Duration WAIT = Duration.ofSeconds(30);

  @RegisterExtension
  static final SharedApplication APP =
      new SharedApplication(TransactionsIT.Database.class, Transacting.class, Work.class);

  private final Coordinator own = APP.bean(Coordinator.class);
  private final Transacting in = APP.bean(Transacting.class);
  private final CoordinatedQueue<String> queue = own.queue(newName(), Codec.UTF8);

  interface Step<T> {
    void run(T argument) throws Exception;
  }

  static class Work {
    static final BlockingQueue<Step<JobRun>> RUNS = new LinkedBlockingQueue<>();
    static final BlockingQueue<Step<Delivery<String>>> ITEMS = new LinkedBlockingQueue<>();

    @ScheduledJob(value = "job", onDemand = true)
    public void job(JobRun run) throws Exception {
      RUNS.remove().run(run);
    }

    @QueueListener(value = "items", deliveriesMax = "1")
    public void receive(Delivery<String> item) throws Exception {
      ITEMS.remove().run(item);
    }
  }

  private static String newName() {
    return UUID.randomUUID().toString();
  }

  private static void assertRefused(Code code, String remedy) {
    assertThatThrownBy(code::run)
        .isInstanceOf(IllegalStateException.class)
        .hasMessageContaining(remedy);
  }

  /** Lets background work run a step, and throws what the step throws. */
  private static <T> void runIn(BlockingQueue<Step<T>> work, Code start, Step<T> step)
      throws Exception {
    CompletableFuture<Boolean> end = new CompletableFuture<>();
    work.add(argument -> {
      try {
        step.run(argument);
        end.complete(true);
      } catch (Throwable e) {
        end.completeExceptionally(e);
      }
    });
    start.run();
    assertThat(end.get(30, TimeUnit.SECONDS)).isTrue();
  }

  @Test
  void onceRefusesWorkThatIsNotDoneYet() throws Exception {
    String remedy = "the transaction belongs inside the work";
    in.eachOpenTransaction(() -> {
      assertRefused(() -> own.once("seed", hold -> {}), remedy);
      assertRefused(() -> own.once("seed", WAIT, hold -> {}), remedy);
    });

    assertThat(own.once("seed", hold -> in.writing(() -> {}))).isTrue();
    in.eachOpenTransaction(() -> assertThat(own.once("seed", hold -> {})).isFalse());
  }

  @Test
  void onceRunsWhereNoTransactionIsOpen() throws Exception {
    in.eachPlaceWithoutOpenTransaction(() -> assertThat(own.once(newName(), hold -> {})).isTrue());
  }

  @Test
  void anAcknowledgementIsRefusedAndTheDeliveryGoesOn() throws Exception {
    queue.put("a");
    queue.put("b");
    for (Delivery<String> item : List.of(queue.take(), queue.poll(WAIT).orElseThrow())) {
      in.eachOpenTransaction(() -> {
        assertRefused(() -> item.ack().join(), "after the transaction");
        assertRefused(() -> item.ack(Op.put("k", "v")).join(), "after the transaction");
        assertRefused(() -> queue.async().ackAll(List.of(item)).join(), "after the transaction");
      });
      assertThat(item.isHeld()).isTrue();
      item.ack().join();
    }
  }

  @Test
  void acknowledgesWhereNoTransactionIsOpen() throws Exception {
    in.eachPlaceWithoutOpenTransaction(() -> {
      queue.put("a");
      queue.take().ack().join();
    });
    assertThat(queue.counts().waiting()).isZero();
  }

  @Test
  void aManagerThatIsNoBeanRefusesOnlyBeforeItsCommit() throws Exception {
    var manager =
        new DataSourceTransactionManager(
            requireNonNull(APP.bean(JdbcTemplate.class).getDataSource()));
    queue.put("a");
    Delivery<String> item = queue.take();
    Code finish =
        () -> {
          item.ack().join();
          assertThat(own.once(newName(), hold -> {})).isTrue();
        };

    new TransactionTemplate(manager)
        .executeWithoutResult(status -> {
          assertRefused(finish, "after the transaction");
          Transacting.onCommit(finish);
        });

    assertThat(item.isHeld()).isFalse();
  }

  @Test
  void givesAnItemBackInATransaction() throws Exception {
    queue.put("a");
    in.writing(() -> {
      queue.take().nack().join();
      queue.take().postpone(Duration.ZERO).join();
    });
    try (Delivery<String> item = queue.take()) {
      assertThat(item.deliveries()).isEqualTo(2);
    }
  }

  @Test
  void aRefusedAcknowledgementDoesNotExcuseALoss() throws Exception {
    runIn(
        Work.ITEMS,
        () -> own.queue("items", Codec.UTF8).put("\"a\""),
        item -> {
          Code code =
              () -> {
                assertRefused(() -> item.ack().join(), "after the transaction");
                APP.lose(item);
              };
          assertThatThrownBy(() -> in.writing(code)).isInstanceOf(HoldLostException.class);
        });
  }

  @Test
  void aTransactionAfterTheAcknowledgementCommits() throws Exception {
    runIn(
        Work.ITEMS,
        () -> own.queue("items", Codec.UTF8).put("\"a\""),
        item -> {
          item.ack().join();
          in.writing(() -> {});
        });
  }

  @Test
  void handleInOrderIsRefused() throws Exception {
    Code consume = () -> in.writing(() -> queue.handleInOrder(item -> {}));
    own.lock("consumer")
        .withHoldTimeout(WAIT)
        .run(WAIT, hold -> assertRefused(consume, "the transaction belongs inside the handler"));
  }

  @Test
  void aRunCanBeCompleteAfterTheCommit() throws Exception {
    CoordinatedJob job = APP.other().job("job");
    Contexts.until(() -> job.status().isPresent());

    runIn(
        Work.RUNS,
        job::runNow,
        run -> {
          in.eachOpenTransaction(() -> assertRefused(run::complete, "after the transaction"));
          in.writing(() -> Transacting.onCommit(run::complete));
        });

    assertThat(job.status().orElseThrow().lastSuccess()).isPresent();
  }

  @Test
  void aJobWithoutTheAnnotationRefusesToo() throws Exception {
    BlockingQueue<Step<JobRun>> runs = new LinkedBlockingQueue<>();
    try (var _ = own.schedule("plain", Schedule.onDemand(), run -> runs.remove().run(run))) {
      CoordinatedJob job = own.job("plain");
      Contexts.until(() -> job.status().isPresent());

      runIn(
          runs,
          job::runNow,
          run -> {
            in.eachOpenTransaction(() -> assertRefused(run::complete, "after the transaction"));
            in.writing(() -> Transacting.onCommit(run::complete));
          });
    }
  }
}
