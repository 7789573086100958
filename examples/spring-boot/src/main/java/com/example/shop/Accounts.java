package com.example.shop;

import io.cornerstone.spring.UnderLock;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.stereotype.Component;
import org.springframework.transaction.annotation.Transactional;

/** Reads and then writes a row, which is safe only under a lock. */
@Component
public class Accounts {
  private final JdbcTemplate db;

  Accounts(JdbcTemplate db) {
    this.db = db;
  }

  @UnderLock("accounts/#{#account}")
  @Transactional
  public void book(String account, long cents) {
    db.update("merge into account key (id) values (?, ?)", account, balance(account) + cents);
  }

  public long balance(String account) {
    return db.queryForObject(
        "select coalesce(sum(cents), 0) from account where id = ?", Long.class, account);
  }
}
