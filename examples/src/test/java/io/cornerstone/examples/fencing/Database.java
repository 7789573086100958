package io.cornerstone.examples.fencing;

import static io.cornerstone.testkit.cluster.TestCluster.PATIENCE;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.cornerstone.testkit.cluster.Polling;
import io.cornerstone.testkit.host.Ports;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** A server from Debian's packages, on loopback. Without the package, the test is skipped. */
final class Database implements AutoCloseable {
  private static final String USER = System.getProperty("user.name");

  private final Program server;
  private final String url;
  private final String stopSignal;

  private Database(Program server, String url, String stopSignal) {
    this.server = server;
    this.url = url;
    this.stopSignal = stopSignal;
    try {
      Polling.await(PATIENCE.multipliedBy(3), "the database to start", this::isReady);
    } catch (RuntimeException | AssertionError e) {
      server.close();
      throw e;
    }
  }

  static Database postgres(Path directory) throws IOException {
    Optional<Path> programs = postgresPrograms();
    assumeTrue(programs.isPresent(), "skipped, Debian's package postgresql is not installed");
    if (USER.equals("root")) {
      var users = directory.getFileSystem().getUserPrincipalLookupService();
      Files.setOwner(directory, users.lookupPrincipalByName("postgres"));
    }
    Path initdb = programs.orElseThrow().resolve("initdb");
    Program.run(directory, unprivileged(initdb, "-D data -U test --auth=trust --no-sync"));
    int port = Ports.free();
    String options = "-D data -h 127.0.0.1 -c unix_socket_directories= -c fsync=off -p " + port;
    return new Database(
        new Program(directory, unprivileged(initdb.resolveSibling("postgres"), options)),
        "jdbc:postgresql://127.0.0.1:" + port + "/postgres?user=test",
        "QUIT"); // After SIGKILL, its shared memory would stay.
  }

  private static Optional<Path> postgresPrograms() throws IOException {
    Path versions = Path.of("/usr/lib/postgresql");
    if (!Files.isDirectory(versions)) {
      return Optional.empty();
    }
    try (Stream<Path> all = Files.list(versions)) {
      return all.map(version -> version.resolve("bin"))
          .filter(programs -> Files.isExecutable(programs.resolve("initdb")))
          .max(Comparator.naturalOrder());
    }
  }

  /** PostgreSQL refuses to run as root. With setpriv, the server is still our direct child. */
  private static List<String> unprivileged(Path program, String options) {
    List<String> command = new ArrayList<>();
    if (USER.equals("root")) {
      command.addAll(List.of("setpriv", "--reuid=postgres", "--regid=postgres", "--init-groups"));
    }
    command.add(program.toString());
    command.addAll(List.of(options.split(" ", -1)));
    return command;
  }

  static Database mariaDb(Path directory) throws IOException {
    Path mariadbd = Path.of("/usr/sbin/mariadbd");
    assumeTrue(
        Files.isExecutable(mariadbd), "skipped, Debian's package mariadb-server is not installed");
    // Without grant tables, the server needs no installed system database.
    Files.createDirectories(directory.resolve("data/test"));
    int port = Ports.free();
    List<String> command =
        List.of(
            mariadbd.toString(),
            "--no-defaults",
            "--user=" + USER,
            "--datadir=" + directory.resolve("data"),
            "--tmpdir=" + directory,
            "--socket=socket",
            "--bind-address=127.0.0.1",
            "--port=" + port,
            "--skip-grant-tables",
            "--innodb-log-file-size=8M",
            "--innodb-flush-log-at-trx-commit=0");
    return new Database(
        new Program(directory, command),
        "jdbc:mariadb://127.0.0.1:" + port + "/test?user=test&sslMode=disable",
        "KILL");
  }

  private boolean isReady() {
    server.checkAlive();
    try (Connection db = DriverManager.getConnection(url)) {
      return !db.isClosed();
    } catch (SQLException e) {
      return false;
    }
  }

  /** Returns the JDBC URL, to which further options can be appended with an ampersand. */
  String url() {
    return url;
  }

  @Override
  public void close() {
    try (server) {
      server.signal(stopSignal);
      server.awaitExit();
    }
  }
}
