package io.cornerstone.cli.ctl.zookeeper;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.cornerstone.cli.ctl.Ctl;
import io.cornerstone.cli.ctl.run.Console;
import io.cornerstone.client.Client;
import io.cornerstone.client.ClientConfig;
import io.cornerstone.client.KeyRange;
import io.cornerstone.client.kv.KeyValue;
import io.cornerstone.server.EmbeddedServer;
import io.cornerstone.server.ServerConfig;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** {@code ctl import-zookeeper} from a simulated ZooKeeper to a real member. */
class ImportZooKeeperIT {
  private static final long TIMEOUT_SECONDS = 20;
  private static final long CONTAINER = 1L << 63;

  private static EmbeddedServer server;
  private static Client client;

  private FakeZooKeeper zooKeeper;
  private ByteArrayOutputStream out = new ByteArrayOutputStream();
  private final ByteArrayOutputStream err = new ByteArrayOutputStream();

  @BeforeAll
  static void startServer() throws Exception {
    server = EmbeddedServer.start(ServerConfig.DEFAULT);
    server.ready().get(TIMEOUT_SECONDS, TimeUnit.SECONDS);
    client =
        Client.connect(
            ClientConfig.DEFAULT
                .withEndpoints(List.of(server.clientUrls().get(0).toString()))
                .withCallTimeout(Duration.ofSeconds(30)));
  }

  @AfterAll
  static void stopServer() {
    client.close();
    server.close();
  }

  @BeforeEach
  void start() throws IOException {
    client.kv().delete(KeyRange.all()).join();
    zooKeeper = new FakeZooKeeper();
    zooKeeper.put("/zookeeper", "");
    zooKeeper.put("/zookeeper/quota", "system");
    zooKeeper.put("/app", "root");
    zooKeeper.put("/app/db", "");
    zooKeeper.put("/app/db/url", "jdbc");
    zooKeeper.put("/app/flag", "");
    zooKeeper.put("/app/live", "host", 17);
    zooKeeper.put("/application", "another");
  }

  @AfterEach
  void stop() throws IOException {
    zooKeeper.close();
  }

  @Test
  void copiesEverythingUnderItsPath() {
    assertThat(run("")).isZero();
    assertThat(keys())
        .isEqualTo(
            Map.of(
                "/app", "root", "/app/db/url", "jdbc", "/app/flag", "", "/application", "another"));
    assertThat(out.toString(UTF_8))
        .contains("copied 7 nodes, 4 created, 3 left out", "compared 7 nodes, 4 equal, 3 left out");
  }

  @Test
  void replacesThePathOfASubtreeByThePrefix() {
    assertThat(run("/app", "--prefix=shop")).isZero();
    assertThat(keys()).isEqualTo(Map.of("shop", "root", "shop/db/url", "jdbc", "shop/flag", ""));
  }

  @Test
  void optionsSelectEmptyAndEphemeralNodes() {
    zooKeeper.put("/app/container", "c", CONTAINER);
    assertThat(run("/app", "--prefix=", "--empty=all", "--ephemeral")).isZero();
    assertThat(keys())
        .isEqualTo(
            Map.of(
                "/",
                "root",
                "db",
                "",
                "db/url",
                "jdbc",
                "flag",
                "",
                "live",
                "host",
                "container",
                "c"));
    client.kv().delete(KeyRange.all()).join();
    assertThat(run("/app", "--prefix=", "--empty=none")).isZero();
    assertThat(keys()).isEqualTo(Map.of("/", "root", "db/url", "jdbc", "container", "c"));
  }

  @Test
  void aRepeatedCopyWritesOnlyWhatHasChanged() {
    run("/app");
    zooKeeper.put("/app/db/url", "other");
    zooKeeper.delete("/app/flag");
    out = new ByteArrayOutputStream();

    assertThat(run("/app", "--delete")).isZero();

    assertThat(out.toString(UTF_8))
        .startsWith("copied 4 nodes, 1 updated, 1 unchanged, 2 left out, 1 without a node");
    assertThat(keys()).isEqualTo(Map.of("/app", "root", "/app/db/url", "other"));
  }

