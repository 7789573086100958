package io.cornerstone.spring;

import static org.assertj.core.api.Assertions.assertThat;

import io.cornerstone.client.codec.Codec;
import io.cornerstone.recipes.Schedule;
import io.cornerstone.recipes.TimerRun;
import io.cornerstone.recipes.queue.Delivery;
import io.cornerstone.recipes.queue.PostponeException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.springframework.context.annotation.Bean;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.transaction.annotation.Transactional;

/** Listeners with one permitted attempt postpone it. Run n books the amount 10^(n-1). */
class PostponeIT {
  @RegisterExtension
  static final SharedApplication APP =
      new SharedApplication(TransactionsIT.Database.class, Hooks.class);

  private static final Duration MOMENT = Duration.ofMillis(10);
  private static final List<Integer> ATTEMPTS = new CopyOnWriteArrayList<>();
  private static final List<String> HANDLED_ERRORS = new CopyOnWriteArrayList<>();

  private final JdbcTemplate db = APP.bean(JdbcTemplate.class);

  static class Hooks {
    private final JdbcTemplate db;

    Hooks(JdbcTemplate db) {
      this.db = db;
    }

    @Bean
    static QueueErrorHandler patient() {
      return (item, failure) -> {
        HANDLED_ERRORS.add(String.valueOf(failure.getMessage()));
        throw new PostponeException(MOMENT);
      };
    }

    @QueueListener(value = "hooks", deliveriesMax = "1", errorHandler = "patient")
    @Transactional
    public void send(Delivery<String> item) {
      switch (book(item.deliveries())) {
        case 1 -> throw new PostponeException(MOMENT);
        case 2 -> throw new IllegalStateException("wrapped", new PostponeException(MOMENT));
        case 3 -> throw new IllegalStateException("busy");
        case 4 -> item.postpone(MOMENT).join();
        default -> {}
      }
    }

    @TimerListener(value = "reminders", deliveriesMax = "1")
    @Transactional
    public void remind(TimerRun<String> timer) {
      if (book(timer.attempt()) == 1) {
        throw new PostponeException(MOMENT);
      }
    }

    /** Returns the number of this run. */
    private int book(int attempt) {
      db.update("update account set cents = cents + ?", (int) Math.pow(10, ATTEMPTS.size()));
      ATTEMPTS.add(attempt);
      return ATTEMPTS.size();
    }
  }

  @BeforeEach
  void reset() {
    db.update("update account set cents = 0");
    ATTEMPTS.clear();
  }

  private void awaitCents(Integer cents) {
    Contexts.until(
        () -> cents.equals(db.queryForObject("select cents from account", Integer.class)));
  }

  @Test
  void theExceptionRollsBackAndBypassesTheErrorHandlerAndTheCallCommits() throws Exception {
    APP.other().queue("hooks", Codec.UTF8).put("\"a\"");

    awaitCents(11_000);
    assertThat(ATTEMPTS).containsExactly(1, 1, 1, 1, 1);
    assertThat(HANDLED_ERRORS).containsExactly("busy");
  }

  @Test
  void aTimerIsRolledBackAndRunsAgain() throws Exception {
    APP.other().timers("reminders", Codec.UTF8).set("k", Schedule.at(Instant.now()), "\"a\"");

    awaitCents(10);
    assertThat(ATTEMPTS).containsExactly(1, 1);
  }
}
