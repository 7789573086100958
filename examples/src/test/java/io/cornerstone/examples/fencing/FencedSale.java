package io.cornerstone.examples.fencing;

import io.cornerstone.recipes.Hold;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;

/** A transaction that reads and then writes, and loses no update if its process is paused. */
final class FencedSale {
  private final String fence;

  /**
   * @param fence the statement that stores a name and its token, and fails if a greater token is
   *     there. The page docs/guide/fencing.md has it for PostgreSQL and MySQL.
   */
  FencedSale(String fence) {
    this.fence = fence;
  }

  /** Takes one item from the stock. The caller has a hold of the lock {@code name}. */
  void sell(Connection db, String name, Hold hold, String item) throws SQLException {
    db.setAutoCommit(false);
    try {
      update(db, fence, name, hold.fencingToken()); // Fails for a former holder.
      int amount = query(db, "select amount from stock where item = ?", item);
      update(db, "update stock set amount = ? where item = ?", amount - 1, item);
      db.commit();
    } catch (SQLException | RuntimeException e) {
      db.rollback();
      throw e;
    }
  }

  static int update(Connection db, String sql, Object... values) throws SQLException {
    try (PreparedStatement statement = db.prepareStatement(sql)) {
      bind(statement, values);
      return statement.executeUpdate();
    }
  }

  static int query(Connection db, String sql, Object... values) throws SQLException {
    try (PreparedStatement statement = db.prepareStatement(sql)) {
      bind(statement, values);
      try (ResultSet rows = statement.executeQuery()) {
        rows.next();
        return rows.getInt(1);
      }
    }
  }

  private static void bind(PreparedStatement statement, Object[] values) throws SQLException {
    for (int i = 0; i < values.length; i++) {
      statement.setObject(i + 1, values[i]);
    }
  }
}