  @Test
  void aMissingRootIsAnErrorAndDeletesNothing() {
    run("/app", "--prefix=shop");
    Map<String, String> before = keys();

    assertThat(run("/ap", "--prefix=shop", "--delete")).isEqualTo(1);
    assertThat(run("/ap", "--prefix=shop", "--check")).isEqualTo(1);

    assertThat(err.toString(UTF_8).lines()).containsOnly("Error: ZooKeeper has no node /ap");
    assertThat(keys()).hasSize(3).isEqualTo(before);
  }

  @ParameterizedTest
  @ValueSource(strings = {"/app", "/app/db"})
  void aWrongPasswordDeletesNothingBelowWhatItCannotRead(String restricted) {
    run("/app", "--prefix=shop");
    Map<String, String> before = keys();
    zooKeeper.restrict(restricted);

    assertThat(run("/app", "--prefix=shop", "--delete", "--zookeeper-auth=digest:user:wrong"))
        .isEqualTo(1);

    assertThat(keys()).hasSize(3).isEqualTo(before);
    assertThat(out.toString(UTF_8)).doesNotContain("without a node");
  }

  @Test
  void childrenThatCannotBeListedKeepTheirKeysButNeighborsDoNot() {
    run("/app");
    client.kv().put("/app/db-old", "").join();
    client.kv().put("/app/db0", "").join();
    zooKeeper.restrictListing("/app/db");

    assertThat(run("/app", "--delete")).isEqualTo(1);

    assertThat(keys()).containsOnlyKeys("/app", "/app/db/url", "/app/flag");
    assertThat(out.toString(UTF_8).lines()).contains("not readable: /app/db");
  }

  @Test
  void keysForTheNodesOfZooKeeperItselfAreNotDeleted() {
    run("/zookeeper");

    assertThat(run("", "--delete")).isZero();

    assertThat(keys()).containsEntry("/zookeeper/quota", "system");
  }

  @Test
  void theCheckNamesEachDifferenceAndChangesNothing() {
    client.kv().put("/app/db/url", "old").join();
    client.kv().put("/app/unknown", "").join();
    zooKeeper.restrict("/app/flag");

    assertThat(run("/app", "--check")).isEqualTo(1);

    assertThat(out.toString(UTF_8).lines())
        .contains(
            "missing: /app",
            "different: /app/db/url",
            "not readable: /app/flag",
            "without a node: /app/unknown");
    assertThat(err.toString(UTF_8)).startsWith("Error: 3 nodes are not copied");
    assertThat(keys()).hasSize(2);
  }

  @Test
  void credentialsOpenRestrictedNodes() {
    zooKeeper.restrict("/app/flag");
    assertThat(run("/app")).isEqualTo(1);
    assertThat(run("/app", "--zookeeper-auth=" + FakeZooKeeper.CREDENTIALS)).isZero();
    assertThat(keys()).containsKey("/app/flag");
  }

  @Test
  void continuesAfterABrokenConnectionAndWithoutDeletedNodes() {
    for (int i = 0; i < 500; i++) {
      zooKeeper.put("/app/node-" + i, "data " + i);
    }
    zooKeeper.deleteAfterListing("/app/node-7");
    zooKeeper.breakAfter(300);

    assertThat(run("/app")).isZero();

    assertThat(keys()).hasSize(3 + 499).containsEntry("/app/node-499", "data 499");
  }

  @Test
  void refusesBadArguments() {
    assertThat(run("/app/")).isEqualTo(128);
    assertThat(run("/app", "--empty=some")).isEqualTo(128);
    assertThat(run("/app", "--prefix=", "--delete")).isEqualTo(128);
    assertThat(run("/app", "--zookeeper-auth=secret")).isEqualTo(128);
    assertThat(keys()).isEmpty();
  }

  private int run(String path, String... options) {
    List<String> arguments = new ArrayList<>(List.of("import-zookeeper"));
    arguments.add(zooKeeper.address() + path);
    arguments.addAll(List.of(options));
    arguments.add("--endpoints=" + server.clientUrls().get(0));
    return Ctl.run(
        arguments,
        Console.of(
            new ByteArrayInputStream(new byte[0]),
            new PrintStream(out, true, UTF_8),
            new PrintStream(err, true, UTF_8),
            Map.of("ETCDCTL_COMMAND_TIMEOUT", "30s")));
  }

  private static Map<String, String> keys() {
    Map<String, String> keys = new TreeMap<>();
    for (KeyValue kv : client.kv().get(KeyRange.all()).join().kvs()) {
      keys.put(kv.key().utf8(), kv.value().utf8());
    }
    return keys;
  }
}
