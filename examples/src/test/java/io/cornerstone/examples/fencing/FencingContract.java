package io.cornerstone.examples.fencing;

import static io.cornerstone.examples.fencing.FencedSale.query;
import static io.cornerstone.examples.fencing.FencedSale.update;
import static io.cornerstone.examples.fencing.Sale.COMMITTED;
import static io.cornerstone.testkit.cluster.TestCluster.PATIENCE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.cornerstone.client.Client;
import io.cornerstone.client.ClientConfig;
import io.cornerstone.client.KeyRange;
import io.cornerstone.examples.fencing.Sale.Check;
import io.cornerstone.testkit.cluster.Polling;
import io.cornerstone.testkit.cluster.TestCluster;
import java.io.IOException;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** The manual's advice on fencing, on a real database and with a holder that gets SIGSTOP. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Timeout(300)
@SuppressWarnings("NullAway.Init")
abstract class FencingContract {
  private static final int STOCK = 10;

  /** The class of SQL states for a violated constraint. */
  private static final String REFUSED = "23";

  private final Deque<AutoCloseable> started = new ArrayDeque<>();
  private final ExecutorService threads = Executors.newCachedThreadPool();
  private final Dialect dialect;
  private Database database;
  private Connection admin;
  private Client client;
  private HolderProcess holder;
  private int names;

  FencingContract(Dialect dialect) {
    this.dialect = dialect;
  }

  abstract Database start(Path directory) throws IOException;

  /** Returns options of the JDBC URL, under each of which the advice must hold. */
  abstract List<String> options();

  /** Returns a query for the number of transactions that wait for a row. */
  abstract String waiters();

  /** Returns the statements that let the database end an idle transaction after a second. */
  abstract List<String> idleLimits();

  /** Whether a transaction that has waited for another commit must be repeated. */
  abstract boolean failsAfterAWait(String options);

  /**
   * What happened when a holder was suspended before a statement, and a successor took its lock.
   *
   * @param hasWaited whether the successor waited in the database during the suspension
   */
  private record Race(
      Sale sale, int statement, String holder, String successor, boolean hasWaited, int stock) {
    boolean hasLostAnUpdate() {
      return stock != STOCK - Stream.of(holder, successor).filter(COMMITTED::equals).count();
    }
  }

  @BeforeAll
  void startAll(@TempDir Path data, @TempDir Path logs) throws Exception {
    database = closeLater(start(data));
    admin = closeLater(DriverManager.getConnection(database.url()));
    update(admin, dialect.table());
    update(admin, "create table stock (item varchar(20) primary key, amount int, token bigint)");
    TestCluster cluster = closeLater(TestCluster.start(1));
    ClientConfig config = ClientConfig.DEFAULT.withEndpoints(cluster.endpoints());
    client = closeLater(Client.connect(config.withCallTimeout(PATIENCE)));
    holder = closeLater(new HolderProcess(logs, cluster.member(0).endpoint()));
  }

  @AfterEach
  void resumeAfterAFailure() {
    holder.resume();
  }

  @AfterAll
  void stopAll() throws Exception {
    threads.shutdownNow();
    while (!started.isEmpty()) {
      started.pop().close();
    }
  }

  @ParameterizedTest
  @MethodSource("options")
  void aFenceAsTheFirstStatementLosesNoUpdate(String options) throws Exception {
    List<Race> races = races(Check.FIRST_STATEMENT, options);

    assertThat(races).filteredOn(Race::hasLostAnUpdate).isEmpty();
    for (Race race : races) {
      boolean wasInside = race.statement() > 0;
      assertThat(race.hasWaited()).as("%s", race).isEqualTo(wasInside);
      if (wasInside) {
        assertThat(race.holder()).as("%s", race).isEqualTo(COMMITTED);
        assertThat(race.successor())
            .as("%s", race)
            .matches(failsAfterAWait(options) ? "40001" : COMMITTED);
      } else {
        assertThat(race.holder())
            .as("%s", race)
            .matches(failsAfterAWait(options) ? "40001|23..." : "23...");
        assertThat(race.successor()).as("%s", race).isEqualTo(COMMITTED);
      }
    }
  }

  @Test
  void aCheckAtTheWriteLosesAnUpdate() throws Exception {
    assertThat(races(Check.AT_THE_WRITE, "")).anyMatch(Race::hasLostAnUpdate);
  }

  @ParameterizedTest
  @MethodSource("idleLimits")
  void theDatabaseCanEndTheTransactionOfASuspendedHolder(String limit) throws Exception {
    Sale sale = newSale(Check.FIRST_STATEMENT, "");
    holder.suspendIn(sale, Check.FIRST_STATEMENT.statements() - 1, limit);
    endTheSessionOfTheHolder(sale);

    assertThat(sale.run(client, Sale.NO_STOP, db -> {})).isEqualTo(COMMITTED);

    holder.resume();
    assertThat(holder.awaitOutcome()).isNotEqualTo(COMMITTED);
    assertThat(stock(sale)).isEqualTo(STOCK - 1);
  }

  @ParameterizedTest
  @MethodSource("options")
  void theSameTokenPassesAgainAndASmallerOneNever(String options) throws SQLException {
    String name = newName();
    long token = Long.MAX_VALUE - 1;
    try (Connection db = connect(options)) {
      fence(db, token, name);
      db.commit();
      fence(db, token, name);
      db.commit();
      assertRefused(db, token - 1, name);
      db.commit(); // Even a caller that ignores the failure does not lower the stored token.
      assertRefused(db, token - 1, name);
      db.rollback();
      fence(db, 1, name.replace("item", "ITEM"));
      fence(db, token + 1, name);
    }
  }

