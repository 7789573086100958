package com.example.shop;

import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.stereotype.Component;
import org.springframework.transaction.annotation.Transactional;

/** Rows that a former holder of a lock or a leadership cannot change after a later one. */
@Component
public class Stock {
  /**
   * Stores a token, and fails if a greater one is there, since the column refuses null. This is the
   * form for H2. The page docs/guide/fencing.md has those for PostgreSQL and MySQL.
   */
  private static final String FENCE =
      """
      merge into fence using (values (?, cast(? as bigint))) mine (name, token)
      on fence.name = mine.name
      when not matched then insert values (mine.name, mine.token)
      when matched then update set token = case when fence.token <= mine.token then mine.token end
      """;

  private final JdbcTemplate db;

  Stock(JdbcTemplate db) {
    this.db = db;
  }

  /** The token is that of the lock or the leadership {@code name}. */
  @Transactional
  public void save(String item, int amount, String name, long token) {
    db.update(FENCE, name, token); // It must precede every read and write of the transaction.
    db.update("merge into stock key (item) values (?, ?)", item, amount);
  }
}
