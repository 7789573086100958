package com.example.shop;

import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.transaction.annotation.Transactional;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RestController;

/** Books a payment and records it, in one transaction. The account is locked until its commit. */
@RestController
public class Payments {
  private final Accounts accounts;
  private final JdbcTemplate db;

  Payments(Accounts accounts, JdbcTemplate db) {
    this.accounts = accounts;
    this.db = db;
  }

  @PostMapping("/payments/{account}/{cents}")
  @Transactional
  public long pay(@PathVariable String account, @PathVariable long cents) {
    accounts.book(account, cents);
    db.update("insert into payment values (?, ?)", account, cents);
    return accounts.balance(account);
  }
}