  @Test
  void theManualHasTheErrorAndTheWayOutWhenTokensHaveGoneBack() throws SQLException {
    String name = newName();
    String error =
        dialect == Dialect.POSTGRESQL
            ? "null value in column \"token\""
            : "Column 'token' cannot be null";
    fence(admin, 1_000_000, name);
    assertThatThrownBy(() -> fence(admin, 34, name)).hasMessageContaining(error);
    assertThat(RecoveryPage.text()).contains(error);

    update(admin, RecoveryPage.blocks("Tokens have gone back").get(0));

    fence(admin, 34, name);
    assertRefused(admin, 33, name);
  }

  /** The second name has its row, and its holder stores a token that is there already. */
  @ParameterizedTest
  @MethodSource("options")
  void aHoldOfTwoNamesReadsWhatTheFormerHolderOfOneHasWritten(String options) throws Exception {
    String first = newName();
    Sale second = newSale(Check.FIRST_STATEMENT, options);
    try (Connection former = connect(options);
        Connection later = connect(options)) {
      fence(former, 33, second.lock());
      former.commit();
      fence(former, 33, second.lock());
      update(former, "update stock set amount = 5 where item = ?", second.item());
      Callable<Integer> read =
          () -> {
            fence(later, 34, first, second.lock());
            return query(later, "select amount from stock where item = ?", second.item());
          };
      Future<Integer> amount = threads.submit(read);
      Polling.await(PATIENCE, "the later holder to wait", this::hasWaiter);
      former.commit();

      if (failsAfterAWait(options)) {
        assertThatThrownBy(amount::get).hasCauseInstanceOf(SQLException.class);
        later.rollback();
        amount = threads.submit(read);
      }
      assertThat(amount.get()).isEqualTo(5);
      later.commit();
      assertRefused(former, 33, second.lock());
    }
  }

  /** Suspends the holder before each statement, on a new name and on one that was used before. */
  private List<Race> races(Check check, String options) throws Exception {
    List<Race> races = new ArrayList<>();
    for (int statement = 0; statement < check.statements(); statement++) {
      for (int successorStop : List.of(Sale.NO_STOP, check.write())) {
        races.add(race(newSale(check, options), statement, successorStop));
        Sale used = newSale(check, options);
        update(admin, dialect.fence(), used.lock(), 1L);
        races.add(race(used, statement, successorStop));
      }
    }
    return races;
  }

  /** The successor gets as far as it can, up to its stop. Then the holder does, and both finish. */
  private Race race(Sale sale, int statement, int successorStop) throws Exception {
    holder.suspendIn(sale, statement, "");
    endTheSessionOfTheHolder(sale);
    CountDownLatch arrival = new CountDownLatch(1);
    CountDownLatch departure = new CountDownLatch(1);
    Sale.Stop stop =
        db -> {
          arrival.countDown();
          departure.await();
        };
    Future<String> successor = threads.submit(() -> sale.run(client, successorStop, stop));
    Polling.await(
        PATIENCE,
        "the successor to end, stop or wait",
        () -> successor.isDone() || arrival.getCount() == 0 || hasWaiter());
    boolean hasWaited = hasWaiter();
    assertThat(holder.outcome()).as("the outcome of a suspended holder").isEmpty();

    holder.resume();
    Polling.await(
        PATIENCE,
        "the holder to end, or to wait for the successor",
        () -> holder.outcome().isPresent() || (arrival.getCount() == 0 && hasWaiter()));
    departure.countDown();
    return new Race(
        sale, statement, holder.awaitOutcome(), successor.get(), hasWaited, stock(sale));
  }

  /** Has the effect of an expiry, without the wait for the TTL. */
  private void endTheSessionOfTheHolder(Sale sale) {
    var keys = client.kv().get(KeyRange.prefix(sale.lock() + "/")).join().kvs();
    client.leases().revoke(keys.get(0).lease()).join();
  }

  private void fence(Connection db, long token, String... locks) throws SQLException {
    for (String lock : locks) {
      update(db, dialect.fence(), lock, token);
    }
  }

  private void assertRefused(Connection db, long token, String lock) {
    assertThatThrownBy(() -> fence(db, token, lock))
        .isInstanceOfSatisfying(
            SQLException.class, e -> assertThat(e.getSQLState()).startsWith(REFUSED));
  }

  private boolean hasWaiter() {
    try {
      return query(admin, waiters()) > 0;
    } catch (SQLException e) {
      throw new IllegalStateException(e);
    }
  }

  private Connection connect(String options) throws SQLException {
    Connection db = DriverManager.getConnection(database.url() + options);
    db.setAutoCommit(false);
    return db;
  }

  private Sale newSale(Check check, String options) throws SQLException {
    String item = newName();
    update(admin, "insert into stock values (?, ?, 0)", item, STOCK);
    return new Sale(check, dialect, database.url() + options, item);
  }

  private String newName() {
    names++;
    return "item" + names;
  }

  private int stock(Sale sale) throws SQLException {
    return query(admin, "select amount from stock where item = ?", sale.item());
  }

  private <T extends AutoCloseable> T closeLater(T resource) {
    started.push(resource);
    return resource;
  }
}
