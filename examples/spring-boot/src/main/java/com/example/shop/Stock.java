package com.example.shop;

import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.stereotype.Component;

/** Rows that remember the greatest fencing token, and so refuse a former leader. */
@Component
public class Stock {
  private final JdbcTemplate db;

  Stock(JdbcTemplate db) {
    this.db = db;
  }

  public void save(String item, int amount, long token) {
    String sql = "update stock set amount = ?, token = ? where item = ? and token <= ?";
    if (db.update(sql, amount, token, item, token) == 0) {
      throw new IllegalStateException("a later leader has counted " + item);
    }
  }
}
