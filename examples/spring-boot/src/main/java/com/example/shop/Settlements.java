package com.example.shop;

import io.cornerstone.recipes.Coordinator;
import java.time.Duration;
import org.springframework.boot.context.event.ApplicationReadyEvent;
import org.springframework.context.event.EventListener;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.stereotype.Component;

/** A job that no deployment may skip. The cluster remembers when it is due. */
@Component
public class Settlements {
  private final Coordinator coordinator;
  private final JdbcTemplate db;

  Settlements(Coordinator coordinator, JdbcTemplate db) {
    this.coordinator = coordinator;
    this.db = db;
  }

  @EventListener(ApplicationReadyEvent.class)
  void schedule() {
    coordinator.runEvery("settlement", Duration.ofSeconds(5), hold -> settle());
  }

  private void settle() {
    db.update("insert into settlement select now(), coalesce(sum(cents), 0) from payment");
  }
}
